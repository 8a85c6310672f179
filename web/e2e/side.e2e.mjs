// An agent asks a carrier about a customer's parcel.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessibleInBothSchemes, narrow } from './lib/axe.mjs';
import { launch } from './lib/browser.mjs';
import { peaceful } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { settled } from './lib/settled.mjs';
import { sideScene } from './lib/sideScene.mjs';

let browser;
let centres;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
});
after(async () => {
  await browser.close();
  await centres.close();
});

test('ci: an agent forwards a message, answers the carrier, and replies with copies', async () => {
  const { centre, conv, anna, marta, connectMail, mail, answer } = await sideScene(browser, centres);
  const { page } = marta;
  const dialog = page.getByRole('dialog');
  const field = (name) => page.getByRole('textbox', { name, exact: true });
  const message = field('Message to the third party');
  const sideMessage = (hasText) => page.locator('.side-message', { hasText });
  const errorAt = (name, text) =>
    page
      .locator('.side-field', { has: field(name).and(page.locator(':focus')) })
      .getByText(text)
      .waitFor();

  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Forward' }).click();
  await dialog.getByText('no account for sending e-mail').waitFor();
  await page.keyboard.press('Escape');
  await connectMail();

  await marta.line('parcel 1 of 2').hover();
  await page.getByRole('button', { name: 'Forward this message' }).click();
  await message.fill('Where is parcel 4711?');
  for (const [to, error] of [
    ['per@carrier', 'not an e-mail address'],
    ['help@shop.example', 'one of your inboxes'],
  ]) {
    await field('To').fill(to);
    await message.press('Control+Enter');
    await errorAt('To', error);
  }
  await accessibleInBothSchemes(marta, 'the form');
  await field('To').fill('Holm, Per <per@carrier.example>; depot@carrier.example');
  await dialog.getByLabel('on hold').check();
  const dataTransfer = await page.evaluateHandle(() => {
    const dropped = new DataTransfer();
    dropped.items.add(new File(['Two poles'], 'claim.txt'));
    return dropped;
  });
  await dialog.dispatchEvent('drop', { dataTransfer });
  await dialog.locator('.tray li:not(:has(progress))').waitFor();
  assert.equal(await page.locator('.comp .tray').count(), 0, 'the file is not for the customer');

  // The draft survives a reload.
  await page.reload();
  await marta.box.waitFor();
  await page.keyboard.press('Shift+F');
  await dialog.getByText('Selected messages: 1, files: 1').waitFor();
  await message.press('Control+Enter');
  const question = await mail('Where is parcel 4711?');
  for (const part of ['depot@carrier.example', 'parcel 1 of 2', 'tent.png', 'claim.txt'])
    assert.ok(question.includes(part), part);
  assert.doesNotMatch(question, /Third loss|without its poles|anna@/);
  await sideMessage('4711').getByText('Sent', { exact: true }).waitFor();
  await page.locator('.thead').getByText('On hold').waitFor();

  await page.getByRole('link', { name: /^All conversations/ }).click();
  await page.locator('.log').waitFor({ state: 'detached' });
  await answer(question, 'It is in our depot.', 'Cc: anna@posteo.example');
  await page.locator('.toast', { hasText: 'A third party has answered' }).getByRole('button', { name: 'Open' }).click();
  await marta.row('A third party has answered').waitFor();
  await sideMessage('our depot').getByText('The customer was in copy').waitFor();
  await accessibleInBothSchemes(marta, 'the timeline');

  await sideMessage('our depot').press('r');
  await message.fill('Deliver it tomorrow.');
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(marta, 'the form on a phone');
  await dialog.getByRole('button', { name: 'Send to third party' }).click();
  await dialog.waitFor({ state: 'detached' });
  assert.doesNotMatch(await mail('Deliver it tomorrow.'), /anna@/);

  await page.getByRole('button', { name: 'Cc, Bcc' }).click();
  await field('Cc').fill('per@elsewhere.example');
  await field('Bcc').fill('claims@shop.example');
  await marta.say('The poles come soon.');
  await errorAt('Cc', 'Allowed domains');
  await field('Cc').fill('store@shop.example');
  await marta.box.press('Control+Enter');
  const copied = page.locator('.m', { hasText: 'claims@shop.example' });
  await copied.getByText('Not delivered yet').waitFor();
  await field('Bcc').waitFor({ state: 'detached' });
  await centre.pass(20_000); // after which replies to tickets are sent
  assert.match(await mail('The poles come soon.'), /^Cc: .*store@shop\.example/m);
  await copied.getByText('Sent by e-mail').waitFor();

  // Cc stays until it is removed, also after a reload. Bcc does not.
  const toAll = page.getByLabel('Reply to all store@shop.example');
  const reply = async (text) => {
    await marta.say(text);
    await page.locator('.m', { hasText: text }).locator('.st:not(.going)').waitFor();
    const { events } = await centre.agents.Marta.call('history', { conv });
    return events.find((e) => e.body.text === text).body.people;
  };
  assert.deepEqual(await reply('They are packed.'), { cc: ['store@shop.example'] });
  await page.reload();
  await toAll.and(page.locator(':checked')).click();
  await page.reload();
  await page.locator('.m', { hasText: 'They are packed.' }).waitFor();
  assert.equal(await reply('Just for you.'), undefined);
  assert.equal(await toAll.isChecked(), false);
  assert.doesNotMatch(JSON.stringify(await anna.call('history', { conv })), /parcel 4711|depot|tomorrow|claims@/);
  peaceful(marta);
});

test('ci: an agent forwards from a merged ticket, and passes a late answer on to the customer', async () => {
  const { centre, inbox, conv, anna, marta, connectMail, mail, answer, answerTo } = await sideScene(browser, centres);
  const { Marta, Lindiwe } = centre.agents;
  const { page } = marta;
  const dialog = page.getByRole('dialog');
  await connectMail();
  await Marta.call('send', { conv, text: 'Please bear with us.' });
  const source = await anna.call('ticket', {
    name: 'Anna Vogel',
    email: 'anna@posteo.example',
    subject: 'Receipt',
    text: 'I forgot something.',
  });
  const files = [await anna.upload(source.conv, 'receipt.txt', 'text/plain', Buffer.from('Paid in full'))];
  await anna.call('send', { conv: source.conv, text: 'Here is my receipt.', files });
  await Lindiwe.call('merge_conversations', { conv: source.conv, into: conv });
  await page.locator('.merged-source').getByText('Here is my receipt.').waitFor();

  // Ticking a message ticks its files too.
  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Forward' }).click();
  await dialog.getByRole('textbox', { name: 'To', exact: true }).fill('per@carrier.example');
  await dialog.getByRole('textbox', { name: 'Message to the third party' }).fill('Where is parcel 4711?');
  await dialog.getByText(`merged conversation #${source.number}`).click();
  await dialog.getByRole('checkbox', { name: 'Here is my receipt.' }).press('Space');
  await dialog.getByText('Selected messages: 1, files: 1').waitFor();
  await accessibleInBothSchemes(marta, 'the form with a merged conversation');
  await dialog.getByLabel('on hold').check();
  await page.keyboard.press('Control+Enter');
  const question = await mail('Where is parcel 4711?');
  for (const part of ['Here is my receipt.', 'receipt.txt', btoa('Paid in full'), 'Marta'])
    assert.ok(question.includes(part), part);
  assert.doesNotMatch(question, /I forgot/);
  await page.locator('.thead').getByText('On hold').waitFor();
  await settled(page);
  // The timeline moves again if the delivery arrives later, so a click could miss.
  await page.getByText('Included messages: 1').press('Enter');
  await page.locator('.side-quote').getByText('Here is my receipt.').waitFor();

  // The empty reply field keeps the focus when the answer wakes the conversation.
  await marta.box.focus();
  await answer(question, 'We are looking for it.');
  await page.locator('.thead').getByText('On hold').waitFor({ state: 'detached' });
  await until(async () => (await Marta.call('view', { conv })).row.status === 'open', 'the return to Marta');
  await page.getByRole('tab', { name: 'Reply', selected: true }).waitFor();
  await marta.box.and(page.locator(':focus')).waitFor();

  // While the timeline follows its end, it can remove a row that has the focus. So the agent leaves the end first.
  await page.getByRole('log', { name: 'Messages' }).press('Home');
  await page.waitForFunction(() => document.querySelector('.log').scrollTop === 0);
  // The focus is not lost with the button that undoes the merge.
  await page.getByRole('button', { name: 'Undo merge' }).press('Enter');
  await page.locator('.merged-source').waitFor({ state: 'detached' });
  await page.waitForFunction(() => document.activeElement !== document.body);

  await centre.put('inbox', 'Nordlicht advice', { id: inbox, close_messaging_ms: 1000 });
  await Marta.call('resolve', { conv });
  await until(async () => (await Marta.call('view', { conv })).row.status === 'closed', 'the closing');
  const parts = ['--b', '', 'Use this label.', '--b', 'Content-Disposition: attachment; filename=label.pdf'];
  const body = [...parts, '', '%PDF-1.4 label', '--b--'].join('\r\n');
  await centre.deliver(answerTo(question, body, 'Content-Type: multipart/mixed; boundary=b'));
  const ticket = await until(async () => (await Marta.call('view', { conv })).row.linked?.[0], 'the linked ticket');
  await page.goto(`${centre.url}/c/${ticket.number}?id=${ticket.conv}`);
  await page.locator('.side-message', { hasText: 'Use this label.' }).getByText('Where is parcel 4711?').waitFor();
  await page.getByRole('button', { name: 'Attach to the reply to the customer: label.pdf' }).press('Enter');
  await page.locator('.comp .tray li:not(:has(progress))', { hasText: 'label.pdf' }).waitFor();
  await accessibleInBothSchemes(marta, 'a late answer');
  await marta.say('Here is your label.');
  await page.locator('.m', { hasText: 'Here is your label.' }).locator('.st:not(.going)').waitFor();
  await centre.pass(20_000);
  const passedOn = await mail('Here is your label.');
  assert.match(passedOn, /label\.pdf/);
  assert.doesNotMatch(passedOn, /Use this label|4711/);
  const [, thread] = /^References:\s+(<.+?>)/im.exec(await mail('Please bear with us.'));
  assert.ok(passedOn.includes(thread), 'it continues the thread');
  peaceful(marta);
});
