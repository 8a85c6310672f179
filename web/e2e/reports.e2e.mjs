// A supervisor reads the reports: a figure over time and by group, its definition, and the file for a spreadsheet.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** Opens a page of the reports and one of its metrics, and waits until they are drawn. */
async function choose(page, ...names) {
  for (const [i, name] of names.entries()) {
    const link = page
      .locator(i === 0 ? '.rep-list' : '.rep-totals')
      .getByRole('link', { name: new RegExp(`^${name}`) });
    await link.click();
    await link.and(page.locator('[aria-current]')).waitFor();
  }
}

test('everyday: figures with their definition, by time and by queue, and as a file', async () => {
  const one = await place.open('/reports', { self: 'Ines' });
  const { page } = one;
  await page.getByRole('link', { name: /^Conversations 9/ }).click();
  const table = page.getByRole('region', { name: 'Conversations' }).getByRole('table');
  await table.getByRole('row', { name: /in progress/ }).waitFor();
  await page.getByText('Chats and tickets that started in the period.').waitFor();
  await accessible(one, 'a report');

  // The conversations began within some hours, so soon after midnight they are those of two days.
  const tomasz = table.getByRole('link', { name: /^#\d+ Tomasz/ });
  for (const number of await table.getByRole('button', { name: /^\d/ }).all()) {
    if ((await tomasz.count()) > 0) break;
    await number.click();
    await table
      .getByRole('link', { name: /^#\d+ / })
      .first()
      .waitFor();
  }
  await tomasz.waitFor();
  await accessible(one, 'the conversations behind a figure');

  await page.getByLabel('Group by').selectOption('Queue');
  await table.getByRole('cell', { name: 'Sales' }).waitFor();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  assert.match(file.suggestedFilename(), /^volume .*\.csv$/);
  assert.match(
    await readFile(await file.path(), 'utf8'),
    /^\uFEFFQueue,Count,Previous count,.*\r\n(.*\r\n)*Sales,(\d+),0,\2,\r\n/,
  );

  await choose(page, 'Waiting');
  await page.getByRole('combobox', { name: 'Threshold' }).selectOption('20');
  await page.getByLabel('Abandoned chats').selectOption('10');
  await page.getByLabel('Time counted').selectOption('Business hours only');
  await until(
    () =>
      one.line
        .sent('reports')
        .some((body) => body.within_ms === 20_000 && body.short_ms === 10_000 && body.business_hours),
    'a report with these options',
  );
  await page.getByRole('columnheader', { name: 'Share', exact: true }).waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/limit.png` });

  await choose(page, 'Outcome', 'Messages per conversation');
  await page.getByLabel('Group by').selectOption('Day');
  const lengths = page.getByRole('region', { name: 'Messages per conversation' });
  await lengths
    .getByRole('row', { name: /^Total 2 2 2 2 1$/ })
    .getByRole('button')
    .click();
  await lengths
    .getByRole('listitem')
    .filter({ hasText: /Lucía.*Messages: 2/ })
    .waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/messages.png` });
  const [days] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  const text = await readFile(await days.path(), 'utf8');
  assert.match(text, /^\uFEFFDay,Median,Average,90th percentile,Longest,Count,in progress\r\n(.*,0\r\n){6}.*,1\r\n$/);
  assert.match(text, / 00:00,2,2,2,2,1,/);

  await choose(page, 'Waiting', 'Wait time');
  await page.getByRole('columnheader', { name: 'Median', exact: true }).waitFor();
  await page.getByRole('combobox', { name: 'Period', exact: true }).selectOption('Last 12 months');
  await page.getByLabel('Group by').selectOption('15 minutes');
  await page.getByText(/This report would have \d\d,\d{3} rows/).waitFor();
  await one.leave();
});

test('reports group and filter by inbox, sort by a heading, and draw the goal', async () => {
  const one = await place.open('/reports?figure=volume&by=inbox', { self: 'Ines' });
  const { page } = one;
  const counts = async () => (await page.locator('.rep-table tr:not(.whole) .rep-n').allTextContents()).map(Number);
  await page.getByRole('button', { name: 'Count', exact: true }).click();
  await page.locator('th[aria-sort=descending]', { hasText: 'Count' }).waitFor();
  const [most, least] = await counts();
  assert.ok(most > least);
  await page.getByRole('button', { name: 'Count', exact: true }).click();
  await page.reload();
  await page.locator('th[aria-sort=ascending]', { hasText: 'Count' }).waitFor();
  assert.deepEqual(await counts(), [least, most]);
  await page.getByRole('combobox', { name: /^Inbox/ }).selectOption('Nordlicht advice');
  await until(async () => (await counts()).length === 1, 'one inbox');
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /CSV/ }).click()]);
  assert.match(await readFile(await file.path(), 'utf8'), /^\uFEFFInbox,Count,.*\r\nNordlicht advice,\d+,.*\r\n$/);
  await page.goto(`${one.url}/reports?figure=service_level`);
  await page.locator('.rep-legend', { hasText: 'Goal: 80%' }).waitFor();
  await choose(page, 'Overview');
  await page
    .getByRole('link', { name: /^SLA attainment/ })
    .and(page.locator('.kpi'))
    .waitFor();
  await one.leave();
});

test('the conversations behind a figure come in pages, and Back returns to them', async () => {
  const one = await place.open('/reports?by=queue', {
    self: 'Ines',
    before: async ({ begins, ids }) => {
      for (let n = 0; n < 50; n++) await begins(`more${n}`, ids.shop, 'Hello', { name: `Customer ${n}` });
    },
  });
  const { page } = one;
  const table = page.getByRole('region', { name: 'Conversations' }).getByRole('table');
  await table
    .getByRole('row', { name: /^Total/ })
    .getByRole('button', { name: '59' })
    .click();
  await table.getByText('50 of 59').waitFor();
  await table.getByRole('button', { name: 'Show more' }).click();
  const oldest = table.getByRole('link', { name: /Lucía/ });
  await oldest.click();
  await page.waitForURL('**/c/*');
  await page.goBack();
  await oldest.and(page.locator(':focus')).waitFor();
  const names = await table.getByRole('link').allTextContents();
  assert.deepEqual(
    [names.length, new Set(names).size, await table.getByRole('button', { name: 'Show more' }).count()],
    [59, 59, 0],
  );
  await choose(page, 'Automation', 'Solved by articles');
  await page.getByText('A solved question begins no conversation').waitFor();
  assert.doesNotMatch(page.url(), /open=|pages=/);
  await page.getByRole('link', { name: 'See which articles solved questions' }).click();
  await page.getByRole('heading', { name: 'Articles', level: 1 }).waitFor();
  await one.leave();
});

test('the service level opens the chats that met it, and those that missed it', async () => {
  const one = await place.open('/reports?figure=service_level&by=queue&within=20', {
    self: 'Ines',
    before: ({ customers, tomasz }) => customers.tomasz.call('end', { conv: tomasz }),
  });
  const { page } = one;
  const table = page.getByRole('region', { name: 'Service level' }).getByRole('table');
  const [met, missed] = ['5', '2'].map((name) =>
    table.getByRole('row', { name: /^Total/ }).getByRole('button', { name }),
  );
  await missed.click();
  await table.getByRole('heading', { name: 'Late or abandoned' }).waitFor();
  await table.getByRole('listitem').first().waitFor();
  const [first, second, ...others] = await table.getByRole('listitem').allTextContents();
  assert.match(first, /Tomasz.* abandoned after \d:\d\d, /);
  assert.match(second, /Anna-Lena.* answered after \d:\d\d, /);
  assert.deepEqual(others, []);
  await accessible(one, 'the chats that missed the service level');
  await met.click();
  await table.getByRole('heading', { name: 'Within threshold' }).waitFor();
  await until(async () => (await table.getByRole('listitem').count()) === 5, 'the five chats within the limit');
  await one.leave();
});

test('the overview shows the cards that it has, tries again, and compares equal times after a reconnect', async () => {
  const one = await place.open('/reports?period=today', {
    self: 'Ines',
    before: (_, line) =>
      line.refuse.set('reports', ({ by }) => by === 'agent' && { code: 'internal', message: 'Something went wrong' }),
  });
  const { page, line } = one;
  const agents = page.getByRole('region', { name: 'Agents' });
  await page.getByRole('link', { name: /^Conversations \d/ }).waitFor();
  await agents.getByRole('alert').waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/overview-failed.png` });
  line.refuse.clear();
  await page.getByRole('button', { name: 'Try again' }).click();
  await agents.getByRole('row', { name: /^Marta/ }).waitFor();

  const yesterday = () => line.sent('reports').findLast((body) => body.previous).previous;
  const compared = yesterday();
  line.cut();
  await until(() => yesterday().since === compared.since && yesterday().until > compared.until, 'a longer yesterday');
  await one.leave();
});

test('what agents did, as bars over the day, with times and as a file', async () => {
  const one = await place.open('/reports?figure=states&period=today', { self: 'Ines' });
  const { page } = one;
  const marta = page.getByRole('region', { name: 'Agent status' }).getByRole('row', { name: /^Marta Kowalczyk/ });
  await marta.waitFor();
  assert.ok((await marta.locator('rect.accepting').count()) > 0);
  await accessible(one, 'agent states');
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/states.png` });
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  assert.match(
    await readFile(await file.path(), 'utf8'),
    /^\uFEFFAgent,From,Until,State,Reason,Duration \(s\)\r\n(.*\r\n)*Marta Kowalczyk,/,
  );
  await page.getByRole('combobox', { name: 'Period', exact: true }).selectOption('Last 12 months');
  await page.getByText('Agent status is shown for at most 31 days.').waitFor();
  await page.getByRole('combobox', { name: 'Period', exact: true }).selectOption('Last 7 days');
  await marta.first().waitFor();
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'agent states');
  assert.ok(
    await page.locator('.rep-table').evaluate((at) => at.scrollWidth <= at.clientWidth),
    'the durations are in sight',
  );
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/states-phone.png` });
  await one.leave();
});
