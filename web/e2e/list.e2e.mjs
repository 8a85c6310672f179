// Lists of all conversations: a long queue to its end, and what a colleague has finished.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, stranger } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

const WAITING = 60;

let place;
let base;
let marta;
let admin;

before(async () => {
  place = await centre();
  base = place.demo.base;
  admin = await administrator(place.demo);
  const inbox = (await admin.call('config')).inboxes.find((i) => i.name === 'Nordlicht Outdoor').id;
  for (let n = 1; n <= WAITING; n++)
    await stranger(base, inbox)('start', { name: `Customer ${n}`, email: `${n}@example.org`, text: `Question ${n}` });
  marta = await place.agent(0);
});
after(() => place.close());

test('everybody who waits in a queue is found by scrolling', async () => {
  const { page } = marta;
  await page.getByRole('link', { name: /^Support/ }).click();
  const list = page.getByRole('region', { name: 'Waiting' });
  await list.getByText('Question 1', { exact: true }).waitFor();
  await accessible(marta, 'a long queue');
  const seen = new Set();
  await until(async () => {
    for (const text of await list.locator('.qrow .cut').allTextContents())
      if (/^Question \d+$/.test(text)) seen.add(text);
    await list.evaluate((at) => at.scrollBy(0, at.clientHeight / 2));
    return seen.size === WAITING;
  }, `all ${WAITING} who wait`);
  assert.deepEqual(
    [...seen],
    Array.from({ length: WAITING }, (_, i) => `Question ${i + 1}`),
    'the longest wait stands first',
  );
});

test('a conversation that a colleague has finished is found', async () => {
  const { page } = marta;
  await marta.presence('Online');
  const anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Where are my boots?' });
  const jonas = await place.agent(1);
  await jonas.page.getByRole('link', { name: 'All conversations' }).click();
  await jonas.page.getByRole('link', { name: /Anna-Lena Vogel/ }).click();
  await jonas.page.getByRole('button', { name: /^Pick/ }).first().click();
  await jonas.say('They are on their way.');
  await anna.line('They are on their way.').waitFor();
  await jonas.resolve();

  await page.getByRole('link', { name: 'All conversations' }).click();
  await page.getByRole('button', { name: 'Any status' }).click();
  await page.getByRole('menuitemradio', { name: 'Resolved' }).click();
  await page.getByRole('link', { name: /Anna-Lena Vogel/ }).waitFor();
  await accessible(marta, 'the list of all conversations');
  await page.getByRole('link', { name: /Anna-Lena Vogel/ }).click();
  await marta.line('They are on their way.').waitFor();
});

test('what somebody had who has left the centre is found by their name', async () => {
  const { page } = marta;
  await admin.changeAgent('Jonas Berger', { deactivated: true });
  await page.goto(`${base}/all`);
  await page.getByRole('button', { name: 'All agents' }).click();
  await page.getByRole('menuitemradio', { name: 'Jonas Berger, deactivated' }).click();
  await page.getByRole('link', { name: /Anna-Lena Vogel/ }).waitFor();
  await until(async () => (await page.locator('.arow[href]').count()) === 1, 'only what Jonas had');
});
