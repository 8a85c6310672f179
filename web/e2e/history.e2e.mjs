// An administrator finds a setting, copies queues and hours, and undoes changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/history-${name}.png` });
const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });

async function save(page) {
  const bar = page.getByRole('region', { name: 'Changes not saved' });
  await button(bar, /^Save/).click();
  await bar.waitFor({ state: 'detached' });
}

/** Restores the version before the present one. */
async function undo(page) {
  await button(page, 'History').click();
  await button(page.getByRole('dialog'), /^Restore/)
    .first()
    .click();
}

test('ci: a queue is found, restored, duplicated, and gives its hours to another', async () => {
  const one = await place.open('/settings/centre', { self: 'Lindiwe', calm: true });
  const { page, centre } = one;
  const admin = centre.agents.Lindiwe;
  const queue = async (name) => (await admin.call('config')).queues.find((q) => q.name === name);
  const hours = { week: { mon: ['08:00-16:00'] } };
  const sales = await queue('Sales');
  const old = { id: `que_${'1'.repeat(32)}`, name: 'Christmas', pool: sales.pool };
  await admin.call('put_queue', old);
  await admin.call('put_queue', { ...sales, hours, offer_ms: 45_000, fallback: old.id });
  await admin.call('put_queue', { ...sales, hours, offer_ms: 90_000, fallback: '' });
  await admin.call('put_queue', { ...old, archived: true });

  await button(page, 'Find a setting').click();
  await page.getByRole('dialog').getByRole('combobox').fill('schedules');
  await page.getByRole('option', { name: /^Business hours/ }).click();
  await page.getByRole('option', { name: 'Support', exact: true }).waitFor();
  await shot(page, 'find');
  await page.getByRole('option', { name: 'Sales', exact: true }).click();
  await button(page, 'Copy to other queues').click();
  await page.getByRole('dialog').getByRole('checkbox', { name: 'Support', exact: true }).check();
  await shot(page, 'hours');
  await button(page, 'Copy').click();
  await save(page);
  assert.deepEqual((await queue('Support')).hours.week, hours.week);

  await button(page, 'History').click();
  await page.locator('.versions li', { hasText: /Lindiwe.*Current version.*45 s/s }).waitFor();
  await accessible(one, 'a history');
  await shot(page, 'queue');
  await page.keyboard.press('Escape');
  await undo(page);
  await page.getByText('“Christmas” is archived.').waitFor();
  const fallback = page.locator(`#f-queue-${sales.id}-fallback:focus`);
  await fallback.waitFor();
  await shot(page, 'archived');
  assert.equal((await queue('Sales')).offer_ms, 90_000);
  await fallback.selectOption('');
  await save(page);
  assert.equal((await queue('Sales')).offer_ms, 45_000);

  await button(page, 'Duplicate').click();
  await shot(page, 'duplicate');
  await button(page.getByRole('dialog'), 'Duplicate').click();
  await save(page);
  const [copy, { agents }] = [await queue('Sales (copy)'), await admin.call('config')];
  const members = ({ id }) => agents.filter((a) => a.queues?.some((m) => m.queue === id)).map((a) => a.name);
  assert.equal(copy.offer_ms, 45_000);
  assert.deepEqual(members(copy), members(sales));

  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot(page, 'phone-page');
  await button(page, 'History').click();
  await page.getByText('Current version').waitFor();
  await narrow(one, 'a history');
  await shot(page, 'phone');
  await one.leave();
});

test('ci: a policy is made of a template, duplicated, deleted and restored', async () => {
  const one = await place.open('/settings/service-levels', { self: 'Lindiwe', calm: true });
  const { page, centre } = one;
  const policies = async () => (await centre.agents.Lindiwe.call('policies')).policies;
  const first = page.getByLabel('First reply time');
  const submit = async () => (await button(page, /^Save/).click(), page.locator('.rule-list').waitFor());
  await page.getByRole('link', { name: /^VIP/ }).waitFor();
  await shot(page, 'templates');
  await page.getByRole('link', { name: /^VIP/ }).click();
  await submit();
  const [vip] = await policies();
  await centre.agents.Lindiwe.call('put_policy', { ...vip, first_reply_ms: 600_000 });
  await page.getByText(/10 minutes/).waitFor();
  await page.getByRole('link', { name: /^VIP/ }).click();
  await undo(page);
  await page.getByText(/^The form shows the version/).waitFor();
  assert.equal(await first.inputValue(), '1 min');
  await submit();

  await page.getByRole('link', { name: /^VIP/ }).click();
  await button(page, 'Delete').click();
  await button(page.getByRole('dialog'), 'Delete').click();
  await button(page, 'Deleted').click();
  await page.getByRole('dialog').getByRole('link', { name: /^VIP/ }).click();
  await button(page, /^Restore/)
    .first()
    .waitFor();
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot(page, 'deleted');
  await button(page, /^Restore/)
    .first()
    .click();
  await submit();
  await page.getByRole('link', { name: /^VIP/ }).click();
  await button(page, 'Duplicate').click();
  await page.getByText('This is a copy.').waitFor();
  await submit();
  assert.deepEqual(
    (await policies()).map((p) => [p.name, p.first_reply_ms, p.any]),
    [vip.name, `${vip.name} (copy)`].map((name) => [name, 60_000, vip.any]),
  );
  await one.leave();
});

test('ci: a restored webhook keeps its address, and says so', async () => {
  const hook = { name: 'CRM', url: 'https://crm.example/1', events: ['*'], disabled: true };
  const one = await place.open(
    async ({ centre }) => {
      const { id } = await centre.agents.Lindiwe.call('put_webhook', hook);
      await centre.agents.Lindiwe.call('put_webhook', { ...hook, id, name: 'Shop', url: 'https://crm.example/2' });
      return `/settings/webhooks/${id}`;
    },
    { self: 'Lindiwe', calm: true },
  );
  const { page } = one;
  await undo(page);
  await page.getByText('That version had another secret').waitFor();
  assert.equal(await page.locator('[name=url][aria-invalid]').inputValue(), 'https://crm.example/2');
  assert.equal(await page.locator('[name=name]').inputValue(), 'CRM');
  await shot(page, 'secret');
  await one.leave();
});
