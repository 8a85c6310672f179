// A head of support reviews last week: why customers wrote, what grew, and who needs coaching.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, accessibleInBothSchemes, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

const DAY = 86_400_000;
const WEEK = 7 * DAY;

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

async function saved(page, within) {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    within.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  return (await readFile(await file.path(), 'utf8')).slice(1).split('\r\n').slice(0, -1);
}

/** Waits until the body of a table has these rows. A row is the texts of its cells, with `|` between them. */
async function shows(region, want) {
  const rows = () =>
    region
      .locator('tbody tr')
      .evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent).join('|')));
  await until(async () => String(await rows()) === String(want), 'the rows').catch(async () =>
    assert.deepEqual(await rows(), want),
  );
}

/**
 * Plays two weeks, and leaves the clock in the third. Between them the choice Shipping is renamed to Delivery. The
 * checkbox is archived at the end.
 */
async function twoWeeks({ centre, ids }) {
  const others = Array.from({ length: 197 }, (_, n) => `Other ${n}`);
  const attribute = (name, part) =>
    centre.put('attribute', name, { key: name.toLowerCase(), subject: 'conversation', ...part });
  const pass = async (ms) => {
    // Their sessions expire meanwhile.
    for (const agent of Object.values(centre.agents)) await agent.disconnect();
    await centre.pass(ms);
    await centre.signIn();
  };
  let written = 0;
  async function answer(name, values, score, customer) {
    const agent = centre.agents[name];
    const writer = customer ?? (await centre.customer(ids.shop));
    await agent.connect();
    const n = customer ? written : ++written;
    const { conv } = await writer.call('start', { text: 'Hello', name: `Customer ${n}`, email: `${n}@example.org` });
    await agent.call('pick', { conv });
    await agent.call('send', { conv, text: 'Done.' });
    if (values) await agent.call('set_attributes', { conv, values });
    await agent.call('resolve', { conv });
    if (score) await writer.call('rate', { conv, score });
    return writer;
  }
  await centre.agents.Marta.call('presence', { state: 'not_accepting' });
  await centre.put('inbox', 'Nordlicht Outdoor', { style: 'live' });
  await attribute('Order', { type: 'text' });
  await attribute('Refunded', { type: 'checkbox' });
  await attribute('Reason', { type: 'choice', choices: ['Shipping', 'Invoice', '=1+1', ...others] });
  // 1 January 1970 was a Thursday. Its noon is far from the end of a week in every time zone.
  await pass(WEEK - (centre.now() % WEEK) + DAY / 2);

  await answer('Marta', { reason: 'Shipping' }, 'good');
  for (let n = 0; n < 4; n++) await answer('Jonas', { reason: 'Invoice' }, 'good');
  await pass(WEEK);

  await attribute('Reason', { choices: ['Delivery', 'Invoice', '=1+1', ...others] });
  const customer = await answer('Jonas', { reason: 'Delivery', refunded: true }, 'bad');
  await answer('Jonas', { reason: 'Delivery', refunded: false }, 'good', customer);
  for (let n = 0; n < 3; n++) await answer('Marta', { reason: 'Invoice' }, 'good');
  await answer('Marta', { reason: '=1+1' });
  await answer('Marta');
  await attribute('Refunded', { archived: true });
  await pass(WEEK);
}

test('ci: the overview of last week says why customers wrote, what grew, and who needs coaching', async () => {
  const one = await place.open('/reports', { self: 'Ines', calm: true, before: twoWeeks });
  const { page, line } = one;
  await page.getByRole('combobox', { name: 'Period', exact: true }).selectOption('Last week');
  const reasons = page.getByRole('region', { name: 'Conversations by Reason' });
  await reasons.getByRole('cell', { name: /^Shipping/ }).waitFor();
  await reasons.getByRole('button', { name: 'Change', exact: true }).click();
  await shows(reasons, [
    'Delivery|2|0|+2|–',
    'Not set|1|0|+1|–',
    '=1+1|1|0|+1|–',
    'Invoice|3|4|-1|-25%',
    'Shipping no longer a choice|0|1|-1|-100%',
  ]);
  assert.deepEqual(await saved(page, reasons), [
    'Reason,Count,Previous count,Change,Change (%)',
    'Not set,1,0,1,',
    "'=1+1,1,0,1,",
    'Delivery,2,0,2,',
    'Invoice,3,4,-1,-25',
    'Shipping,0,1,-1,-100',
  ]);
  const { since } = line.sent('reports').at(-1);
  assert.deepEqual(
    line
      .sent('reports')
      .filter((body) => body.since === since)
      .map((body) => body.by ?? body.interval ?? 'main')
      .toSorted(),
    ['agent', 'attribute', 'channel', 'hour', 'inbox', 'main', 'queue'],
  );
  await reasons
    .getByRole('row', { name: /^Not set/ })
    .getByRole('button')
    .click();
  await reasons.getByRole('link', { name: /Customer 11/ }).waitFor();
  await accessible(one, 'the reasons of last week');
  await shot(page, 'week-overview');

  const agents = page.getByRole('region', { name: 'Agents' });
  await agents.getByRole('button', { name: 'Satisfaction' }).click();
  await agents.locator('tbody tr').first().getByRole('link', { name: '50%' }).click();
  const ratings = page.getByRole('region', { name: 'Satisfaction' });
  await ratings.getByRole('row', { name: 'Jonas Berger 50% 100% -50 1 1 2' }).waitFor();
  await ratings.getByRole('link', { name: /Customer 6/ }).waitFor();
  assert.equal(await ratings.getByRole('listitem').count(), 1);
  await shot(page, 'week-coaching');
  await one.leave();
});

test('reports group and filter by attributes, and say which ones they cannot use', async () => {
  const path = '/reports?figure=volume&period=last_week&by=attribute&attribute=order';
  const one = await place.open(path, { self: 'Ines', calm: true, before: twoWeeks });
  const { page } = one;
  const table = page.getByRole('region', { name: 'Conversations' });
  const field = (name) => page.getByRole('combobox', { name, exact: true });
  await page.getByText('Reports can use only choice and checkbox attributes of conversations.').waitFor();

  await field('Group by').selectOption('Refunded (archived)');
  await shows(table, ['Total|7|5|+2|+40%', 'Not set|5|5|0|0%', 'No|1|0|+1|–', 'Yes|1|0|+1|–']);
  await field('Attribute').selectOption('Reason');
  await field('Reason').selectOption('Delivery');
  await shows(table, ['Total|2|0|+2|–', 'No|1|0|+1|–', 'Yes|1|0|+1|–']);
  assert.equal(await field('Reason').getByRole('option').count(), 1 + 200 + 1);
  await field('Reason').selectOption('Not set');
  await shows(table, ['Not set|1|0|+1|–']);

  await field('Attribute').selectOption('No filter');
  await field('Group by').selectOption('Reason');
  await table.getByRole('cell', { name: /^Shipping/ }).waitFor();
  await accessibleInBothSchemes(one, 'a report by an attribute');
  await shot(page, 'week-reasons');
  const size = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 1500 });
  await narrow(one, 'a report by an attribute');
  await shot(page, 'week-reasons-phone');
  await page.setViewportSize(size);
  await table.getByRole('link', { name: 'Shipping' }).click();
  await field('Reason').waitFor();
  assert.equal(await field('Reason').inputValue(), 'reason:Shipping');

  // Occupancy cannot be filtered by an attribute, and must not make the overview fail.
  // The link is clicked before the page has drawn the filter.
  await field('Reason').evaluate((select) => {
    select.value = 'reason:Invoice';
    select.dispatchEvent(new Event('change', { bubbles: true }));
    document.querySelector('.rep-list a[href*=overview]').click();
  });
  await page.getByRole('link', { name: /^Conversations 3 -25% previous: 4/ }).waitFor();
  await page
    .getByRole('region', { name: 'Agents' })
    .getByRole('row', { name: /^Marta Kowalczyk 3/ })
    .waitFor();

  await page.getByRole('link', { name: /^Outcome/ }).click();
  await page.getByRole('link', { name: 'Repeat contacts' }).click();
  await page.locator('.rep-figure .total', { hasText: '14.3%' }).waitFor();
  await page.getByText('The last seven days are not final').waitFor();

  const year = new Date(one.centre.now()).getUTCFullYear();
  await page.goto(`${one.url}/reports?period=days&first=${year - 9}-01-01&last=${year}-12-31`);
  await page.getByRole('link', { name: /^Conversations 12 / }).click();
  await table.getByRole('columnheader', { name: 'Month' }).waitFor();
  await one.leave();
});

test('the server sorts and pages the agents of the overview, and the file has all of them', async () => {
  const names = Array.from({ length: 16 }, (_, n) => `Temp${n + 10}`);
  const one = await place.open('/reports?sort_agent=name', {
    self: 'Ines',
    calm: true,
    async before({ centre, ids }) {
      for (const name of names) {
        await centre.hire(name, { queues: [{ queue: ids.support, rank: 1 }] });
        await centre.agents[name].connect();
        await centre.agents[name].call('presence', { state: 'accepting' });
      }
      await centre.pass(10_000);
    },
  });
  const { page, line } = one;
  const agents = page.getByRole('region', { name: 'Agents' });
  const next = agents.getByRole('button', { name: 'Next page' });
  const shown = () => agents.locator('tbody td:first-child').allTextContents();
  await agents.getByText('1 to 15 of 17').waitFor();
  await next.click();
  await until(async () => String(await shown()) === 'Temp24,Temp25', 'the second page');
  assert.ok(await next.evaluate((button) => button === document.activeElement));
  await agents.getByRole('link').first().click();
  await agents.waitFor({ state: 'detached' });
  await page.goBack();
  await agents.getByText('16 to 17 of 17').waitFor();
  await page.getByLabel('Period').selectOption('today');
  await agents.getByText('1 to 15 of 17').waitFor();
  await page.goto(`${one.url}/reports?sort_agent=name&page_agent=99`);
  await page.waitForURL(/page_agent=2/);
  await until(async () => String(await shown()) === 'Temp24,Temp25', 'the last page');
  const lines = await saved(page, agents);
  assert.deepEqual(
    lines.map((cells) => cells.split(',')[0]),
    ['Agent', 'Marta Kowalczyk', ...names],
  );
  await agents.getByRole('button', { name: 'Agent', exact: true }).click();
  await until(async () => (await shown())[0] === 'Temp25', 'the first page of the other order');

  line.amend.set('reports', (ok) => ({ ...ok, reports: ok.reports.map((report) => ({ ...report, partial: true })) }));
  await agents.getByRole('button', { name: 'Export CSV' }).click();
  await page.getByText('so nothing was exported').first().waitFor();
  await one.leave();
});
