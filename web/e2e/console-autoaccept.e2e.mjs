// What a queue does by itself: it accepts for the agent, keeps a slot for the wrap-up, and frees that of a silent customer.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { narrow, accessibleInBothSchemes } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = ({ page }, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

async function arrives({ centre, ids }, name) {
  const customer = await centre.customer(ids.shop);
  return customer.call('start', { text: 'Hello', name, email: `${name}@example.org` });
}

/** Changes the queue so that it accepts automatically, and returns the address of Anna's new conversation. */
const withAnna = (settings) => async (s) => {
  await s.centre.put('queue', 'Support', { auto_accept: true, ...settings });
  const { conv, number } = await arrives(s, 'Anna');
  await until(async () => (await s.centre.agents.Ines.call('view', { conv })).row.owner, 'the assignment');
  return `/c/${number}?id=${conv}`;
};

test('ci: a conversation that is accepted automatically does not take the typing, and has a wrap-up', async () => {
  const one = await place.open(withAnna({ wrap_up_ms: 600_000 }), { calm: true });
  const { page, centre, box } = one;
  const address = page.url();
  await box.pressSequentially('Your tent ');
  const { conv } = await arrives(one, 'Ada');
  await page.getByRole('status').getByText('New conversation for you').waitFor();
  await page.keyboard.type('is on its way');
  assert.equal(await box.inputValue(), 'Your tent is on its way');
  assert.equal(page.url(), address);
  await one.row('Ada').click();
  await page.getByText('Assigned to you automatically.').waitFor();

  await centre.agents.Ines.call('resolve', { conv });
  const wrapUp = page.getByRole('group', { name: 'Wrap-up Ada' });
  await wrapUp.waitFor();
  await page
    .getByRole('img', { name: /1 in wrap-up/ })
    .first()
    .waitFor();
  await accessibleInBothSchemes(one, 'a wrap-up');
  await shot(one, 'wrap-up');
  await page.setViewportSize({ width: 360, height: 700 });
  await shot(one, 'wrap-up-phone');
  await page.goto(`${one.url}/work`);
  await wrapUp.waitFor();
  await shot(one, 'wrap-up-list');
  await wrapUp.getByRole('button', { name: 'Done' }).click();
  await wrapUp.waitFor({ state: 'detached' });
  await one.leave();
});

test('a silent customer is reminded, and the timeline says why the conversation is pending', async () => {
  const one = await place.open(withAnna({ inactive_ms: 10_000, reminder: 'Are you still there?' }), { calm: true });
  const { page, box } = one;
  await box.fill('Does it work now?');
  await box.press('Enter');
  await page.locator('.conv').getByText('Are you still there?').first().waitFor();
  await page.getByText('The customer did not answer, so the conversation is pending').waitFor();
  await shot(one, 'silent');
  await one.leave();
});

test('a supervisor sees the offers to an agent', async () => {
  const one = await place.open('/reports?figure=states&period=today', {
    self: 'Ines',
    calm: true,
    async before(s) {
      const { conv } = await arrives(s, 'Ada');
      const { Ines, Marta } = s.centre.agents;
      const offer = await until(async () => (await Ines.call('view', { conv })).row.offer, 'an offer');
      await Marta.call('decline', { conv, offer });
    },
  });
  const { page } = one;
  const button = page.getByRole('button', { name: 'Offers: Marta Kowalczyk' });
  await button.waitFor();
  await shot(one, 'states');
  await narrow(one, 'the states of agents');
  await button.click();
  const sheet = page.getByRole('dialog', { name: 'Offers to Marta Kowalczyk' });
  await sheet.locator('dl > div', { hasText: /^Declined1$/ }).waitFor();
  await accessibleInBothSchemes(one, 'the offers to an agent');
  await shot(one, 'offers');
  await narrow(one, 'the offers to an agent');
  await sheet.getByRole('button', { name: /Declined/ }).click();
  await page.locator('.conv').getByText('Ada').first().waitFor();
  await one.leave();
});

test('a reminder is hidden without a timeout, unless it has changed', async () => {
  const one = await place.open((s) => `/settings/queues/${s.ids.support}`, { self: 'Ines', calm: true });
  const { page } = one;
  const timeout = page.getByRole('textbox', { name: /^Customer inactivity timeout/ });
  await timeout.waitFor();
  assert.equal(await page.getByLabel('Reminder').count(), 0);
  await timeout.fill('5');
  await page.getByLabel('Reminder').fill('Are you still there?');
  await timeout.fill('');
  await page.getByText('No effect without “Customer inactivity timeout”.').waitFor();
  await shot(one, 'settings-silent');
  await page.getByLabel('Auto-accept').scrollIntoViewIfNeeded();
  await shot(one, 'settings-assignment');
  await one.leave();
});
