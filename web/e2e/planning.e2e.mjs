// Planning with the demo's history: a supervisor tries a change of a queue before saving it, and reads the staffing of next week.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

let place;
before(async () => {
  place = await centre({ history: true });
});
after(() => place.close(/status of 500/));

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
  const admin = await administrator(place.demo);
  const { queues, version } = await admin.call('config');
  const support = queues.find((q) => q.name === 'Support').id;
  const ines = await place.supervisor();
  const { page } = ines;
  page.setDefaultTimeout(60_000);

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
  await page.locator('.staffing-week').waitFor();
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

  for (const [name, shown] of [
    ['Export CSV', 1],
    ['Export all queues', queues.length],
  ]) {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
    const text = await readFile(await file.path(), 'utf8');
    assert.match(text, /^\uFEFFQueue,Half hour,Expected chats,Agents online,Agents to schedule,.*,Shrinkage \(%\),/);
    // The page shows one decimal place, and the file two.
    const rows = [...text.matchAll(/\nSupport,[\d-]+ 10:30,([\d.]+),(\d+),.*,50,85,13,0,10\r/g)];
    assert.ok(
      rows.some((row) => Math.abs(row[1] - chats) < 0.06 && Number(row[2]) === agents),
      rows.join(),
    );
    assert.equal(text.trim().split('\n').length, 1 + shown * 7 * 48);
  }
});
