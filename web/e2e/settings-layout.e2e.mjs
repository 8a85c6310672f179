// The frame of the settings: what a new queue shows, folded groups, the addresses of fields, and when errors appear.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessibleInBothSchemes } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { unfold } from './lib/folds.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => (place = await desk()));
after(() => place.close());

const open = (path) => place.open(path, { self: 'Lindiwe', calm: true, folded: true });
const summary = (page, group) => page.locator(`#${group} > summary .values`);

test('ci: a new queue is short, and gets hours, overflow and 80/20 in five actions', async () => {
  const one = await open('/settings/queues');
  const { page, centre } = one;
  await page.getByRole('button', { name: 'New queue' }).click();
  await summary(page, 'members').getByText('0 agents').waitFor();
  const fields = await page.locator('.form :is(input, select, textarea):visible').count();
  const words = (await page.locator('.form').innerText()).match(/[\p{L}\p{N}]\S*/gu).length;
  assert.ok(fields <= 8 && words <= 150, `${fields} fields, ${words} words`);
  assert.equal(await page.locator('.fault, .save .t-bad').count(), 0);
  await accessibleInBothSchemes(one, 'a new queue');

  await page.keyboard.type('Returns');
  await page.getByRole('switch', { name: 'Always open' }).uncheck();
  await page.getByRole('button', { name: 'Add step' }).click();
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.locator('.save').waitFor({ state: 'detached' });
  const queue = (await centre.config).queues.find((q) => q.name === 'Returns');
  assert.deepEqual([queue.hours.week.mon, queue.overflow.length, queue.service_level_ms], [['09:00-17:00'], 1, 20_000]);
  assert.equal(await summary(page, 'service-level').textContent(), '80% within 20 seconds');
  await one.leave();
});

test('ci: the address opens a field, its error waits until it is left, and Save opens its group', async () => {
  const one = await open((s) => `/settings/queues/${s.ids.support}#reply_ms`);
  const { page } = one;
  const field = (name) => page.locator(`input[id$="-${name}"]`);
  await page.locator('input[id$="-reply_ms"]:focus').waitFor();
  await field('reply_ms').fill('soon');
  await page.locator('.save').waitFor();
  assert.equal(await page.locator('.fault, .save .t-bad').count(), 0);
  await page.keyboard.press('Tab');
  await page.locator('#replies .fault').waitFor();
  await page.locator('#replies > summary').click();
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.locator('#replies[open] input[id$="-reply_ms"]:focus').waitFor();

  await field('reply_ms').fill('7');
  assert.equal(await field('next_reply_ms').getAttribute('placeholder'), '7');
  await page
    .locator('.frow', { has: field('next_reply_ms') })
    .getByText(/^From “/)
    .waitFor();

  await unfold(page, 'Assignment');
  await field('offer_ms').waitFor();
  await field('pull_only').check();
  await field('offer_ms').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Discard' }).click();
  await one.leave();
});

test('a city is offered as its time zone, and the way back leads to where the settings were opened', async () => {
  const one = await open('/all');
  const { page, centre } = one;
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await settled(page, one.line);
  await page.waitForURL('**/settings/inboxes'); // The first page leads there once the settings are loaded.
  await page.getByRole('link', { name: 'General' }).click();
  await page.getByRole('combobox', { name: 'Time zone' }).fill('London');
  await page.getByRole('button', { name: 'Use Europe/London' }).click();
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.locator('.save').waitFor({ state: 'detached' });
  assert.equal((await centre.config).settings.zone, 'Europe/London');
  await page.getByRole('link', { name: 'Bans' }).click();
  await page.getByRole('heading', { name: 'Bans', level: 1 }).waitFor();
  await page.getByRole('link', { name: 'Back to work' }).click();
  await page.waitForURL('**/all');
  await one.leave();
});
