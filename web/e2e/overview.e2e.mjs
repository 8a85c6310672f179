// A supervisor opens the reports of a new demo, which has a history, and exports conversations.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await centre({ history: true });
});
after(() => place.close());

async function saved(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return (await readFile(await file.path(), 'utf8')).split('\r\n').slice(0, -1);
}

test('the overview of the demo has figures, hours, queues and agents, and its lists can be exported', async () => {
  const ines = await place.supervisor();
  const { page } = ines;
  const shot = (name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });
  const queues = page.getByRole('region', { name: 'Queues' });
  const agents = page.getByRole('region', { name: 'Agents' });
  await page.getByRole('link', { name: 'Reports' }).waitFor();
  await until(async () => {
    await page.goto(`${place.demo.base}/reports`);
    await page.getByText('Durations are medians.').waitFor();
    await agents.getByRole('table').waitFor();
    return (await page.getByText('Part of the cluster did not answer').count()) === 0;
  }, 'the index has the whole history');
  await page.getByRole('link', { name: /^Occupancy [\d.]+% \S+ points previous: [\d.]+%$/ }).waitFor();
  assert.equal(await page.locator('.ov-heat tbody tr').count(), 7);
  assert.equal(await agents.locator('tbody tr:has(a)').count(), 8);
  await accessible(ines, 'the overview');
  await page.setViewportSize({ width: 1440, height: 1350 });
  await shot('overview');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('html[data-theme=dark]').waitFor();
  await accessible(ines, 'the overview in the dark');
  await shot('overview-dark');
  await page.emulateMedia({ colorScheme: 'light' });

  const volume = Number((await page.locator('.ov-main .v').first().textContent()).replace(',', ''));
  const [head, ...rows] = await saved(page, queues.getByRole('button', { name: 'Export CSV' }));
  assert.match(head, /^\uFEFFQueue,Conversations,Service level,SLA attainment,Wait time \(s\),/);
  // A conversation that was transferred or has overflowed counts in each of its queues.
  const inQueues = rows.reduce((n, row) => n + Number(row.split(',')[1]), 0);
  assert.ok(inQueues > volume && inQueues < 1.1 * volume, `${inQueues} in the queues, and ${volume} in all`);
  const ratings = page.getByRole('region', { name: 'Ratings by channel' });
  const channels = await saved(page, ratings.getByRole('button', { name: 'Export CSV' }));
  assert.equal(channels[0], '\uFEFFChannel,Asked,Answered,Response rate,All ratings,Satisfaction');
  assert.match(channels[1], /^Website,\d+,\d+,0\.\d+,\d+,0\.\d+$/);
  const conversations = await saved(page, page.getByRole('button', { name: 'Export conversations' }));
  assert.match(conversations[0], /,Wait time \(s\),.*,First reply \(s\),Handle time \(s\),Topic,Reason,/);
  assert.equal(conversations.length, 1 + volume);
  await agents
    .getByRole('row', { name: /^Marta/ })
    .getByRole('link')
    .last()
    .click();
  await page.getByRole('columnheader', { name: 'With chats (h)' }).waitFor();
  await shot('occupancy');
  // The second choice is made before the page has drawn the first.
  await page.locator('.rep-choice select').evaluateAll(([period]) => {
    document.querySelector('.rep-list a[href*=bot_resolved]').click();
    period.value = 'week';
    period.dispatchEvent(new Event('change', { bubbles: true }));
  });
  await page.getByRole('link', { name: /^Rule runs/ }).click();
  await page.getByRole('heading', { name: 'Rule runs' }).waitFor();
  await page.getByLabel('Group by').selectOption({ label: 'Rule' });
  await page.getByRole('link', { name: 'Overview' }).click();
  await agents.getByRole('table').waitFor();
  await ratings.getByRole('table').waitFor();
  const size = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(ines, 'the overview');
  await shot('overview-phone');
  await page.setViewportSize(size);

  const anna = await place.visitor({ url: `${place.demo.demo_url}form` });
  await anna.open();
  await anna.begin({ name: '=1+1', email: 'anna@example.org', text: '@SUM(A1)' });
  await page.goto(`${place.demo.base}/all?period=week`);
  await page.getByRole('link', { name: /=1\+1/ }).waitFor();
  const exportList = page.getByRole('button', { name: 'Export list' });
  const lines = await saved(page, exportList);
  assert.equal(lines.length, 1 + volume + 1);
  assert.match(
    lines[1],
    /^\d+,'=1\+1,anna@example.org,Chat,Waiting,Support,.*,'@SUM\(A1\),Website,Normal,0,Nordlicht orders,{5}Delivery,*$/,
  );
  await shot('export');

  await page.goto(`${place.demo.base}/search?q=voucher`);
  assert.match((await saved(page, exportList))[1], /voucher/);
  await page.goto(`${place.demo.base}/reports?figure=abandoned&open=total`);
  const abandoned = Number(await page.locator('.whole .rep-n').textContent());
  assert.equal((await saved(page, exportList)).length, 1 + abandoned);
});
