// A supervisor moves all conversations that wait in a queue, or that an absent agent has.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('all that wait in a queue go to another one', async () => {
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, centre, tomasz } = one;
  const queueOf = async (conv) => (await centre.agents.Ines.call('view', { conv })).row.queue.name;
  const from = await queueOf(tomasz);
  const to = from === 'Sales' ? 'Support' : 'Sales';
  await page.getByRole('link', { name: from }).first().click();
  await page.getByRole('heading', { level: 1, name: from }).waitFor(); // the wall has the same button
  await page.getByRole('button', { name: `Move all: ${from}` }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').selectOption(to);
  await dialog.getByRole('checkbox').check();
  await accessible(one, 'moving all conversations');
  await shot(page, 'move');
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'moving all conversations');
  await shot(page, 'move-phone');
  await dialog.getByRole('button', { name: 'Move all' }).click();
  await dialog.waitFor({ state: 'detached' });
  await until(async () => (await queueOf(tomasz)) === to, 'it waits in the other queue');
  assert.ok(one.line.sent('transfer').length >= 1);
  await one.leave();
});

test('all that an absent agent has go to a colleague', async () => {
  const one = await place.open('/wall', { self: 'Ines', calm: true });
  const { page, centre, ids } = one;
  const { Ines, Marta, Élodie } = centre.agents;
  const missed = await one.missOffer();
  await page.locator('.agc', { hasText: 'missed offers' }).waitFor();
  const customer = await centre.customer(ids.shop);
  const { conv } = await customer.call('start', { text: 'Hello', name: 'Ben', email: 'ben@example.org' });
  for (const waiting of [missed, conv]) await one.give(waiting, 'Marta');
  const has = async ({ id }) => (await Ines.call('list', { owner: id, ended: false })).total;
  await until(async () => (await has(Marta)) === 2, 'both are listed as hers');
  await Élodie.call('presence', { state: 'accepting' });
  await page.getByRole('button', { name: `Move all: ${Marta.name}` }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').selectOption(Élodie.name);
  await dialog.getByRole('checkbox').check();
  await dialog.getByRole('button', { name: 'Move all' }).click();
  await page.getByText(`2 assigned to ${Élodie.name}`).waitFor();
  await until(async () => (await has(Marta)) === 0 && (await has(Élodie)) === 2, 'both are listed as the colleague’s');
  await one.leave();
});
