// A customer who does not stop: an agent mutes the conversation, then bans the customer, and a supervisor lifts the ban.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let anna;
let marta;

before(async () => {
  place = await centre();
  marta = await place.agent(0);
  await marta.presence('Online');
  anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Cheap watches' });
  await marta.offer.waitFor();
  await marta.accept();
});
after(() => place.close());

const choose = async (name) => {
  await marta.page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await marta.page.getByRole('menuitem', { name }).click();
};

test('a muted conversation takes messages and stays resolved', async () => {
  await choose('Mute and resolve…');
  const sheet = marta.page.getByRole('dialog', { name: 'Mute this conversation?' });
  await sheet.getByText('cannot begin another conversation').waitFor();
  await sheet.getByRole('button', { name: 'Mute and resolve' }).click();
  await marta.page.locator('.thead').getByText('Muted').waitFor();
  await marta.page.getByText('You muted the conversation.').waitFor();
  await anna.say('More watches');
  await marta.line('More watches').waitFor();
  assert.equal(await marta.page.locator('.thead').getByText('Resolved').count(), 1);
  await choose('Unmute');
  await marta.page.getByText('You unmuted the conversation.').waitFor();
});

test('ci: a banned customer is told so until a supervisor lifts the ban', async () => {
  await choose('Ban customer…');
  const sheet = marta.page.getByRole('dialog', { name: 'Ban this customer' });
  await sheet.getByLabel('Reason, for the team').fill('Sells watches');
  await sheet.getByLabel('Reason, for the team').press('Enter');
  await sheet.getByLabel('The last network address too').check();
  await sheet.getByRole('button', { name: 'Ban this customer' }).click();
  await sheet.getByRole('alert').getByText('This is the address from which you work').waitFor();
  await sheet.getByLabel('The last network address too').uncheck();
  await sheet.getByRole('button', { name: 'Ban this customer' }).click();
  await anna.frame.getByRole('heading', { name: 'You cannot use this chat' }).waitFor();
  await marta.page.getByText('You banned the customer.').waitFor();
  const ines = await place.supervisor();
  await ines.page.getByRole('link', { name: /^Settings/ }).click();
  await ines.page.getByRole('link', { name: 'Bans' }).click();
  await ines.page.getByText('Sells watches').waitFor();
  await ines.page.getByText(/^Until .*, by Marta/).waitFor();
  await ines.page.getByRole('button', { name: 'Lift ban' }).click();
  await ines.page.getByText('Nobody is banned').waitFor();
  await anna.frame.getByRole('button', { name: 'Look again' }).click();
  await anna.frame.getByRole('heading', { name: 'You cannot use this chat' }).waitFor({ state: 'detached' });
});

test('a customer is found by name and renamed', async () => {
  const { page } = marta;
  await page.getByRole('link', { name: 'Customers' }).click();
  await page.getByRole('searchbox', { name: 'Name or e-mail address' }).fill(ANNA.name.slice(1).toUpperCase());
  await page.getByRole('region', { name: 'Customers' }).getByRole('link').first().click();
  await page.getByRole('button', { name: 'Edit customer' }).click();
  const sheet = page.getByRole('dialog', { name: 'Edit customer' });
  await sheet.getByLabel('Name').fill('Zofia Nowak');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('heading', { level: 1, name: 'Zofia Nowak' }).waitFor();

  // A colleague who had the dialog open changes the address only.
  const jonas = await place.agent(1);
  await jonas.page.goto(page.url());
  await jonas.page.getByRole('button', { name: 'Edit customer' }).click();
  await page.getByRole('button', { name: 'Edit customer' }).click();
  await sheet.getByLabel('Name').fill('Zofia Nowak-Berg');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('heading', { level: 1, name: 'Zofia Nowak-Berg' }).waitFor();
  const other = jonas.page.getByRole('dialog', { name: 'Edit customer' });
  await other.getByLabel('E-mail').fill('zofia@example.com');
  await other.getByRole('button', { name: 'Save' }).click();
  await jonas.page.getByText('zofia@example.com').first().waitFor();
  await jonas.page.getByRole('heading', { level: 1, name: 'Zofia Nowak-Berg' }).waitFor();
});
