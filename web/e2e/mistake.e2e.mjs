// An agent merges the conversations of two customers by mistake. Both write again, and she undoes the merge.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch } from './lib/browser.mjs';
import { peaceful } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { look } from './lib/look.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { png } from './lib/picture.mjs';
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

/** Anna's ticket is open in Marta's console, and Anna has got an e-mail with a reply. */
async function mistakeScene() {
  const scene = await sideScene(browser, centres);
  const { centre, conv, marta } = scene;
  const { Marta } = centre.agents;
  const button = (name) => marta.page.getByRole('button', { name, exact: true });
  const rowOf = async (of) => (await centre.agents.Lindiwe.call('view', { conv: of })).row;

  /** Replies, and returns the e-mail with the reply. */
  async function replyByMail(to, text) {
    await Marta.call('send', { conv: to, text });
    await centre.pass(21_000);
    await Marta.call('note', { conv: to, text: 'A command makes the late timers run.' });
    return scene.mail(text);
  }
  await scene.connectMail();
  const reply = await replyByMail(conv, 'The carrier is searching.');

  /** Answers as Anna. It is repeated, because a new account skips what came before its first connection. */
  async function annaMails(text) {
    const raw = scene.answerTo(reply, text).replace(/^From: .*/, 'From: Anna Vogel <anna@posteo.example>');
    await until(async () => {
      await centre.deliver(raw);
      return (await Marta.call('history', { conv })).events.some((e) => e.body.text === text);
    }, 'her e-mail');
  }

  /** Merges Anna's ticket, which is open, into another conversation. */
  async function mergeInto({ number }) {
    const dialog = marta.page.getByRole('dialog');
    await marta.page.locator('.thead').getByRole('button', { name: 'More' }).click();
    await marta.page.getByRole('menuitem', { name: 'Merge conversations…' }).click();
    await dialog.getByLabel('Conversation number').fill(String(number));
    await button('Find').click();
    await dialog.locator('.merge-consequences').waitFor();
    const submit = dialog.getByRole('button', { name: new RegExp(`into #${number}$`) });
    if (!(await submit.count())) await button('Swap').click();
    await dialog.getByLabel('This is the same person').check();
    await submit.click();
    await marta.page.locator('.merged-source').waitFor();
  }
  return { ...scene, Marta, button, rowOf, replyByMail, annaMails, mergeInto };
}

test('after an undo each customer has only their own data, also when one is erased', async () => {
  const { centre, inbox, conv, marta, Marta, button, rowOf, replyByMail, annaMails, mergeInto } = await mistakeScene();
  const { page } = marta;
  const ben = await centre.customer(inbox);
  const his = await ben.call('ticket', {
    name: 'Ben Zorn',
    email: 'ben@example.org',
    subject: 'Stove',
    text: 'It leaks.',
  });
  await Marta.call('pick', { conv: his.conv });
  await replyByMail(his.conv, 'Please send a photo.');

  await Marta.call('put_answer', { short: 'hello', text: 'Hello {{customer.first_name}}', scope: 'own' });
  await marta.box.fill('Dear Anna, your poles');
  await marta.attach({ name: 'label.png', mimeType: 'image/png', buffer: png() });
  await mergeInto(his);
  await ben.call('send', { conv: his.conv, text: 'Here is my stove.' });
  await annaMails('I have moved to Lindenweg 5.');
  await page.reload();
  await marta.line('Lindenweg').waitFor();
  assert.equal(await marta.box.inputValue(), 'Dear Anna, your poles');

  await button('Undo merge').click();
  await marta.line('Lindenweg').waitFor({ state: 'detached' });
  await page.locator('.toast', { hasText: 'undone' }).waitFor();
  assert.equal(await marta.box.inputValue(), '');
  assert.equal(await page.getByText('label.png').count(), 0);
  await look(marta, 'mistake-undone');
  await page.reload();
  await marta.line('Here is my stove.').waitFor();
  assert.doesNotMatch(await page.getByRole('main').innerText(), /Lindenweg|no access/);

  await marta.row('Anna Vogel').click();
  await marta.line('Lindenweg').waitFor();
  assert.equal(await marta.box.inputValue(), 'Dear Anna, your poles');
  await marta.box.fill('');
  await marta.box.pressSequentially('/hello');
  await page.getByRole('listbox', { name: 'Canned responses' }).getByRole('option').first().waitFor();
  await marta.box.press('Enter');
  await until(async () => (await marta.box.inputValue()).startsWith('Hello Anna'), 'her own name');

  assert.match(await replyByMail(conv, 'We send them to your new home.'), /^To: .*anna@posteo/m);
  assert.match(await replyByMail(his.conv, 'We replace the stove.'), /^To: .*ben@example/m);
  for (const mail of await centre.mails())
    assert.doesNotMatch(mail, mail.includes('ben@example') ? /anna|lindenweg|poles/i : /zorn|stove/i);

  await marta.row('Ben Zorn').click();
  await centre.agents.Lindiwe.call('erase', { contact: (await rowOf(conv)).contact });
  await until(async () => (await centre.agents.Lindiwe.call('erasures')).erasures[0].done, 'the erasure');
  const left = JSON.stringify(await Marta.call('history', { conv: his.conv }));
  assert.doesNotMatch(left, /anna|lindenweg/i);
  assert.match(left, /Here is my stove/);
  assert.match(await replyByMail(his.conv, 'It is on its way.'), /^To: .*ben@example/m);
  peaceful(marta);
});

test('an undo by a colleague gives the draft back, and records that stay merged are named', async () => {
  const { centre, inbox, conv, marta, Marta, button, rowOf, annaMails } = await mistakeScene();
  const { Lindiwe } = centre.agents;
  const ben = await centre.customer(inbox);
  const his = await ben.call('ticket', {
    name: 'Ben Zorn',
    email: 'ben@example.org',
    subject: 'Stove',
    text: 'It leaks.',
  });
  await Marta.call('pick', { conv: his.conv });
  const hers = (await rowOf(conv)).contact;
  await Lindiwe.call('merge_contacts', { contact: (await rowOf(his.conv)).contact, with: hers });
  await Lindiwe.call('merge_conversations', { conv, into: his.conv });
  await button(`Open #${his.number}`).click();
  await marta.page.locator('.merged-source').waitFor(); // the source shows her next e-mail too, and has a field
  await annaMails('I have moved to Lindenweg 5.');
  await marta.line('Lindenweg').waitFor();
  await marta.box.fill('We will send them to Lindenweg.');

  await Lindiwe.call('unmerge_conversation', { conv });
  await marta.page.locator('.toast', { hasText: 'Your draft has gone back' }).waitFor();
  assert.equal(await marta.box.inputValue(), '');

  await Lindiwe.call('merge_conversations', { conv, into: his.conv });
  await button('Undo merge').click();
  await marta.page.locator('.toast', { hasText: 'still merged' }).waitFor();
  // The focus keeps the toast. The pointer would not, because the toast moves away from it in a narrow window.
  await button('Separate the records').focus();
  await look(marta, 'mistake-records');
  await button('Separate the records').click();
  await marta.row('Anna Vogel').click();
  await marta.line('The tent came without').waitFor();
  assert.equal(await marta.box.inputValue(), 'We will send them to Lindenweg.');
  peaceful(marta);
});

test('an e-mail to a ticket that is merged into an ended chat is answered by e-mail', async () => {
  const { centre, inbox, conv, marta, Marta, rowOf, replyByMail, annaMails, mergeInto } = await mistakeScene();
  const visitor = await centre.customer(inbox);
  const chat = await visitor.call('start', { text: 'Anna again.' });
  await centre.agents.Lindiwe.call('assign', { conv: chat.conv, agent: Marta.id });
  await mergeInto(chat);
  await marta.say('They leave today.');
  await marta.line('They leave today.').waitFor();
  await visitor.call('end', { conv: chat.conv });

  await annaMails('Nothing has arrived.');
  await until(async () => (await rowOf(conv)).status === 'open', 'the return of the ticket');
  assert.match(await replyByMail(conv, 'We send them again.'), /^To: .*anna@posteo/m);
  peaceful(marta);
});

test('an e-mail into an open chat is answered by e-mail, also if the reply was seen there', async () => {
  const { centre, inbox, Marta, mail, answerTo } = await mistakeScene();
  const visitor = await centre.customer(inbox);
  const { conv } = await visitor.call('start', { name: 'Cy', email: 'cy@example.org', text: 'Is the lamp in stock?' });
  await centre.agents.Lindiwe.call('assign', { conv, agent: Marta.id });
  await visitor.call('transcript', { conv });
  const raw = answerTo(await mail('lamp in stock'), 'And in red?').replace(/^From: .*/, 'From: cy@example.org');
  await until(async () => {
    await centre.deliver(raw);
    return (await Marta.call('history', { conv })).events.some((e) => e.body.text === 'And in red?');
  }, 'the e-mail');
  await Marta.call('send', { conv, text: 'Red is in stock too.' });
  await visitor.call('marks', { conv, seen: (await visitor.call('history', { conv })).events.at(-1).seq });
  await centre.pass(21_000);
  await Marta.call('note', { conv, text: 'A command makes the late timers run.' });
  assert.match(await mail('Red is in stock too.'), /^To: .*cy@example/m);
});
