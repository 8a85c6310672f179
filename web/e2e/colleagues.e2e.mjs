// Three colleagues and a customer: a conversation is transferred with a note, a colleague is invited, writes and leaves.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

let place;
let first;
before(async () => {
  place = await centre();
});
after(() => place.close());

/** Opens the dialog from the menu, chooses somebody by name and sends it. */
async function ask({ page }, what, name, note) {
  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: what }).click();
  const sheet = page.getByRole('dialog');
  await sheet.getByLabel('Find by name').fill(name.slice(0, 4));
  await sheet.getByLabel('Find by name').press('Enter'); // chooses the only one left
  if (note) await sheet.getByLabel('Note for the team').fill(note);
  await sheet.locator('button[type=submit]').click();
  return sheet;
}

test('ci: a conversation is transferred, a third colleague is invited and leaves', async () => {
  const [anna, marta, jonas, ines] = await Promise.all([
    place.visitor(),
    place.agent(0),
    place.agent(1),
    place.supervisor(),
  ]);
  first = marta;
  await marta.presence('Online');
  await anna.open();
  await anna.begin({ name: 'Anna', email: 'anna@posteo.example', text: 'Do the boots come in 43?' });
  await marta.accept('Anna');
  await marta.say('One moment');

  // Jonas does not accept conversations, so Marta is asked first.
  const sheet = await ask(marta, 'Transfer', 'Jonas', 'Wants a discount');
  await sheet.getByRole('alert').getByText('The agent is away').waitFor();
  await accessible(marta, 'the dialog');
  await sheet.getByRole('button', { name: 'Transfer anyway' }).click();
  await marta.page.getByText('Jonas Berger has not answered yet').waitFor();
  await jonas.offer.getByText('Marta Kowalczyk asks you to take over').waitFor();
  await jonas.offer.getByText('Wants a discount').waitFor();
  await jonas.offer.getByRole('button', { name: 'Decline' }).click();
  const why = jonas.page.getByRole('dialog', { name: 'Decline the transfer' });
  await why.getByLabel(/^Reason for Marta/).fill('My shift ends');
  await accessible(jonas, 'the reason');
  await why.getByRole('button', { name: 'Decline' }).click();
  await marta.page.locator('.act', { hasText: 'Jonas Berger declined. “My shift ends”' }).waitFor();
  await marta.page.locator('.thead').getByRole('button', { name: 'Resolve', exact: true }).waitFor();

  // Marta is told also when she is looking at something else.
  await jonas.presence('Online');
  await ask(marta, 'Transfer', 'Jonas');
  await jonas.offer.getByText('Marta Kowalczyk asks you to take over').waitFor();
  await marta.page.getByRole('link', { name: 'Done today' }).click();
  await jonas.offer.getByRole('button', { name: 'Decline' }).click();
  await why.getByRole('button', { name: 'Decline' }).click();
  await marta.page
    .locator('.toast', { hasText: 'Jonas Berger declined.' })
    .getByRole('button', { name: 'Open' })
    .click();
  await marta.box.waitFor();

  // He reads the conversation first, and answers there. What she is typing meanwhile is not lost.
  await ask(marta, 'Transfer', 'Jonas', 'Knows the model');
  await jonas.offer.getByRole('link', { name: 'Anna' }).click();
  const asks = jonas.page.locator('.conv').getByRole('group', { name: 'Offers' });
  await asks.getByText('Marta Kowalczyk asks you to take over: Knows the model').waitFor();
  assert.equal(await jonas.page.getByRole('heading', { name: /^Invitations/ }).count(), 0, 'it is in the list twice');
  await accessible(jonas, 'the question in the conversation');
  await marta.box.pressSequentially('We have them');
  await asks.getByRole('button', { name: 'Accept' }).click();
  await marta.page.getByText('Your answer was not sent: We have them').waitFor();
  await marta.page.keyboard.type(' in 44');
  await marta.page.getByText('Your answer was not sent: We have them in 44').waitFor();
  await jonas.page.getByRole('tab', { name: 'Reply' }).waitFor();
  await anna.with('Jonas Berger');

  await ask(jonas, 'Invite a colleague', 'Ines', 'Do you know this model?');
  await ines.offer.getByText('Jonas Berger invites you').waitFor();
  await ines.accept('Anna');
  await ines.page.getByRole('heading', { name: /^Invitations/ }).waitFor();
  await ines.say('It runs small');
  await anna.line('It runs small').waitFor();
  await anna.frame.getByRole('log').getByText('Ines Vogt joined').waitFor();
  await anna.say('Thank you both');
  await ines.line('Thank you both').waitFor();
  await narrow(ines, 'invited');
  await ines.page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await ines.page.getByRole('menuitem', { name: 'Leave this conversation' }).click();
  await jonas.page.getByText('Ines Vogt left.').waitFor();
  await ines.page.getByRole('tab', { name: 'Reply' }).waitFor({ state: 'detached' });
  await jonas.say('44 it is');
  await anna.line('44 it is').waitFor();
  assert.ok(!anna.raw.some((f) => /discount|this model/.test(f)), 'the customer gets a note');
  await jonas.presence('Away'); // or the next customer would wait until his offer has lapsed
});

test('on a phone, Back closes the dialog and not the conversation', async () => {
  const [cy, marta] = [await place.visitor(), first ?? (await place.agent(0))]; // a link signs in once
  await marta.presence('Online');
  const { page } = marta;
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${place.demo.base}/work`);
  await cy.open();
  await cy.begin({ name: 'Cy', email: 'cy@posteo.example', text: 'A tent for five' });
  await marta.accept('Cy');
  const { pathname } = new URL(page.url());
  await page.getByRole('button', { name: 'Actions' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Transfer' }).click();
  const sheet = page.getByRole('dialog', { name: 'Transfer' });
  await sheet.getByLabel('Find by name').pressSequentially('jo');
  await sheet.getByLabel('Find by name').press('Enter');
  await sheet.getByRole('button', { name: 'Transfer to Jonas Berger' }).waitFor();
  await sheet.getByLabel('Note for the team').pressSequentially('Ask @In');
  await sheet.getByRole('option', { name: /^Ines/ }).click();
  assert.match(await sheet.getByLabel('Note for the team').inputValue(), /^Ask @Ines \p{L}+ $/u);
  await page.goBack();
  await sheet.getByRole('button', { name: 'Discard' }).click(); // asked because of the note
  await sheet.waitFor({ state: 'detached' });
  assert.equal(new URL(page.url()).pathname, pathname);
  await marta.box.waitFor();
  await page.goBack();
  await marta.box.waitFor({ state: 'detached' });
});

test('when the owner does not reply in time, a colleague is asked to take over', async (t) => {
  const here = await centre();
  t.after(() => here.close());
  const { changeQueue } = await administrator(here.demo);
  await changeQueue('Support', { first_reply_ms: 10_000 });
  await changeQueue('Sales', { first_reply_ms: 10_000 });
  const { marta } = await here.conversation({ text: 'Do the boots come in 43?' });
  const jonas = await here.agent(1);
  await jonas.presence('Online');
  await jonas.offer.getByText('Marta Kowalczyk has not replied in time').waitFor();
  await marta.page.getByText('You have not replied in time. Jonas Berger was asked to take over.').waitFor();
  assert.equal(await marta.page.getByRole('button', { name: 'Withdraw' }).count(), 0, 'the queue would ask again');
  await marta.page.getByText('so Jonas Berger is being asked to take over').waitFor();
  await marta.box.pressSequentially('Let me loo');
  await jonas.offer.getByText('Marta Kowalczyk is writing a reply').waitFor();
  await jonas.accept();
  await marta.page.locator('.toast', { hasText: 'Jonas Berger has taken over' }).waitFor();
});
