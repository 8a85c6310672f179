// Planning with the demo's history: a supervisor tries a change of a queue before saving it, reads the staffing, and looks
// for the worst half hour.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { chooseWorstDay } from './lib/intraday.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';

let place, admin, ines;
before(async () => {
  place = await centre({ history: true });
  admin = await administrator(place.demo);
  ines = await place.supervisor();
  ines.page.setDefaultTimeout(60_000);
});
// On a busy machine, a forecast is refused with 503 after waiting for the one before it, and is asked for again.
after(() => place.close(/status of 50[03]/));

/** Checks a page in light, dark and at the width of a phone. */
async function look(one, name, part) {
  for (const [colorScheme, width] of [
    ['dark', 360],
    ['light', 1440],
  ]) {
    await one.page.emulateMedia({ colorScheme });
    await one.page.setViewportSize({ width, height: 900 });
    await part.scrollIntoViewIfNeeded();
    await accessible(one, name);
    await narrow(one, name);
    if (process.env.SHOTS) await one.page.screenshot({ path: `${process.env.SHOTS}/${name}-${colorScheme}.png` });
  }
}

test('what if a queue had another limit, and how many agents it needs next week', async () => {
  const { queues, version } = await admin.call('config');
  const support = queues.find((q) => q.name === 'Support').id;
  const { page } = ines;

  await page.goto(`${place.demo.base}/settings/queues/${support}`);
  await page.getByLabel('Agent capacity in this queue').fill('1');
  await page.getByRole('button', { name: 'What if…' }).click();
  const card = page.getByRole('region', { name: 'What if' });
  await card.getByRole('button', { name: 'Replay' }).click();
  await card.getByText('Without changes, the replay is close to what happened.').waitFor();
  assert.equal(await card.getByLabel('Customers of').inputValue(), support);
  const levels = await card
    .getByRole('row', { name: /^Service level/ })
    .getByRole('cell')
    .allTextContents();
  const [actual, unchanged, changed] = levels.map((text) => parseInt(text));
  assert.ok(Math.abs(actual - unchanged) <= 2 && changed < unchanged - 5, levels.join());
  await card.getByRole('row', { name: /^Service level.*Worse$/ }).waitFor();
  const replayed = card.getByLabel('Customers of').getByRole('option');
  assert.ok((await replayed.count()) > 2);
  await card.getByLabel('Only this queue and its overflow').check();
  await card.getByRole('button', { name: 'Replay' }).click();
  await card.getByText('queues that are not replayed').waitFor();
  assert.deepEqual(await replayed.allTextContents(), ['All queues', 'Support']);
  await look(ines, 'what-if', card);
  await page.getByRole('button', { name: 'Discard' }).click();
  await card.waitFor({ state: 'detached' });
  assert.equal((await admin.call('config')).version, version);

  await page.getByRole('link', { name: 'Back to work' }).click();
  await page.getByRole('link', { name: 'Reports' }).click();
  await page.route(
    '**/api/v1/staffing',
    (route) => route.fulfill({ status: 500, json: { code: 'internal', title: 'Not done' } }),
    { times: 1 },
  );
  await page.getByRole('link', { name: 'Staffing' }).click();
  await look(ines, 'staffing-failed', page.getByRole('button', { name: 'Try again' }));
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.staffing-queues').waitFor();
  await page.getByRole('combobox', { name: /^Queue/ }).selectOption('Support');
  await page.getByLabel('Service level').selectOption('95');
  await page.getByLabel('Answered within').selectOption('20');
  await page.getByLabel('Shrinkage').fill('100');
  await page.getByRole('alert').getByText('Enter a number from 0 to 95.').waitFor();
  await page.getByLabel('Shrinkage').fill('50');
  await page.waitForURL(/shrinkage=50/);
  const means = page.getByText('95% of the expected chats are answered within 20 sec');
  await means.waitFor();
  await look(ines, 'staffing', means);
  await page.getByRole('button', { name: /^Monday/ }).click();
  const morning = page.getByRole('row', { name: /^10:30/ }).getByRole('cell');
  const [, chats, , agents, scheduled] = (await morning.allTextContents()).map(Number);
  assert.ok(chats > 0 && agents > 0, `${chats} chats, ${agents} agents`);
  assert.equal(scheduled, 2 * agents);

  // In the total, the agents are in the rows of the group.
  for (const [name, shown, part, ownAgents] of [
    ['Support', 1, '.staffing-basis', String(agents)],
    ['All queues', queues.length + 1, '.staffing-queues', ''],
  ]) {
    await page.getByRole('combobox', { name: /^Queue/ }).selectOption(name);
    await page.locator(part).waitFor();
    const save = page.getByRole('button', { name: 'Export CSV' });
    const [file] = await Promise.all([page.waitForEvent('download'), save.click()]);
    const text = await readFile(await file.path(), 'utf8');
    assert.match(text, /^\uFEFFQueue,Half hour,Expected chats,Agents online,Agents to schedule,.*,Shrinkage \(%\),/);
    // The page shows one decimal place, and the file two.
    const rows = [...text.matchAll(/\nSupport,[\d-]+ 10:30,([\d.]+),(\d*),.*,50,85,13,0,10\r/g)];
    assert.ok(
      rows.some((row) => Math.abs(row[1] - chats) < 0.06 && row[2] === ownAgents),
      rows.join(),
    );
    assert.equal(/\n\w+ \+ \w+ \+ \w+,[\d-]+ 10:30,,\d+,[\d.]+,{7}50,85,13,0,10\r/.test(text), shown > 1);
    assert.equal(text.trim().split('\n').length, 1 + shown * 7 * 48);
  }
});

test('how many agents all queues need on Thursday of this week', async () => {
  const { queues } = await admin.call('config');
  const { page } = ines;
  await page.goto(`${place.demo.base}/reports/staffing?shrinkage=0&occupancy=100&slowdown=0`);
  await page.getByRole('button', { name: 'This week' }).click();
  await page.getByRole('heading', { name: 'Agents needed this week' }).waitFor();

  // The demo's agents serve all queues.
  const { together, zone } = await admin.call('staffing', { queue: queues[0].id, week: 'this', together: true });
  assert.ok(together.intervals[0].from <= Date.now());
  const needed = together.intervals
    .filter((i) => new Date(i.from).toLocaleDateString('en', { timeZone: zone, weekday: 'long' }) === 'Thursday')
    .map((i) => i.agents);
  // The team is online for about 265 hours a week, and exceeds its goal.
  const hours = together.intervals.reduce((sum, i) => sum + i.agents / 2, 0);
  assert.ok(hours > 168 && hours < 300, `${hours} hours`);
  await page.getByText(`Of these online: ${Math.round(hours)}`).waitFor();
  assert.equal(await page.locator('.staffing-group').getByRole('link').count(), queues.length);
  const total = page.getByRole('row', { name: /^All queues/ });
  assert.equal(Number(await total.getByRole('cell').nth(3).textContent()), Math.max(...needed));
  await look(ines, 'staffing-total', total);
  // Neither a queue of the total nor the way back is planned again.
  await page.route('**/api/v1/staffing', (route) => route.abort());
  await page.getByRole('link', { name: 'Support', exact: true }).click();
  await page.getByRole('heading', { name: 'Basis of the forecast' }).waitFor();
  await page.getByRole('heading', { name: 'Agents needed this week' }).waitFor();
  await page.goBack();
  await total.waitFor();
  await page.getByText('The agents are for chats only.').waitFor();
  // Nor is the total after a visit to another page, or for another shrinkage.
  await page.getByRole('link', { name: 'Reports' }).first().click();
  await page.getByRole('heading', { name: 'Reports' }).waitFor();
  await page.goBack();
  await page.getByLabel('Shrinkage').fill('50');
  const thursday = total.getByRole('cell').nth(3);
  await until(async () => Number(await thursday.textContent()) === 2 * Math.max(...needed), 'twice the agents');
  await page.unroute('**/api/v1/staffing');

  // A change of the settings makes the forecasts stale.
  await page.getByRole('link', { name: 'Reports' }).first().click();
  await page.getByRole('heading', { name: 'Reports' }).waitFor();
  await admin.changeQueue('Sales', { wrap_up_ms: 30_000 });
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route('**/api/v1/staffing', async (route) => {
    await released;
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), backtest: undefined } });
  });
  await page.goBack();
  await look(ines, 'staffing-progress', page.getByRole('progressbar', { name: `Queues done: 0 of ${queues.length}` }));
  release();
  const warnings = page.getByRole('group', { name: 'Warnings' });
  await warnings.getByText(`too short to test the forecast. Queues: ${queues.length} of ${queues.length}`).click();
  const ofSupport = warnings.getByRole('listitem').filter({ hasText: /^SupportThis forecast is rough/ });
  await look(ines, 'staffing-warnings', ofSupport);
  await page.unroute('**/api/v1/staffing');
});

test('why the worst half hour was bad', async () => {
  const { page } = ines;
  await page.goto(`${place.demo.base}/reports`);
  await page.getByRole('link', { name: 'Intraday' }).click();
  await chooseWorstDay(page);

  const { intervals, zone } = await admin.call('intraday', { date: new URL(page.url()).searchParams.get('day') });
  const heading = page.getByRole('heading', { name: /^Worst half hour/ });
  const [time] = (await heading.textContent()).match(/\d\d:\d\d/);
  const worst = intervals.find((i) => new Date(i.from).toLocaleTimeString('de', { timeZone: zone }).startsWith(time));
  const { rows } = await admin.call('report', {
    metric: 'service_level',
    since: worst.from,
    until: worst.from + 1_800_000,
  });
  const figures = page.locator('.staffing-totals');
  await figures.getByText(`Late or abandoned: ${rows[0].of - rows[0].count} of ${rows[0].of}`).waitFor();
  const carried = intervals.findLast((i) => i.earlier);
  await page.getByRole('combobox', { name: 'Half hour' }).selectOption(String(carried.from));
  await look(ines, 'intraday-earlier', page.getByText(`stopped waiting in this half hour: ${carried.earlier}.`));
  await page.getByRole('combobox', { name: 'Half hour' }).selectOption(String(worst.from));
  assert.ok(intervals.some((i) => i.agents > 0 && i.expected.mean > 0));
  await page.getByText('Show as a table').click();
  const cells = page.getByRole('row', { name: new RegExp(`^${time}`) }).getByRole('cell');
  assert.equal(Number(await cells.nth(2).textContent()), worst.arrivals);
  await look(ines, 'intraday', page.locator('.intraday-chart'));

  await page.getByText('The worst half hour has the most late or abandoned chats.').waitFor();
  const period = { since: worst.from, until: worst.from + 1_800_000 };
  const byQueue = await admin.call('report', { metric: 'service_level', by: 'queue', ...period });
  const [queue] = byQueue.rows
    .filter((row) => 100 * row.count < row.goal * row.of)
    .sort((a, b) => b.of - b.count - (a.of - a.count));
  const below = page.getByRole('group', { name: 'Queues below their goal in this half hour' });
  await below.getByRole('link', { name: queue.name, exact: true }).click();
  await below.waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: new RegExp(`half hour: ${time}`, 'i') }).waitFor();
  await figures.getByText(`Late or abandoned: ${queue.of - queue.count} of ${queue.of}`).waitFor();
  await page.goBack();
  await look(ines, 'intraday-queues', below.getByRole('link').first());

  await page.getByRole('link', { name: 'Overview of this day' }).click();
  const dayEnd = intervals.at(-1).from + 1_800_000;
  const ofDay = await admin.call('report', { metric: 'volume', since: intervals[0].from, until: dayEnd });
  await page.getByRole('link', { name: new RegExp(`^Conversations ${ofDay.rows[0].count} `) }).waitFor();
  await page.goBack();

  await page.getByRole('combobox', { name: 'Half hour' }).selectOption({ index: 0 });
  await page.getByRole('combobox', { name: 'Half hour' }).selectOption(`${time} · Worst half hour`);
  await heading.waitFor();
  await page.getByRole('combobox', { name: 'Half hour' }).selectOption({ index: 0 });
  await chooseWorstDay(page);

  await admin.changeQueue('Support', { limit: 1 });
  const change = page.getByRole('listitem').filter({ hasText: /Support · Agent capacity in this queue: from .* to 1/ });
  await until(async () => (await admin.call('intraday')).changes.some((c) => c.changes?.[0].to === 1), 'the change');
  await page.getByRole('button', { name: /^Today/ }).click();
  await look(ines, 'intraday-changes', change);
  await page.getByRole('combobox', { name: /^Queue/ }).selectOption('Sales');
  await change.waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: 'Changes of settings' }).waitFor();
  assert.equal(await change.count(), 0);
  await page.getByLabel('Day', { exact: true }).fill('2001-01-01');
  await page.getByText('This day has no chats.').waitFor();

  // Incomplete figures of the weeks must not look like days without chats.
  await page.routeWebSocket(/\/ws\b/, (socket) => {
    const asPartial = (text) => text.replace('"definition":', '"partial":true,"definition":');
    socket.connectToServer().onMessage((text) => socket.send(asPartial(text)));
  });
  await page.reload();
  await look(ines, 'intraday-partial', page.getByText('Part of the cluster did not answer.'));
  assert.equal(await page.locator('.intraday-weeks').count(), 0);
});
