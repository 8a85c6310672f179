// Before the chat: an administrator makes a form with topics and a consent, and a customer fills it in wrongly, then right.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, key } from './lib/rest.mjs';

let place;
let boss;

before(async () => {
  place = await centre();
  boss = await administrator(place.demo);
  const attribute = (name, type, more) =>
    boss.call('put_attribute', {
      id: `att_${key().replaceAll('-', '')}`,
      key: name.toLowerCase().replaceAll(' ', '_'),
      name,
      type,
      subject: 'conversation',
      ...more,
    });
  await attribute('Order number', 'number');
  await attribute('Plan', 'choice', { choices: ['gold', 'free'], subject: 'contact' });
  await attribute('Newsletter', 'checkbox', { subject: 'contact' });
});
after(() => place.close());

test('ci: an administrator makes the form, and the preview shows it', async () => {
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const one = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  const { page } = one;
  const shop = (await boss.call('config')).inboxes.find((i) => !i.anonymous);
  await page.goto(`${place.demo.base}/settings/inboxes/${shop.id}/form`);
  const preview = page.frameLocator('iframe[title="Preview of the chat"]');
  await preview.getByLabel(/^Name/).waitFor();

  const fields = page.getByRole('group', { name: /^Pre-chat form fields/ });
  for (const name of ['Order number', 'Plan', 'Newsletter'])
    await fields.getByLabel('Add field').selectOption({ label: name });
  await fields.getByLabel('Required: Order number').check();
  await fields.getByLabel('Required: Name').uncheck();
  await fields.getByRole('button', { name: 'Move Order number up' }).click();
  await fields.getByRole('button', { name: 'Move Order number up' }).click();
  await preview.getByLabel(/^Order number/).waitFor();
  await preview.getByLabel('Name (optional)').waitFor();

  await page.getByRole('button', { name: 'Add topic' }).click();
  await page.keyboard.type('Returns');
  await page.getByLabel('Queue of Returns').selectOption({ label: 'Sales' });
  await page.getByLabel('Priority of Returns').selectOption('high');
  await page.getByRole('button', { name: 'Add topic' }).click();
  await page
    .getByLabel(/^Queue of/)
    .nth(1)
    .waitFor();
  assert.equal(await page.locator('#topics .fault').count(), 0, 'no error before the topics are left');
  await page.keyboard.type('Something else');
  await page.getByRole('textbox', { name: /^Consent/ }).fill('I agree that my data are processed.');
  await page.getByRole('textbox', { name: /^Privacy policy link/ }).fill('https://shop.example/privacy');
  await preview.getByRole('link', { name: 'Details' }).waitFor();
  await accessible(one, 'the form’s settings');

  await page.getByRole('region', { name: 'Changes not saved' }).getByRole('button', { name: /^Save/ }).click();
  await page
    .getByRole('status')
    .filter({ hasText: /changes saved$/ })
    .last()
    .waitFor();
  const saved = (await boss.call('config')).inboxes.find((i) => i.id === shop.id);
  assert.deepEqual(
    [saved.form, saved.form_required],
    [
      ['order_number', 'name', 'email', 'plan', 'newsletter'],
      ['order_number', 'email'],
    ],
  );
  assert.deepEqual(
    saved.topics.map((t) => [t.name, t.priority]),
    [
      ['Returns', 'high'],
      ['Something else', undefined],
    ],
  );
  await one.context.close();
});

test('ci: a customer fills it in wrongly, then right, also after a reload, by keyboard and on a phone', async () => {
  const one = await place.visitor({ viewport: { width: 360, height: 640 } });
  const { page, frame } = one;
  await one.open();
  await frame.getByLabel(/^Order number/).fill('many');
  await frame.getByLabel(/^E-mail/).fill('anna');
  await frame.getByLabel('How can we help?').fill('The tent is too small');
  await frame.getByLabel('How can we help?').press('Tab');
  await frame.getByRole('button', { name: 'Start the chat' }).press('Enter');
  for (const fault of [
    'This is not a number',
    'An e-mail address has an @ in the middle',
    'Choose a topic',
    'We need your consent',
  ])
    await frame.getByText(fault).waitFor();
  await frame.locator('input[name=order_number]:focus').waitFor();
  await accessible(one, 'a form with faults');
  assert.equal(
    await frame.locator('.pad').evaluate((e) => e.scrollWidth > e.clientWidth),
    false,
    'nothing is wider than the phone',
  );

  await page.reload(); // the chat stays open
  assert.equal(await frame.getByLabel(/^Order number/).inputValue(), 'many');
  assert.equal(await frame.getByLabel('How can we help?').inputValue(), 'The tent is too small');
  await frame.getByLabel(/^Order number/).fill('4711');
  await frame.getByLabel(/^E-mail/).fill('anna@posteo.example');
  await frame.getByLabel(/^Plan/).selectOption('gold');
  await frame.getByLabel('What is it about?').selectOption('Returns');
  await frame.getByLabel(/^I agree/).press('Space');
  await frame.getByRole('button', { name: 'Start the chat' }).click();
  await one.line('The tent is too small').waitFor();

  // The page shows the message before the server has stored it.
  const { conv } = await until(
    async () => (await boss.call('list', {})).rows.find((r) => r.email === 'anna@posteo.example'),
    'the conversation',
  );
  const { row } = await boss.call('view', { conv });
  assert.deepEqual(
    [row.topic, row.queue.name, row.priority, row.attributes],
    ['Returns', 'Sales', 'high', { order_number: 4711 }],
  );
  const { events } = await boss.call('history', { conv: row.conv });
  assert.equal(events[0].body.consent, 'I agree that my data are processed.');
  await until(
    async () => (await boss.call('card', { contact: row.contact })).contact.attributes?.plan === 'gold',
    'the plan of the customer',
  );
  await one.context.close();
});

test('who gave no e-mail address is asked for it in the chat, and the agents see the answer', async () => {
  const { inboxes } = await boss.call('config');
  const open = inboxes.find((i) => i.anonymous);
  await boss.call('put_inbox', { ...open, ask_email: true });
  const one = await place.visitor({
    url: `${place.demo.shop_url}?key=${open.id}`,
    viewport: { width: 360, height: 640 },
  });
  const { page, frame } = one;
  await one.open();
  await one.begin({ text: 'Do you have tents?' });
  await frame.getByText('What is your e-mail address?').waitFor();
  const field = frame.getByRole('textbox', { name: 'E-mail' });
  await field.fill('cy');
  await field.press('Enter');
  await frame.getByText('An e-mail address has an @ in the middle').waitFor();
  await accessible(one, 'the question for the address');
  await page.reload();
  await until(async () => (await field.inputValue()) === 'cy', 'what was typed');
  await field.fill('Cy@Example.org');
  await field.press('Enter');
  await frame.getByText('We can reach you at').waitFor();
  await until(
    async () => (await boss.call('list', {})).rows.some((r) => r.email === 'cy@example.org'),
    'the address in the list',
  );
  await one.context.close();
});

test('a customer who is erased in mid-sentence reads that the chat has ended, and goes on typing in a form without the name', async () => {
  const shop = (await boss.call('config')).inboxes.find((i) => !i.anonymous);
  const plain = {
    form: ['name', 'email'],
    form_required: ['name', 'email'],
    topics: [],
    consent: '',
    consent_link: '',
  };
  await boss.call('put_inbox', { ...shop, ...plain });
  const one = await place.visitor();
  const { page, frame } = one;
  await one.open();
  await frame.getByLabel(/^Name/).fill('Olga Erased');
  await frame.getByLabel(/^E-mail/).fill('olga@example.org');
  await frame.getByLabel('How can we help?').fill('Hello');
  await frame.getByRole('button', { name: 'Start the chat' }).click();
  const listed = async () => (await boss.call('list', { text: 'Olga Erased' })).rows[0];
  await until(listed, 'the conversation is listed');
  await frame.locator('.tx textarea').pressSequentially('My address is ');
  await boss.call('erase', { contact: (await listed()).contact });
  await frame.locator('form').getByText('This chat has ended').waitFor();
  await page.keyboard.type('Hauptstrasse 5');
  assert.equal(await frame.getByLabel('How can we help?').inputValue(), 'My address is Hauptstrasse 5');
  assert.deepEqual(
    [await frame.getByLabel(/^Name/).inputValue(), await frame.getByLabel(/^E-mail/).inputValue()],
    ['', ''],
  );
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/widget-erased.png` });
  await one.context.close();
});
