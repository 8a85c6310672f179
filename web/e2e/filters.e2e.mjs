// The list of all conversations: its filters stand in the address, so a link shows the same list to somebody else. Columns and
// saved views follow a person to other devices.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const names = (page) => page.locator('.arow b').allTextContents();
const choose = async (page, now, next) => {
  await page.getByRole('button', { name: now, exact: true }).click();
  await page.getByRole('menuitemradio', { name: next, exact: true }).click();
};

test('a supervisor finds what was set aside, by when it started and by an attribute', async () => {
  const ines = await place.open('/all', {
    self: 'Ines',
    before: async ({ centre, anna }) => {
      await centre.put('attribute', 'Shoe size', { key: 'size', type: 'number', subject: 'conversation' });
      const { Marta } = centre.agents;
      await Marta.call('set_attributes', { conv: anna, values: { size: 42.5 } });
      await Marta.call('set_status', { conv: anna, status: 'snoozed', until: 'tomorrow' });
    },
  });
  const { page } = ines;
  await until(async () => (await names(page)).length > 5, 'all conversations');
  await choose(page, 'Any status', 'Snoozed');
  await until(async () => (await names(page)).length === 1, 'the snoozed one');
  await page.getByRole('button', { name: 'More filters' }).click();
  await choose(page, 'Any attribute', 'Shoe size');
  await page.getByLabel('Shoe size is').fill('00340434161094042557');
  await page.getByRole('alert').getByText('This number has too many digits').waitFor();
  await page.getByText('No conversations found').waitFor();
  await accessible(ines, 'a number with too many digits');
  await page.getByLabel('Shoe size is').fill('');
  await until(async () => (await names(page)).length === 1, 'the snoozed one again');
  await page.getByLabel('Shoe size is').fill('41');
  await page.getByText('No conversations found').waitFor();
  await page.getByLabel('Shoe size is').fill('42.5');
  await until(async () => (await names(page)).length === 1, 'the one with this value');
  await choose(page, 'Started at any time', 'Started on chosen days');
  await accessible(ines, 'all filters');
  const found = await names(page);
  await page.reload();
  await until(async () => (await names(page)).join() === found.join(), 'the same list');
  assert.equal(await page.getByLabel('Shoe size is').inputValue(), '42.5');
  await page.getByLabel('Started on or before').pressSequentially('12202020', { delay: 100 });
  assert.equal(await page.getByLabel('Started on or before').inputValue(), '2020-12-20');
  await page.getByText('No conversations found').waitFor();
  await page.getByLabel('Name, e-mail, number or text').fill('phone');
  const note = page.getByText('the last message only');
  await note.waitFor();
  await accessible(ines, 'what the text filter matches');
  await note.getByRole('link', { name: 'Search all text' }).click();
  await page.waitForURL(/search\?q=phone$/);
  await ines.leave();
});

test('columns are chosen and ordered, and belong to the person', async () => {
  const ines = await place.open('/all', { self: 'Ines' });
  const { page } = ines;
  const heads = () => page.locator('.heads button:not(.ib)').allTextContents();
  await until(
    async () => (await heads()).join() === 'Customer,E-mail address,Queue and agent,Start,Duration,Idle time',
    'the default columns',
  );
  await page.getByRole('button', { name: 'Columns', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Columns' });
  await dialog.getByRole('checkbox', { name: 'E-mail address' }).click(); // the box follows with the next frame
  await dialog.getByRole('checkbox', { name: 'E-mail address', checked: false }).waitFor();
  for (const _ of [1, 2, 3, 4]) await dialog.getByRole('button', { name: 'Move up: Idle time' }).click();
  await accessible(ines, 'the choice of columns');
  await dialog.getByRole('button', { name: 'Close' }).click();
  const mine = 'Idle time,Customer,Queue and agent,Start,Duration';
  await until(async () => (await heads()).join() === mine, 'the chosen columns');
  await page.getByRole('button', { name: 'Sort by Idle time' }).click();
  await until(async () => (await heads())[0] === 'Idle time ↑', 'the least idle first');
  await page.evaluate(() =>
    localStorage.removeItem(Object.keys(localStorage).find((name) => name.startsWith('parley.prefs'))),
  );
  await page.goto(`${ines.url}/all`);
  await until(async () => (await heads()).join() === mine, 'the same columns after a reload');
  await ines.leave();
});

test('ci: a supervisor saves and shares a view, in which an agent sees their own conversations only', async () => {
  const ines = await place.open('/all?status=open', { self: 'Ines' });
  const { page } = ines;
  await until(async () => (await names(page)).length === 5, 'the open conversations');
  await page.getByRole('button', { name: 'Save view' }).click();
  await page.getByLabel('Name of the view').fill('In hand');
  await page.getByRole('dialog').getByRole('button', { name: 'Save view' }).click();
  await page.getByRole('heading', { name: 'In hand' }).waitFor();
  const { Jonas } = ines.centre.agents;
  assert.deepEqual((await Jonas.call('views')).views, []);

  await page.getByRole('button', { name: 'Change view' }).click();
  await page.getByLabel('Name of the view').fill('Open now');
  await page.getByLabel('Everybody has this view').check();
  await accessible(ines, 'the dialog of a view');
  await page.getByRole('dialog').getByRole('button', { name: 'Save view' }).click();
  await page.getByRole('link', { name: 'Open now' }).waitFor();
  await page.getByRole('link', { name: 'In hand' }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'All conversations' }).click();
  await until(async () => (await names(page)).length > 5, 'all conversations');
  await page.getByRole('link', { name: 'Open now' }).click();
  await until(async () => (await names(page)).length === 5, 'the view');

  const { views } = await Jonas.call('views');
  assert.deepEqual(
    views.map(({ name, shared, editing }) => [name, shared, editing]),
    [['Open now', true, false]],
  );
  await page.getByRole('button', { name: 'Change view' }).click();
  await page.getByRole('button', { name: 'Delete view' }).click();
  await page
    .getByRole('dialog', { name: 'Delete the view “Open now”?' })
    .getByRole('button', { name: 'Delete view' })
    .click();
  await page.getByRole('link', { name: 'Open now' }).waitFor({ state: 'detached' });
  assert.deepEqual((await Jonas.call('views')).views, []);
  await ines.leave();
});

test('the list has the conversations of one’s queues, or all', async () => {
  const one = await place.open('/all', { self: 'Jonas' });
  const { page, centre, ids } = one;
  const shows = async (what, query) => {
    const want = (await centre.agents.Ines.call('list', query)).rows.map((row) => row.name);
    await page.goto(`${one.url}/all`);
    await page.getByRole('link', { name: new RegExp(`^All ${want.length}$`) }).waitFor();
    await until(async () => (await names(page)).length === want.length, what);
    return want.length;
  };
  const group = await shows('those of his queue', { queue: ids.support });
  const { settings } = await centre.config;
  await centre.agents.Lindiwe.call('put_settings', { ...settings, open_conversations: true });
  const all = await shows('all conversations', {});
  assert.ok(group > 0 && group < all, `${group} and ${all} conversations`);
  await one.leave();
});

test('ci: a label is added to all selected conversations', async () => {
  const ines = await place.open('/all?status=open', {
    self: 'Ines',
    before: ({ centre }) => centre.put('label', 'Late', {}),
  });
  const { page } = ines;
  await page.getByRole('button', { name: 'Select all 5' }).click();
  await page.getByText('5 selected').waitFor();
  await page.getByRole('button', { name: 'Labels', exact: true }).click();
  await page.getByRole('option', { name: 'Late' }).click();
  await page.getByText('5 labelled').waitFor();
  await until(async () => (await page.locator('.arow .lb', { hasText: 'Late' }).count()) === 5, 'the labels');
  await ines.leave();
});
