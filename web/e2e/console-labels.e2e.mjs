// Labels and attributes as an agent uses them who types ahead of the page.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('ci: L, a few letters and Enter label a conversation', async () => {
  const one = await place.open(talk('anna'), {
    before: async ({ centre }) => {
      await centre.put('label', 'Refund', { color: 'red', group: 'Money' });
      await centre.put('label', 'Invoice', { color: 'blue', group: 'Money' });
      await centre.put('label', '<img src=x onerror=alert(1)> and a name that is much too long for a row of the list', {
        color: 'green',
      });
      await centre.put('label', 'Old', { archived: true });
    },
  });
  const { page, line } = one;
  await page.locator('.thead').getByRole('heading', { level: 1 }).click();
  await page.keyboard.type('lref');
  await page.keyboard.press('Enter');
  await one.row('Anna').locator('.lb', { hasText: 'Refund' }).waitFor();
  await page.locator('.act', { hasText: 'You added Refund' }).waitFor();
  await page.getByRole('dialog', { name: 'Labels' }).waitFor({ state: 'detached' });
  await page.locator('.props').last().locator('.lb', { hasText: 'Refund' }).waitFor();
  assert.equal(line.sent('label').length, 1);

  await page.getByRole('button', { name: 'Change labels' }).last().click();
  const sheet = page.getByRole('dialog', { name: 'Labels' });
  assert.equal(await sheet.getByRole('option').count(), 3);
  await accessible(one, 'the labels');
  await page.keyboard.type('inv');
  await page.keyboard.press('Shift+Enter');
  await page.keyboard.type('img');
  await page.keyboard.press('Enter');
  await until(async () => (await page.locator('.props').last().locator('.lb').count()) === 3, 'three labels');
  await narrow(one, 'labels');
  await accessible(one, 'labelled');
  await one.leave();
});

test('a priority is chosen in the card and shown in both lists', async () => {
  const one = await place.open(talk('anna'), {
    before: async ({ centre, anna }) => {
      const { id } = await centre.put('label', 'Refund', { color: 'red' });
      await centre.agents.Marta.call('label', { conv: anna, add: [id] });
    },
  });
  const { page, line } = one;
  await page.getByLabel('Priority').selectOption('Urgent');
  await one.row('Anna').locator('.lb', { hasText: 'Urgent' }).waitFor();
  await page.locator('.act', { hasText: 'You set the priority to Urgent.' }).waitFor();
  assert.deepEqual(
    line.sent('set_priority').map((b) => b.priority),
    ['urgent'],
  );
  await accessible(one, 'an urgent conversation');
  await narrow(one, 'an urgent conversation');
  await page.goto(`${one.url}/all`);
  const row = page.locator('.arow', { hasText: 'Anna' });
  await row.locator('.lb', { hasText: 'Urgent' }).waitFor();
  await row.locator('.lb', { hasText: 'Refund' }).waitFor();
  await narrow(one, 'all conversations');
  await one.leave();
});

test('a conversation that lacks a required attribute is resolved once it is filled in', async () => {
  const one = await place.open(talk('anna'), {
    before: async ({ centre }) => {
      await centre.put('attribute', 'Order number', { key: 'order', type: 'number', subject: 'conversation' });
      await centre.put('attribute', 'Plan', {
        key: 'plan',
        type: 'choice',
        subject: 'contact',
        choices: ['free', 'gold'],
      });
      await centre.put('attribute', 'Invoice', { key: 'invoice', type: 'link', subject: 'conversation' });
      for (const queue of (await centre.config).queues)
        await centre.put('queue', queue.name, { required_attributes: ['order'] });
    },
  });
  const { page } = one;
  await page.getByRole('button', { name: 'Resolve', exact: true }).click();
  const refusal = page.getByRole('alert').filter({ hasText: 'Order number' });
  await refusal.getByRole('button', { name: 'Fill in' }).click();
  await accessible(one, 'a missing attribute');
  await page.keyboard.type('4711');
  await page.keyboard.press('Enter');
  await refusal.waitFor({ state: 'detached' });
  await page.locator('.act', { hasText: 'You set Order number to 4711.' }).waitFor();

  await page.getByLabel('Invoice').fill('javascript:alert(1)');
  await page.keyboard.press('Enter');
  await page.getByText('must begin with https://').waitFor();
  await page.getByLabel('Invoice').fill('https://shop.example/4711');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Open Invoice' }).waitFor();
  await page.getByLabel('Plan').selectOption('gold');
  await page.reload();
  await until(async () => (await page.getByLabel('Plan').inputValue()) === 'gold', 'the plan of the customer');

  await page.getByRole('button', { name: 'Resolve', exact: true }).click();
  await page.getByText('resolved').first().waitFor();
  await one.leave();
});

test('an administrator creates a label and an attribute, and a queue requires it', async () => {
  const one = await place.open('/settings/labels', { self: 'Lindiwe' });
  const { page, centre } = one;
  await page.getByText('No labels yet').waitFor();
  await page.getByRole('button', { name: 'New label' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Refund');
  await page.getByRole('radio', { name: 'Red' }).check();
  await page.getByLabel('Group').fill('Money');
  await accessible(one, 'a label');
  await page.getByRole('link', { name: 'Labels and attributes' }).first().click();
  await page.getByRole('button', { name: 'New attribute' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Số đơn hàng 2');
  await until(
    async () => (await page.getByRole('textbox', { name: 'Key' }).inputValue()) === 'so_don_hang_2',
    'a key from the name',
  );
  await page.getByRole('radio', { name: /^Choice/ }).check();
  await page.getByRole('textbox', { name: 'Choices' }).fill('one\ntwo');
  await accessible(one, 'an attribute');
  await page.getByRole('link', { name: 'Queues' }).first().click();
  await page.getByRole('link', { name: 'Sales', exact: true }).click();
  await page.getByRole('checkbox', { name: 'Số đơn hàng 2' }).check();
  await page.keyboard.press('Control+S');
  await page.getByText('changes saved').waitFor();
  const { labels, attributes, queues } = await centre.config;
  assert.deepEqual(
    labels.map(({ name, color, group }) => ({ name, color, group })),
    [{ name: 'Refund', color: 'red', group: 'Money' }],
  );
  assert.deepEqual(
    attributes.map((a) => [a.key, a.type, a.choices]),
    [['so_don_hang_2', 'choice', ['one', 'two']]],
  );
  assert.deepEqual(queues.find((q) => q.name === 'Sales').required_attributes, ['so_don_hang_2']);
  await page.getByRole('link', { name: 'Labels and attributes' }).first().click();
  await page.getByRole('link', { name: 'Refund' }).waitFor();
  await accessible(one, 'the lists');
  await narrow(one, 'the lists');
  await one.leave();
});
