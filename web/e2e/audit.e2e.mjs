// An administrator reads who changed what, and takes it along as a file.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: the audit log lists changes with what was before, and the file has no formulas', async () => {
  const one = await place.open('/settings/centre', { self: 'Lindiwe' });
  const { page, centre } = one;
  const admin = centre.agents.Lindiwe;
  const {
    pools: [pool],
    queues: [queue],
  } = await admin.call('config');
  await admin.call('put_pool', { ...pool, name: '=1+1' });
  await admin.call('put_queue', { ...queue, offer_ms: 45_000 });
  await admin.call('delete_article', await admin.call('put_article', { title: 'Returns', text: 'Send it back.' }));

  await page.getByRole('link', { name: 'Audit log' }).click();
  const row = (text) => page.locator('.audit > li').filter({ hasText: text }).first();
  await row(/Lindiwe.*=1\+1/s).waitFor();
  await row(/45 s/).getByRole('link', { name: queue.name }).waitFor();
  await row(/Lindiwe.*Article Returns deleted/s).waitFor();
  await accessible(one, 'the audit log');
  await shot(page, 'audit');

  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  const text = await readFile(await file.path(), 'utf8');
  assert.match(text, /^\uFEFFTime,Actor,Activity,Name,Setting,Before,After\r\n/);
  assert.match(text, /,Pool,'=1\+1,Pool name,/);
  assert.match(text, /:\d\d:\d\d,Lindiwe[^,]*,Article,Returns,,,deleted\r\n/);

  await page.getByLabel('Activity').selectOption('Exports');
  await row(/Lindiwe.*Saved the file audit .*\.csv/s).waitFor();
  await page.getByLabel('Activity').selectOption('All activity');
  await row(/Saved the file/).waitFor();
  await page.emulateMedia({ colorScheme: 'dark' });
  await accessible(one, 'the audit log in the dark');
  await shot(page, 'audit-dark');
  await page.getByLabel('Activity').selectOption('Agents and permissions');
  await row(/45 s/).waitFor({ state: 'detached' });
  await row(/Agent/).waitFor();
  assert.equal(await row(/45 s/).count(), 0);
  await page.getByLabel('End date').pressSequentially('12202020', { delay: 100 }); // key by key, the year is 0002 at first
  assert.equal(await page.getByLabel('End date').inputValue(), '2020-12-20');
  await page.getByText('No entries found.').waitFor();
  await page.getByLabel('End date').fill('');
  await row(/Agent/).waitFor();
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'the audit log');
  await shot(page, 'audit-phone');
  await one.leave();
});
