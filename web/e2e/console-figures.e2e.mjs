// Figures stay readable and current when there is more to show than usual.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk } from './lib/consoleFixture.mjs';

let place;
let one;
before(async () => {
  place = await desk();
  const ticketAndClosed = async ({ centre, ids }) => {
    await (
      await centre.customer(ids.shop)
    ).call('ticket', { email: 'tom@example.org', subject: 'Pegs', text: 'Twelve pegs?' });
    await centre.agents.Lindiwe.call('shut_queue', { queue: ids.sales, state: 'closed' });
  };
  one = await place.open('/wall', { self: 'Lindiwe', before: ticketAndClosed });
});
after(() => place.close());

test('the wall keeps its layout with tickets and a queue that is late and closed', async () => {
  const { page } = one;
  await page.locator('.kpi', { hasText: 'Tickets' }).waitFor();
  await page.locator('.kpi', { hasText: 'Service level' }).getByText('excludes chats that still wait').waitFor();
  assert.equal(await page.locator('.kpis').evaluate((at) => getComputedStyle(at).textDecorationLine), 'none');
  assert.ok(await page.locator('.wallq').evaluate((at) => at.scrollWidth <= at.clientWidth));
});

test('the duration in the list names its unit', async () => {
  const { page } = one;
  await page.getByRole('link', { name: 'All conversations' }).click();
  await page
    .locator('.arow', { hasText: 'Priya' })
    .locator('.du', { hasText: /^\d+ mins?$/ })
    .waitFor();
});

test('the wall does not say that there are no agents before it knows them', async () => {
  const own = await place.open('/wall', {
    self: 'Ines',
    before: (_, line) =>
      line.refuse.set(
        'watch',
        ({ view }) => view === 'agents' && { code: 'internal', message: 'Something failed on our side.' },
      ),
  });
  const { page, line } = own;
  await page
    .getByRole('link', { name: /^Sales\D*3/ })
    .first()
    .waitFor(); // the figures of the queues are there
  assert.equal(await page.getByText('No agents yet').count(), 0);
  line.refuse.clear();
  line.cut();
  await page
    .getByRole('link', { name: /^Marta Kowalczyk/ })
    .first()
    .waitFor();
  await own.leave();
});
