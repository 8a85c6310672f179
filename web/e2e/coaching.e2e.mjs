// A supervisor goes through the badly rated conversations, from the list of all and from a report, and saves a list with
// the durations of the reports and the centre's own fields, which canned responses set.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const names = (page) => page.locator('.arow b').allTextContents();
const lists = (page, want) => until(async () => (await names(page)).join() === want, want);
const opened = (page, name) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const step = (page, name) => page.getByRole('button', { name, exact: true });
const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });
const choose = async (page, now, next) => {
  await page.getByRole('button', { name: now, exact: true }).click();
  await page.getByRole('menuitemradio', { name: next, exact: true }).click();
};

const CHOICES = ['Late', '=1+1', ...Array.from({ length: 198 }, (_, n) => `Reason ${n}`)];
const putReason = (centre, more) =>
  centre.put('attribute', 'Reason', {
    key: 'reason',
    type: 'choice',
    subject: 'conversation',
    choices: CHOICES,
    ...more,
  });

/** Jonas has had four chats, which their customers have rated. */
async function ratings({ centre, ids }) {
  await putReason(centre);
  const { Jonas } = centre.agents;
  for (const [name, score, comment, reason] of [
    ['Ada', 'bad', 'He did not read my question, and then he sent me the same link three times.', 'Late'],
    ['Bo', 'good', 'Thanks', 'Late'],
    ['Cy', 'bad', '', '=1+1'],
    ['Di', 'bad', 'Rude'],
  ]) {
    const customer = await centre.customer(ids.shop);
    const { conv } = await customer.call('start', { text: 'Hello', name, email: `${name}@example.org` });
    await Jonas.call('pick', { conv });
    await Jonas.call('send', { conv, text: 'See the link.' });
    if (reason) await Jonas.call('set_attributes', { conv, values: { reason } });
    await Jonas.call('resolve', { conv });
    await customer.call('rate', { conv, score, comment });
    await centre.pass(1_000);
  }
}

const supervisor = (path) =>
  place.open(path, {
    self: 'Ines',
    calm: true,
    before: async (scene) => {
      await scene.centre.agents.Marta.call('presence', { state: 'not_accepting' });
      await ratings(scene);
    },
  });

test('ci: a supervisor goes through the bad ratings, also on a phone', async () => {
  const ines = await supervisor('/all');
  const { page } = ines;
  await choose(page, 'Any rating', 'Rated bad');
  await lists(page, 'Di,Cy,Ada');
  assert.deepEqual(await page.locator('.heads button:not(.ib)').allTextContents(), [
    'Customer',
    'Rating',
    'Comment',
    'Queue and agent',
    'Start',
  ]);
  await accessible(ines, 'ratings and comments');
  await shot(page, 'ratings');
  await page.getByRole('button', { name: 'With a comment' }).click();
  await lists(page, 'Di,Ada');
  await page.locator('.arow', { hasText: 'Rude' }).click();
  await opened(page, 'Di');
  await page.getByText('1 of 2', { exact: true }).waitFor();
  assert.equal(await step(page, 'Previous').isDisabled(), true);
  await accessible(ines, 'a conversation beside its list');
  await shot(page, 'beside');
  await page.setViewportSize({ width: 360, height: 740 });
  await step(page, 'Next').click();
  await opened(page, 'Ada');
  await shot(page, 'beside-phone');
  assert.equal(await step(page, 'Next').isDisabled(), true);
  await step(page, 'Previous').click();
  await opened(page, 'Di');
  await page.getByRole('button', { name: 'Back to the list' }).click();
  await page.waitForURL(/\/all\?score=bad&comment=yes$/);
  await lists(page, 'Di,Ada');
  await shot(page, 'ratings-phone');
  await ines.leave();
});

test('the list behind a figure stays beside its conversations, also after a reload', async () => {
  const ines = await supervisor('/reports?figure=satisfaction&by=agent');
  const { page } = ines;
  await page
    .getByRole('row', { name: /Jonas Berger/ })
    .getByRole('button', { name: '3', exact: true })
    .click();
  await page.locator('.rep-behind li', { hasText: 'Rude' }).waitFor();
  await shot(page, 'report');
  await page.locator('.rep-behind li', { hasText: 'Rude' }).getByRole('link').click();
  await opened(page, 'Di');
  await lists(page, 'Di,Cy,Ada');
  await page.getByRole('heading', { level: 2, name: /Jonas Berger/ }).waitFor();
  await step(page, 'Next').click();
  await opened(page, 'Cy');
  await page.reload();
  await page.getByText('2 of 3', { exact: true }).waitFor();
  await accessible(ines, 'a conversation beside the list of a report');
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot(page, 'report-beside-dark');
  await page.keyboard.press('j');
  await opened(page, 'Ada');
  await page.getByRole('link', { name: 'Back to the report' }).click();
  await page.locator('.rep-behind a:focus', { hasText: 'Ada' }).waitFor();
  await ines.leave();
});

test('a list is filtered by a choice, and saved with its durations and attributes', async () => {
  const ines = await supervisor('/all?attribute=reason');
  const { page, centre } = ines;
  await page.getByLabel('Reason is').selectOption({ label: 'Not set' });
  await lists(page, 'Di');
  await page.getByLabel('Reason is').selectOption('=1+1');
  await lists(page, 'Cy');
  await putReason(centre, { choices: CHOICES.with(0, 'Delayed'), archived: true });
  await page.goto(`${ines.url}/all?attribute=reason&value=Late`);
  await lists(page, 'Bo,Ada');
  assert.equal(await page.getByLabel('Reason is').inputValue(), 'Late');

  await page.goto(`${ines.url}/all`);
  await choose(page, 'Started at any time', 'Started last week');
  await page.getByText('No conversations found').waitFor();
  await choose(page, 'Started last week', 'Started in the last 7 days');
  await lists(page, 'Di,Cy,Bo,Ada');
  const [file] = await Promise.all([page.waitForEvent('download'), step(page, 'Export list').click()]);
  const lines = (await readFile(await file.path(), 'utf8')).split('\r\n');
  assert.match(lines[0], /,Wait time \(s\),Abandoned after \(s\),First reply \(s\),Handle time \(s\),Topic,.*Reason/);
  assert.match(lines[2], /,Cy,.*,\d+,,\d+,\d+,,.*'=1\+1/);
  assert.match(lines[4], /,Ada,.*,Late/);
  await ines.leave();
});

test('a canned response sets attributes, and the timeline names a choice that is gone', async () => {
  const marta = await place.open(talk('anna'), {
    before: async ({ centre }) => {
      await putReason(centre);
      await centre.put('attribute', 'Carrier', { key: 'carrier', type: 'text', subject: 'conversation' });
    },
  });
  const { page, centre, box } = marta;
  await page.getByRole('button', { name: 'Canned responses' }).click();
  await page.getByRole('button', { name: 'New canned response' }).click();
  await page.getByLabel('Short name').fill('late');
  await page.getByLabel('Text', { exact: true }).fill('Sorry for the delay.');
  const action = page.getByRole('combobox', { name: 'When it is sent' });
  await action.selectOption({ label: 'Set the attribute Carrier' });
  await page.getByLabel('Value of Carrier').fill('Fast Post');
  await action.selectOption({ label: 'Set the attribute Reason' });
  await page.getByLabel('Value of Reason').selectOption('=1+1');
  await page.getByLabel('Value of Reason').selectOption('Late');
  const chips = () => page.locator('.actchips li').allTextContents();
  assert.deepEqual(await chips(), ['Set Carrier: Fast Post', 'Set Reason: Late']);
  await accessible(marta, 'the value of an attribute');
  await shot(page, 'canned');
  await page.getByRole('button', { name: 'Save', exact: true }).click();

  const send = async () => {
    await page.getByRole('button', { name: /^\/late/ }).click();
    await until(async () => (await box.inputValue()) === 'Sorry for the delay.', 'the text');
    assert.deepEqual(await chips(), ['Set Carrier: Fast Post', 'Set Reason: Late']);
    await box.press('Enter');
  };
  await send();
  await page.getByText('You set Reason to Late.').waitFor();
  await page.getByText('You set Carrier to Fast Post.').waitFor();
  await putReason(centre, { choices: CHOICES.with(0, 'Delayed') });
  await page.getByRole('button', { name: 'Canned responses' }).click();
  await send();
  await page.getByText('Not done: Set Reason: Late. The attribute is archived or cannot have this value.').waitFor();
  await marta.leave();
});
