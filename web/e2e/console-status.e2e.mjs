// Conversations that are put aside: the menu in the header, the sheet with the end of a snooze, and where they are afterwards.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('ci: a conversation is snoozed until tomorrow, found after a reload, and opened again', async () => {
  const one = await place.open(talk('anna'), { timezoneId: 'Asia/Tokyo' });
  const { page, line } = one;
  await page.getByRole('button', { name: 'Set status' }).click();
  await page.getByRole('menuitem', { name: 'Snooze' }).click();
  const sheet = page.getByRole('dialog', { name: 'Snooze' });
  await sheet.getByText('Times are in the zone Asia/Tokyo.').waitFor();
  await accessible(one, 'the sheet');
  await sheet.getByRole('button', { name: /^Until tomorrow.*(06:00.PM|18:00)/ }).click();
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

test('the end of a snooze is entered in the time of the browser', async () => {
  const one = await place.open(talk('anna'), { timezoneId: 'Asia/Tokyo' });
  const { page, line } = one;
  await page.getByRole('button', { name: 'Set status' }).click();
  await page.getByRole('menuitem', { name: 'Snooze' }).click();
  const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await page.locator('[type=datetime-local]').fill(`${day}T21:00`);
  await page.getByRole('dialog').getByRole('button', { name: 'Snooze', exact: true }).click();
  await page.locator('.thead').getByText('Snoozed').waitFor();
  assert.equal(line.sent('set_status')[0].until, String(Date.parse(`${day}T12:00Z`)));
  await one.leave();
});

test('a parked conversation that a colleague assigns arrives with a notice, and its messages follow', async () => {
  const one = await place.open('/work', {
    self: 'Jonas',
    before: (s) => s.centre.agents.Marta.call('set_status', { conv: s.anna, status: 'on_hold' }),
  });
  const { page, line } = one;
  await settled(page, line);
  await one.give(one.anna, 'Jonas');
  await page
    .getByText(/Ines assigned you/)
    .first()
    .waitFor();
  await one.row('Anna').click();
  await page.locator('.thead').getByText('On hold').waitFor();
  await one.centre.agents.Ines.call('note', { conv: one.anna, text: 'Approved' });
  await page.locator('.log').getByText('Approved').waitFor();
  await one.leave();
});

test('a ticket that the agent creates for herself is on hold, and shows her reply', async () => {
  const one = await place.open('/all');
  const { page, box } = one;
  await page.getByRole('button', { name: 'New ticket' }).waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('ticket');
  await page.getByRole('option', { name: 'New ticket' }).click();
  const sheet = page.getByRole('dialog', { name: 'New ticket' });
  await sheet.getByLabel('Subject').fill('Refund');
  await sheet.locator('textarea').fill('Has phoned');
  await sheet.locator('[type=email]').fill('tina@example.org');
  await sheet.getByRole('combobox', { name: /^Inbox/ }).selectOption({ label: 'Nordlicht Outdoor' });
  await sheet.locator('select').last().selectOption(one.me.id);
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.locator('.thead').getByText('On hold').waitFor();
  await page.getByText('Not verified', { exact: true }).waitFor({ state: 'attached' });
  await page.locator('.log').getByText('Has phoned').waitFor();
  assert.equal(await page.locator('.log').getByText('On hold').count(), 0, 'she has not chosen the status');
  await box.fill('It is on its way');
  await box.press('Control+Enter');
  // A later event, so that the reply is not the one that is shown while it is being sent.
  await until(() => one.line.sent('send').length > 0, 'the reply is sent');
  await one.centre.agents.Ines.call('note', { conv: one.line.sent('send')[0].conv, text: 'Approved' });
  await page.locator('.log').getByText('Approved').waitFor();
  await page.locator('.log').getByText('It is on its way').waitFor();
  await one.leave();
});

test('the end of a snooze, a new name and a deletion reach an open page', async () => {
  const one = await place.open(talk('anna'));
  const { page, centre } = one;
  const { Marta, Ines } = centre.agents;
  await Marta.call('send', { conv: one.anna, text: 'I will ask the warehouse.' });
  const { row } = await Marta.call('view', { conv: one.anna });
  await Marta.call('set_status', { conv: one.anna, status: 'snoozed', until: row.last.at + 2_000 });
  await page.locator('.toast', { hasText: /The snooze of .* has ended/ }).waitFor();
  await one.row('Anna').getByText('Snooze ended').waitFor();

  await centre.put('agent', 'Marta Kowalczyk', { name: 'Marta Nowak' });
  await page.locator('button.me', { hasText: 'Marta Nowak' }).waitFor();

  await Marta.call('resolve', { conv: one.anna });
  await page.goto(`${one.url}/work/done`);
  await one.row('Anna').waitFor();
  await Ines.call('delete', { conv: one.anna });
  await one.row('Anna').waitFor({ state: 'detached' });
  await one.leave();
});

test('the focus is not lost after Escape or a dialog', async () => {
  const one = await place.open(talk('anna'));
  const { page } = one;
  await one.box.click();
  await page.keyboard.press('Escape');
  await page.locator('.conv:focus').waitFor();
  await page.keyboard.press('h');
  await page.getByRole('dialog', { name: 'Snooze' }).waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.conv:focus').waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.listpane a:focus', { hasText: 'Anna' }).waitFor();
  await one.leave();
});
