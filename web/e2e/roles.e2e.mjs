// What the roles own, groups and all see of the same conversations: in lists and their counts, in the search, and at a conversation's address.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';
import { indexed } from './lib/indexed.mjs';
import { until } from './lib/listen.mjs';
import { look } from './lib/look.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('somebody sees their own conversations, then those of their queue, then all', async () => {
  const one = await place.open('/all', {
    self: 'Ines',
    before: async ({ centre, jurgen }) => {
      await centre.agents.Ines.call('assign', { conv: jurgen, agent: centre.agents.Ines.id, forced: true });
      await indexed(centre, 'Ines', 'Hello', 4);
    },
  });
  const { page, centre, ids, numbers } = one;
  const sorted = (who) =>
    who
      .map((name) => numbers[name])
      .sort()
      .join();
  const shown = async (where) =>
    (
      await page
        .locator(where)
        .getByText(/^#\d+$/)
        .allTextContents()
    )
      .map((text) => text.slice(1))
      .sort()
      .join();
  const sees = async (settings, listed, found, hidden) => {
    await centre.put('agent', one.me.name, settings);
    await page.goto(`${one.url}/all`);
    await page.getByRole('link', { name: `All ${listed.length}`, exact: true }).waitFor();
    await until(async () => (await shown('a.arow')) === sorted(listed), `the list of ${listed}`);
    await page.goto(`${one.url}/search?q=Hello`);
    await until(async () => (await shown('.hits .arow')) === sorted(found), `the hits ${found}`);
    if (!hidden) return;
    await page.goto(one.url + talk(hidden)(one));
    await page.getByText(`#${numbers[hidden]} was not found`).waitFor();
    assert.equal(await page.locator('.comp').count(), 0);
  };
  const support = ['done', 'anna', 'jurgen', 'olu', 'maryam', 'anon'];
  await sees({ access: 'own_queues', queues: [] }, ['jurgen'], ['jurgen'], 'anna');
  await sees({ queues: [{ queue: ids.support, rank: 1 }] }, support, ['anna', 'jurgen', 'olu'], 'tomasz');
  await sees({ access: 'all_queues' }, [...support, 'tomasz', 'hotel', 'priya'], ['anna', 'jurgen', 'olu', 'tomasz']);
  await one.leave();
});

test('an administrator learns that nobody has access to a queue with open conversations', async () => {
  const one = await place.open('/wall', {
    self: 'Lindiwe',
    async before({ centre }) {
      for (const { name } of (await centre.config).agents)
        await centre.put('agent', name, { access: 'own_queues', queues: [] });
    },
  });
  const { page, centre, ids } = one;
  const entries = page.getByRole('region', { name: /^Needs attention/ }).getByRole('listitem');
  const entry = entries.filter({ hasText: 'Support has open conversations, but nobody has access' });
  const settings = await entry.getByRole('link', { name: /^Add members/ }).getAttribute('href');
  assert.equal(settings, `/settings/queues/${ids.support}#members`);
  await look(one, 'wall-unseen');
  await centre.agents.Lindiwe.call('put_member', { queue: ids.support, agent: centre.agents.Marta.id });
  await entry.waitFor({ state: 'detached' });
  await one.leave();
});
