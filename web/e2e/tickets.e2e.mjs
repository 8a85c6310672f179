// Tickets in the console: found by an agent who signs in later, answered, and created from a chat.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, stranger } from './lib/rest.mjs';

let place;
let jonas; // a link signs in once
before(async () => {
  place = await centre();
});
after(() => place.close());

test('ci: a ticket with three fields is found when an agent signs in, and answered', async () => {
  const admin = await administrator(place.demo);
  const { inboxes } = await admin.call('config');
  const form = { email: 'anna@posteo.example', subject: 'Boots in 43', text: 'Do they come in 43?' };
  const anna = stranger(place.demo.base, inboxes[0].id);
  const { number, conv } = await anna('ticket', form);

  jonas = await place.agent(1);
  const waiting = jonas.page.getByRole('region', { name: 'Waiting for you' });
  await waiting.getByText('Boots in 43').waitFor();
  await jonas.page.locator('a.nav[href*="/queues/"]', { hasText: /\D1 waiting/ }).waitFor();
  await accessible(jonas, 'what waits');
  if (process.env.SHOTS) await jonas.page.screenshot({ path: `${process.env.SHOTS}/home.png` });
  await jonas.page.getByRole('link', { name: 'Waiting for you' }).click();
  await jonas.page.getByRole('heading', { level: 1, name: 'Waiting for you' }).waitFor();
  await narrow(jonas, 'the page of what waits');
  await jonas.page.getByRole('link', { name: new RegExp(`#${number}`) }).click();
  await jonas.page.getByText('Ticket: Boots in 43').waitFor();
  await jonas.page.getByRole('button', { name: 'Pick', exact: true }).click();
  await jonas.page.getByRole('tab', { name: 'Reply' }).click();
  await jonas.box.fill('Dear Anna,');
  await jonas.box.press('Enter');
  assert.equal(await jonas.box.inputValue(), 'Dear Anna,\n', 'Enter begins a line');
  const actions = [{ do: 'set_status', value: 'resolved' }];
  await admin.call('put_answer', { short: 'holiday', text: 'Have a nice day', scope: 'everyone', actions });
  await jonas.box.fill('They cost 12 EUR /day');
  await jonas.page.getByRole('option', { name: /^\/holiday/ }).waitFor();
  await jonas.box.press('Enter');
  assert.equal(await jonas.box.inputValue(), 'They cost 12 EUR /day\n', 'a slash in a sentence is text');
  await jonas.box.fill('');
  await jonas.page.locator('a.cv', { hasText: 'Boots in 43' }).waitFor();
  await jonas.say('Yes, they do.');
  await jonas.line('Yes, they do.').waitFor();
  // The page shows the reply before the server has stored it.
  await until(
    async () =>
      (await anna('history', { conv })).events.findLast((e) => e.ev === 'message').body.text === 'Yes, they do.',
    'the reply',
  );
  const next = await stranger(place.demo.base, inboxes[0].id)('ticket', {
    email: 'tom@example.org',
    subject: 'Pegs',
    text: 'Twelve pegs?',
  });
  await jonas.resolve();
  await jonas.page.getByRole('button', { name: 'Next ticket' }).click();
  await jonas.page.waitForURL(`**/c/${next.number}?id=${next.conv}`);
  await jonas.line('Twelve pegs?').waitFor();
  await jonas.resolve();
  await jonas.page.goto(`${place.demo.base}/all?kind=ticket`);
  await jonas.page.locator('.arow .subject', { hasText: 'Boots in 43' }).waitFor();
});

test('an agent creates a ticket from a chat; each shows the other', async () => {
  const { marta } = await place.conversation({ text: 'My tent leaks' });
  const open = async () => {
    await marta.page.locator('.thead').getByRole('button', { name: 'More' }).click();
    await marta.page.getByRole('menuitem', { name: 'Create a ticket' }).click();
  };
  await marta.page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await marta.page.getByRole('menuitem', { name: 'Transfer' }).click();
  const sheet = marta.page.getByRole('dialog');
  const note = sheet.getByLabel('Note for the team');
  await note.fill('Wants a refund');
  await marta.page.keyboard.press('Escape');
  await sheet.getByText('Discard what you typed?').waitFor();
  await accessible(marta, 'the question before a text is lost');
  if (process.env.SHOTS) await marta.page.screenshot({ path: `${process.env.SHOTS}/discard.png` });
  await sheet.getByRole('button', { name: 'Continue writing' }).click();
  assert.equal(await note.inputValue(), 'Wants a refund');
  await marta.page.mouse.click(5, 5);
  await sheet.getByRole('button', { name: 'Discard' }).click();
  await sheet.waitFor({ state: 'detached' });

  await open();
  await sheet.getByLabel('Subject').fill('Leaking tent');
  await sheet.getByLabel('Internal note').fill('Ask the maker');
  await marta.page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
  await open();
  assert.equal(await sheet.getByLabel('Internal note').inputValue(), 'Ask the maker');
  await accessible(marta, 'the dialog');
  if (process.env.SHOTS) await marta.page.screenshot({ path: `${process.env.SHOTS}/dialog.png` });
  await narrow(marta, 'the dialog');
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await marta.page.getByText(/You created the ticket #\d+/).waitFor();
  const link = marta.page.getByRole('link', { name: /^Ticket #\d+/ });
  await link.click();
  await marta.page
    .getByRole('region', { name: /^Conversation/ })
    .getByText('Ticket: Leaking tent')
    .waitFor();
  await marta.page.getByText('Ask the maker').first().waitFor();
  await marta.page.getByRole('link', { name: /^Chat #\d+ Open/ }).waitFor();
  if (process.env.SHOTS) await marta.page.screenshot({ path: `${process.env.SHOTS}/ticket.png` });
  await marta.page.goto(new URL('/all?kind=ticket', marta.page.url()).href);
  await marta.page.getByRole('link', { name: /Leaking tent/ }).waitFor();
});

test('an agent writes a ticket down for somebody who has telephoned', async () => {
  jonas ??= await place.agent(1);
  await jonas.page.goto(new URL('/all?kind=ticket', jonas.page.url()).href);
  await jonas.page.getByRole('button', { name: 'New ticket' }).click();
  const sheet = jonas.page.getByRole('dialog');
  await sheet.getByLabel('Subject').fill('Lost parcel');
  await sheet.getByLabel('Internal note').fill('Has telephoned');
  await sheet.getByLabel('Name').fill('Greta');
  await sheet.getByLabel('E-mail').fill('greta@example.org');
  await sheet.getByRole('combobox', { name: /^Inbox/ }).selectOption({ label: 'Nordlicht Outdoor' });
  await accessible(jonas, 'the dialog without a conversation');
  await narrow(jonas, 'the dialog without a conversation');
  if (process.env.SHOTS) await jonas.page.screenshot({ path: `${process.env.SHOTS}/phone.png` });
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await jonas.page.getByText(/Ticket #\d+ created/).waitFor();
  await jonas.page.getByRole('button', { name: 'Open', exact: true }).click();
  await jonas.page.getByText('Ticket: Lost parcel').waitFor();
  await jonas.page.getByText('Has telephoned').first().waitFor();
});
