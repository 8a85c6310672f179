// A supervisor moves all conversations that wait in a queue, or that an absent agent has.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/desk.mjs';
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
  await page.getByRole('button', { name: `Move all conversations that wait in ${from}` }).click();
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
  const one = await place.open('/wall', { self: 'Ines' });
  const { page, centre } = one;
  const { Ines, Marta, Élodie } = centre.agents;
  await page.locator('.agc').first().waitFor();
  // No short story leads to a break after missed offers: a frame as it would come.
  one.line.say({
    ev: 'agents',
    body: {
      agents: [
        {
          id: Marta.id,
          name: Marta.name,
          presence: 'break',
          reason: 'missed_offers',
          since: centre.now(),
          connected: true,
          workload: 5,
          limit: 5,
        },
      ],
    },
  });
  await page.getByRole('button', { name: `Move all conversations of ${Marta.name}` }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').selectOption(Élodie.name);
  await dialog.getByRole('checkbox').check();
  await dialog.getByRole('button', { name: 'Move all' }).click();
  await page.getByText(`5 assigned to ${Élodie.name}`).waitFor();
  const has = async ({ id }) => (await Ines.call('list', { owner: id, ended: false })).total;
  assert.deepEqual([await has(Marta), await has(Élodie)], [0, 5]);
  await one.leave();
});
