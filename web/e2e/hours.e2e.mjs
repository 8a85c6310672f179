// Business hours as an administrator sets them: a week, a day copied to others, a calendar from 2009, and a queue that never opens. The
// wall marks the closed queue, and an open chat learns it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';

let place;
let boss;

before(async () => {
  place = await centre();
  boss = await administrator(place.demo);
});
after(() => place.close(/status of 40[13]/));

const support = async () => (await boss.call('config')).queues.find((q) => q.name === 'Support');

/** The administrator on the settings of the queue Support. */
async function settings(more) {
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const one = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url, ...more });
  await one.page.goto(`${place.demo.base}/settings/queues/${(await support()).id}`);
  const week = one.page.getByRole('group', { name: 'Business hours' });
  await week.waitFor();
  return { ...one, week };
}

/** The holiday is on the last day of the year, so that as many of its dates lie ahead on every day. */
const CALENDAR = `BEGIN:VCALENDAR\r\nVERSION:2.0\r\nBEGIN:VEVENT\r\nDTSTART;VALUE=DATE:20091231\r\nRRULE:FREQ=YEARLY\r\nSUMMARY:Silvester f\xfcr\r\n  alle\r\nEND:VEVENT\r
BEGIN:VEVENT\r\nDTSTART:20091001T100000Z\r\nDTEND:20091001T110000Z\r\nSUMMARY:Meeting\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n`;

test('the first hours in a centre without a time zone are in that of the browser', async () => {
  await boss.call('put_settings', { ...(await boss.call('config')).settings, zone: '' });
  const one = await settings({ timezoneId: 'Asia/Tokyo' });
  await one.week.getByRole('switch', { name: /^Always open/ }).uncheck();
  assert.equal(await one.week.getByLabel('Time zone').inputValue(), 'Asia/Tokyo');
  await one.context.close();
});

test('ci: a week is set, copied and saved; a calendar is imported', async () => {
  const one = await settings();
  const { page, week } = one;
  await week.getByRole('switch', { name: /^Always open/ }).uncheck();
  await week.getByLabel('Monday: closes at').fill('12:30');
  await week.getByRole('button', { name: 'Monday: Add hours' }).click();
  assert.equal(await week.getByLabel('Monday: opens at').count(), 2);
  await week.getByRole('button', { name: 'Copy to other days: Monday' }).click();
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/hours.png` });
  await week.getByRole('menuitem', { name: 'Monday to Friday' }).click();
  await week.getByRole('switch', { name: /^Always open/ }).check();
  await week.getByRole('switch', { name: /^Always open/ }).uncheck();
  await week
    .locator('input[type=file]')
    .setInputFiles({ name: 'holidays.ics', mimeType: 'text/calendar', buffer: Buffer.from(CALENDAR, 'latin1') });
  await page.getByRole('dialog').getByText('Meeting: the event is not a whole day').waitFor();
  await accessible(one, 'a calendar');
  await page.getByRole('button', { name: 'Add dates' }).click();
  await week.getByText('Dates imported: 3.').waitFor();
  await page.waitForFunction(
    (result) => {
      const { x, y, height } = result.getBoundingClientRect();
      return document.elementFromPoint(x + 5, y + height / 2) === result;
    },
    await week.getByText('Dates imported: 3.').elementHandle(),
  );
  await week.getByRole('button', { name: 'Add date' }).click();
  await week.getByLabel('Date').nth(3).waitFor();
  assert.equal(await week.locator('.fault').count(), 0, 'nothing is missing before anything is typed');
  await page.getByRole('button', { name: '1 change' }).click();
  await page.locator('.changes').getByText('Mon–Fri 09:00-12:30 + 13:00-16:00').waitFor();
  await page.getByRole('radio', { name: /^Leave a ticket/ }).check();
  await page.getByText(/^Tickets cannot be answered yet: .*Nordlicht/).waitFor();
  await page.getByRole('radio', { name: /^Wait in the chat/ }).check();
  await accessible(one, 'a week');
  await page.getByRole('button', { name: /^Save/ }).click();
  await page
    .getByRole('status')
    .filter({ hasText: /changes? saved$/ })
    .last()
    .waitFor();
  const { hours } = await support();
  assert.deepEqual(hours.week.fri, ['09:00-12:30', '13:00-16:00']);
  assert.equal(hours.week.sat, undefined);
  assert.deepEqual([hours.holidays.length, hours.holidays[0].name], [3, 'Silvester für alle']);
});

test('a queue that never opens is announced, on a dark phone too, and the wall says that it is closed', async () => {
  const { page, week } = await settings({ colorScheme: 'dark', viewport: { width: 360, height: 740 } });
  await week.getByRole('switch', { name: /^Always open/ }).uncheck();
  for (const day of ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday']) {
    for (let n = await week.getByLabel(`${day}: opens at`).count(); n > 0; n -= 1)
      await week
        .getByRole('button', { name: new RegExp(`^${day}: Remove`) })
        .first()
        .click();
  }
  await week.getByText(/^Never opens/).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false);
  await page.getByRole('button', { name: /^Save/ }).click();
  await page
    .getByRole('status')
    .filter({ hasText: /changes? saved$/ })
    .last()
    .waitFor();
  const ines = await place.supervisor();
  await ines.page.goto(`${place.demo.base}/wall`);
  await ines.page
    .getByRole('row', { name: /Support/ })
    .getByText('Closed', { exact: true })
    .waitFor();
});
