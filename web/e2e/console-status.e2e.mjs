// Conversations that are put aside: the menu in the header, the sheet with the end of a snooze, and where they are afterwards.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/desk.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('a conversation is snoozed until tomorrow, found after a reload, and opened again', async () => {
  const one = await place.open(talk('anna'));
  const { page, line } = one;
  await page.getByRole('button', { name: 'Set status' }).click();
  await page.getByRole('menuitem', { name: 'Snooze' }).click();
  const sheet = page.getByRole('dialog', { name: 'Snooze' });
  await sheet.getByText('Times are in the zone UTC.').waitFor();
  await accessible(one, 'the sheet');
  await sheet.getByRole('button', { name: /^Until tomorrow/ }).click();
  await page.locator('.thead').getByText('Snoozed').waitFor();
  assert.deepEqual(line.sent('set_status'), [{ conv: one.anna, status: 'snoozed', until: 'tomorrow' }]);
  await page.getByText('You set the status to Snoozed.').waitFor();
  await page.reload();
  await page.getByRole('heading', { name: /^Parked/ }).waitFor();
  await page.getByRole('button', { name: 'Reopen' }).click();
  await until(() => line.sent('reopen').length === 1, 'open again');
  await page.getByRole('heading', { name: /^Parked/ }).waitFor({ state: 'detached' });
  await one.leave();
});

test('a ticket that the agent creates for herself is on hold, and shows her reply', async () => {
  const one = await place.open('/all');
  const { page, box } = one;
  await page.getByRole('button', { name: 'New ticket' }).click();
  const sheet = page.getByRole('dialog', { name: 'New ticket' });
  await sheet.getByLabel('Subject').fill('Refund');
  await sheet.locator('textarea').fill('Has phoned');
  await sheet.locator('[type=email]').fill('tina@example.org');
  await sheet.locator('select').last().selectOption(one.me.id);
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.locator('.thead').getByText('On hold').waitFor();
  await box.fill('It is on its way');
  await box.press('Enter');
  // A later event, so that the reply is not the one that is shown while it is being sent.
  await until(() => one.line.sent('send').length > 0, 'the reply is sent');
  await one.centre.agents.Ines.call('note', { conv: one.line.sent('send')[0].conv, text: 'Approved' });
  await page.locator('.log').getByText('Approved').waitFor();
  await page.locator('.log').getByText('It is on its way').waitFor();
  await one.leave();
});

test('P sets a conversation to pending', async () => {
  const one = await place.open(talk('anna'));
  await one.page.locator('.thead').getByRole('heading', { level: 1 }).click();
  await one.page.keyboard.press('p');
  await one.page.locator('.thead').getByText('Pending').waitFor();
  await narrow(one, 'pending');
  await one.leave();
});
