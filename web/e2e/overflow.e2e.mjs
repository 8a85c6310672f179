// Overflow: an administrator edits the steps of a queue, and a supervisor reads where a chat went.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('ci: an administrator adds and orders steps, and a cycle is refused at the field', async () => {
  const one = await place.open((s) => `/settings/queues/${s.ids.support}`, { self: 'Lindiwe', calm: true });
  const { page, centre } = one;
  const support = async () => (await centre.config).queues.find((q) => q.name === 'Support');
  const save = async () => {
    await page.keyboard.press('Control+s');
    await page.getByRole('button', { name: 'Discard' }).waitFor({ state: 'detached' });
  };
  const add = page.getByRole('button', { name: 'Add step' });
  await add.click();
  await add.click();
  await page.getByLabel('Time of step 2').selectOption({ value: '0' });
  await page.getByLabel('Condition of step 2').selectOption('full');
  await page.getByText('This queue is never full').first().waitFor();
  await accessible(one, 'the overflow');
  await save();
  const steps = (await support()).overflow;
  const { queue } = steps[0];
  assert.deepEqual(steps, [
    { queue, after_ms: 60_000 },
    { queue, when: 'full' },
  ]);
  await page.locator('#overflow li:last-child .ends button').first().click();
  await save();
  assert.deepEqual((await support()).overflow, steps.toReversed());

  await page.goto(`${one.url}/settings/queues/${queue}`);
  await add.click();
  await page.getByLabel('Queue of step 1').selectOption({ label: 'Support' });
  await page.keyboard.press('Control+s');
  await page.locator('#overflow .fault', { hasText: '→ Support →' }).waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();
  await one.leave();
});

test('the timeline and “Why here?” say from where a chat overflowed, and why', async () => {
  let chat;
  const one = await place.open(() => `/c/${chat.number}?id=${chat.conv}`, {
    self: 'Ines',
    calm: true,
    before: async ({ centre, ids }) => {
      await centre.put('queue', 'Support', { overflow: [{ queue: ids.sales, when: 'closed' }] });
      await centre.agents.Lindiwe.call('shut_queue', { queue: ids.support, state: 'closed' });
      const customer = await centre.customer(ids.shop);
      chat = await customer.call('start', { text: 'Hello', name: 'Ada', email: 'ada@example.org' });
    },
  });
  const { page } = one;
  const hasText = 'Overflowed from Support to Sales (queue closed).';
  await page.locator('.log .act', { hasText }).waitFor();
  await page.getByRole('button', { name: 'Why here?', exact: true }).click();
  await page.locator('.why-here', { hasText }).waitFor();
  await accessible(one, 'the overflow of a chat');
  await one.leave();
});
