// A customer rates a conversation as bad: a supervisor is told on the page where they are, unless they have turned that off.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let marta;
let ines;

before(async () => {
  place = await centre();
  [marta, ines] = await Promise.all([place.agent(0), place.supervisor()]);
  await marta.presence('Online');
});
after(() => place.close());

async function bad(name, comment) {
  const anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, name, text: 'Hello?' });
  await marta.accept(name);
  await marta.say('No');
  await anna.line('No').waitFor();
  await marta.page.locator('.thead').getByRole('button', { name: 'Resolve' }).click();
  await anna.rate('Bad', comment);
}

test('a bad rating reaches a supervisor on every page', async () => {
  const { page } = ines;
  const lists = () => ines.frames.filter((f) => f.ok?.rows).length;
  const had = lists();
  await page.getByRole('link', { name: 'Customers' }).click();
  await until(() => lists() > had, 'the ratings that were there before');
  await bad('Anna', 'Rude');
  const told = page
    .getByRole('alert')
    .filter({ hasText: 'Anna rated the conversation with Marta Kowalczyk as bad: “Rude”' });
  await told.waitFor();
  await told.getByRole('button', { name: 'Open' }).click();
  await page.getByRole('heading', { level: 1, name: 'Anna' }).waitFor();
});

test('it can be turned off', async () => {
  const { page } = ines;
  await page.goto(`${place.demo.base}/me`);
  const off = page.getByRole('switch', { name: 'Bad ratings' });
  await off.uncheck();
  await page.reload();
  await off.waitFor();
  assert.equal(await off.isChecked(), false);
});
