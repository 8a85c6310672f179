// A customer writes by e-mail, and an agent reads it as a ticket.
import assert from 'node:assert/strict';
import { createHmac, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

const secret = randomBytes(32).toString('hex');
let place;
let inbox;
before(async () => {
  place = await centre();
  const boss = await administrator(place.demo);
  const look = await place.visitor();
  inbox = await look.page.locator('script[data-key]').getAttribute('data-key');
  await look.context.close();
  await boss.call('put_mail', { inbox, push: { secret, checked_by: 'mx.shop.example' } });
});
after(() => place.close());

/** Delivers a message as a mail server does. */
async function deliver(message) {
  const time = Math.floor(Date.now() / 1000);
  const signature = createHmac('sha256', secret).update(`${time}.`).update(message).digest('hex');
  const answer = await fetch(`${place.demo.base}/mail/${inbox}`, {
    method: 'POST',
    body: message,
    headers: { 'Parley-Time': time, 'Parley-Signature': signature },
  });
  assert.equal(answer.status, 204, await answer.text());
}

test('an e-mail is a ticket with its files, and its quoted part is collapsed', async () => {
  const agent = await place.agent();
  await agent.presence('Online');
  const message = await readFile(new URL('../../integration/mail/receive/testdata/outlook-de.eml', import.meta.url));
  await deliver(message);
  await agent.accept();
  await agent.line('die Rechnung fehlt.').waitFor();
  await agent.page.getByText('by e-mail').waitFor();
  await agent.page.getByText('It may be forged').waitFor(); // no server has checked it
  const quoted = agent.page.getByText('Was fehlt Ihnen?');
  assert.equal(await quoted.isVisible(), false);
  await agent.page.getByText('Quoted text').click();
  await quoted.waitFor();
  await agent.page.locator('.log .b img').first().waitFor();
});

test('a supervisor reads a set-aside e-mail safely, turns it into a ticket, and saves its original', async () => {
  const message = Buffer.from(
    'From: Ida Brand <ida@example.org>\r\nSubject: Spare part\r\nPrecedence: bulk\r\nContent-Type: text/html; charset=iso-8859-1\r\n\r\n' +
      `<p style="color: #a00">Gr\xfc\xdfe, is it in stock?</p><img src="${place.demo.base}/tracked.png" alt="Logo">` +
      '<script>document.body.append("Script ran")</script>',
    'latin1',
  );
  await deliver(message);
  await deliver('no e-mail at all');
  const { page } = await place.supervisor();
  const tracked = [];
  page.on('request', (request) => request.url().includes('tracked') && tracked.push(request.url()));
  const button = (name, within = page) => within.getByRole('button', { name });
  const dialog = page.getByRole('dialog');
  await page.getByRole('link', { name: /^Settings \d+$/ }).click();
  await page.getByRole('link', { name: 'Suspended e-mail' }).click();
  const card = page.locator('.card', { hasText: 'Spare part' });
  await card.getByText('Newsletter or list').waitFor();
  await accessible({ page }, 'set-aside e-mail');

  await button('Show original', card).click();
  const frame = page.frameLocator('dialog iframe');
  await frame.getByText('Grüße, is it in stock?').waitFor();
  assert.doesNotMatch(await frame.locator('body').innerText(), /Script ran/);
  assert.doesNotMatch(await dialog.locator('iframe').getAttribute('sandbox'), /scripts|same-origin|forms/);
  await button('Headers').click();
  await dialog.getByText('Precedence').waitFor();
  await accessible({ page }, 'the headers of an e-mail');
  await page.keyboard.press('Escape');

  await button('Turn into a ticket', card).click();
  await page.getByLabel('Always accept e-mail from').check();
  await button('Turn into a ticket', dialog).click();
  await card.waitFor({ state: 'detached' });
  await page.locator('.toast').getByRole('button', { name: 'Open' }).click();
  await page.locator('.log').getByText('is it in stock?').waitFor();
  await button('Show original').click();
  const [file] = await Promise.all([page.waitForEvent('download'), button('Save as .eml').click()]);
  assert.match(file.suggestedFilename(), /\.eml$/);
  assert.deepEqual(await readFile(await file.path()), message);
  assert.deepEqual(tracked, []);
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: /^Settings/ }).click();
  await page.getByRole('link', { name: 'Suspended e-mail' }).click();
  await button('Erase').click();
  await button('Erase', dialog).click();
  await page.getByText('No suspended e-mail').waitFor();
  await button('Accepted senders').click();
  await page.getByText('ida@example.org').waitFor();
  await button('Remove').click();
  await page.getByText('No sender is always accepted').waitFor();
});
