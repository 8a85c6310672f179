// An administrator gives the assistant a lookup and a change. A customer confirms the change, and an agent approves it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { administrator } from './lib/rest.mjs';
import { confirmRefund, LOOKUP, REFUND, scriptedModel, shop } from './lib/toolScene.mjs';

const script = [];
let place, model, orders;
before(async () => {
  [place, model, orders] = await Promise.all([centre(), scriptedModel(script), shop()]);
});
after(() => (model.close(), orders.close(), place.close()));

/** Checks a page, and with SHOTS saves a part of it in light, and in dark at the width of a phone. */
async function look(one, name, part) {
  await accessible(one, name);
  if (!process.env.SHOTS) return;
  const { page } = one;
  const size = page.viewportSize();
  const shot = async (how) => {
    await part.scrollIntoViewIfNeeded();
    await page.screenshot({ path: `${process.env.SHOTS}/tools-${name}-${how}.png` });
  };
  await shot('light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 844 });
  await shot('phone');
  await narrow(one, name);
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme: 'light' });
}

test('ci: a change that is set up in the form is confirmed, approved and sent once', async () => {
  const boss = await administrator(place.demo);
  const { id: bot } = await boss.call('put_bot', { name: 'Ada', model: { url: model.url, name: 'small' } });
  for (const inbox of (await boss.call('config')).inboxes) await boss.call('put_inbox', { ...inbox, bot });
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const admin = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  let { page } = admin;
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.goto(`${place.demo.base}/settings/bots/${bot}`);
  const tools = page.locator('.tool-fields details');
  const addTool = async (tool, name, path, parameters) => {
    await button('Add a tool').click();
    await tool.getByLabel('Name of the tool').fill(name);
    await tool.getByLabel('What it does').fill('For one of the customer’s orders.');
    await tool.getByLabel('Address of the tool').fill(orders.url + path);
    for (const [i, [parameter, label]] of Object.entries(parameters).entries()) {
      await tool.getByRole('button', { name: 'Add a parameter' }).click();
      await tool.getByLabel('Name of the parameter').nth(i).fill(parameter);
      await tool.getByLabel('Type').nth(i).selectOption({ label });
    }
  };
  const [lookup, refund] = [tools.nth(0), tools.nth(1)];
  await addTool(lookup, 'look up order', '/order', { order: 'Text' });
  await addTool(refund, 'refund_order', '/refund', { order: 'Text', amount: 'Number' });
  await refund.getByLabel('It changes something').check();
  await refund.getByLabel('An agent has to approve it too').check();
  await refund.getByLabel('Title of the change').fill('Refund an order');
  await page.getByText(/^These inboxes have no e-mail account/).waitFor();
  await look(admin, 'form', refund.locator('.tool-parameters'));

  // Each refusal unfolds its tool.
  await button('Save').click();
  await lookup.getByText(/^Choose whether the tool only reads/).waitFor();
  await look(admin, 'effect', lookup.getByRole('group', { name: 'Effect of a call' }));
  await lookup.getByLabel('It only reads').check();
  await button('Save').click();
  await lookup.getByText(/^The name of a tool has 1 to 64/).waitFor();
  await lookup.locator('[aria-invalid]:focus').fill('look_up_order');
  await button('Save').click();
  assert.match(await page.getByRole('textbox', { name: 'Signing secret' }).inputValue(), /^whsec_/);
  await button('Replace the secret').waitFor();

  script.push(LOOKUP, REFUND);
  await page.getByLabel('E-mail address of the sample customer').fill('bo@example.org');
  await page.getByLabel('A customer’s question').fill('Please refund order 4711.');
  await page.keyboard.press('Enter');
  const trial = page.locator('.assistant-trial');
  await trial.getByText('The customer would be asked to confirm:').waitFor();
  assert.match(await trial.textContent(), /look_up_order Done.*"4711".*"lost".*refund_order Needs.*Refund an order/s);
  assert.deepEqual(
    orders.requests.splice(0).map(({ path, data }) => [path, data.customer.email]),
    [['/order', 'bo@example.org']],
  );
  await look(admin, 'trial', trial);
  await page.goto(`${place.demo.base}/settings/audit`);
  await page.getByText('Tool refund_order: An agent has to approve it too').waitFor();
  await admin.context.close();

  const { anna, marta } = await confirmRefund(place, boss, script);
  ({ page } = marta);
  const change = page.locator('.tool-call', { hasText: 'refund_order' });
  const refunds = () => orders.requests.filter(({ path }) => path === '/refund').map(({ data }) => data.arguments);
  await change.getByText('Amount: 49 Order: 4711').waitFor();
  await change.getByText('The customer is signed in on the site.').waitFor();
  await look(marta, 'awaiting', change);
  // A second Enter only closes the question.
  await button('Approve').press('Enter');
  const question = page.getByRole('dialog', { name: 'Approve Refund an order?' });
  await question.waitFor();
  await page.keyboard.press('Enter');
  await question.waitFor({ state: 'detached' });
  assert.deepEqual(refunds(), []);
  await button('Approve').click();
  await question.getByRole('button', { name: 'Approve' }).click();
  await change.getByText('Done').waitFor();
  assert.deepEqual(refunds(), [{ amount: 49, order: '4711' }]);
  assert.equal(await change.count(), 1);
  await change.getByText('{"refund":"R-88"}').waitFor();
  await change.getByText('Approved by Marta Kowalczyk').waitFor();
  await look(marta, 'done', change);
  assert.doesNotMatch(anna.raw.join(), /Hafenweg|R-88/);

  // A supervisor masks a part of a result, and deletes arguments.
  const url = page.url();
  ({ page } = await place.supervisor());
  await page.goto(url);
  await page.getByRole('button', { name: /^Tool call: Refund an order/ }).click();
  await page.locator('.tool-text', { hasText: 'Result' }).getByRole('button', { name: 'Mask text' }).click();
  await page.getByLabel('Text to mask').fill('R-88');
  await button('Mask permanently').click();
  await page.locator('.tool-text', { hasText: 'Arguments' }).getByRole('button', { name: 'Delete message' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete message' }).click();
  await change.getByText('{"refund":"▇▇▇▇"}').waitFor();
  await change.getByText(/deleted/).waitFor();
  assert.doesNotMatch(await change.textContent(), /4711/);
});

test('a change is declined, withdrawn, fails or stays unknown, and the form keeps a colleague’s change', async (t) => {
  const own = await centre();
  t.after(() => own.close());
  const boss = await administrator(own.demo);
  const properties = { order: { type: 'string', title: 'Order' }, amount: { type: 'number', title: 'Amount in EUR' } };
  const parameters = { type: 'object', title: 'Refund an order', properties };
  const lookup = { name: 'look_up_order', description: 'Finds an order.', url: `${orders.url}/order`, public: true };
  let bot;
  const putRefund = async (path, approval) => {
    const refund = { ...lookup, name: 'refund_order', url: orders.url + path, parameters, changes: true, approval };
    const settings = {
      id: bot,
      name: 'Ada',
      model: { url: model.url, name: 'small' },
      tools: [{ ...lookup, changes: false }, refund],
    };
    ({ id: bot } = await boss.call('put_bot', settings));
  };
  await putRefund('/refund', true);
  for (const inbox of (await boss.call('config')).inboxes) await boss.call('put_inbox', { ...inbox, bot });
  const marta = await own.agent(0, { viewport: { width: 1280, height: 860 } });
  await marta.presence('Online');
  const change = marta.page.locator('.tool-call');
  const confirm = async (name) => {
    const anna = await own.visitor();
    script.push(REFUND);
    await anna.open();
    await anna.begin({ name: 'Anna Vogel', email: `${name}@example.org`, text: 'Refund order 4711, please.' });
    const press = anna.frame.getByRole('button', { name: /^Refund an order/ });
    await press.waitFor();
    if (name === 'masked') await look(anna, 'widget', press);
    await press.click();
    if (name === 'withdrawn') return anna;
    await marta.accept();
    await anna.with('Marta Kowalczyk');
    await look(anna, `widget-${name}`, anna.box);
    return anna;
  };
  const withdrawButton = (anna) => anna.frame.getByRole('button', { name: 'Withdraw request' });

  const declined = await confirm('masked');
  await marta.say('I am checking that.');
  await declined.line('I am checking that.').waitFor();
  await withdrawButton(declined).waitFor();
  const { page: supervisor } = await own.supervisor();
  await supervisor.goto(marta.page.url());
  await supervisor.locator('.tool-text').getByRole('button', { name: 'Mask text' }).click();
  await supervisor.getByLabel('Text to mask').fill('4711');
  await supervisor.getByRole('button', { name: 'Mask permanently' }).click();
  await change.getByText(/can only be declined/).waitFor();
  assert.ok(await change.getByRole('button', { name: 'Approve' }).isDisabled());
  await look(marta, 'masked', change);
  await change.getByRole('button', { name: 'Decline' }).click();
  await change.getByText('Declined by Marta Kowalczyk').waitFor();
  await look(marta, 'declined', change);
  await withdrawButton(declined).waitFor({ state: 'detached' });

  await putRefund('/refuse', false);
  await confirm('failed');
  await change.getByText(/The order was refunded before/).waitFor();
  await look(marta, 'failed', change);

  await putRefund('/broken', false);
  await confirm('unknown');
  await change.getByText(/^This may or may not have been done/).waitFor();
  await change.getByText('Amount in EUR: 49 Order: 4711').waitFor();
  await look(marta, 'unknown', change);

  await putRefund('/refund', true);
  const anna = await confirm('withdrawn');
  await withdrawButton(anna).waitFor();
  await anna.say('Wait, the parcel has just come.');
  await anna.frame.locator('.wo', { hasText: 'has just come' }).getByText('Kept for the agent').waitFor();
  await look(anna, 'withdraw', withdrawButton(anna));
  await withdrawButton(anna).click();
  await anna.line('This change was not made.').waitFor();
  await withdrawButton(anna).waitFor({ state: 'detached' });
  await putRefund('/refund', false);

  const state = await (await fetch(`${own.demo.base}/demo/state`)).json();
  const admin = await own.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  const { page } = admin;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const stored = async () =>
    (await boss.call('bots')).bots.find(({ id }) => id === bot).tools.map(({ name, approval }) => [name, !!approval]);
  await page.goto(`${own.demo.base}/settings/bots/${bot}`);
  const tools = page.locator('.tool-fields details');
  await tools.getByText('look_up_order', { exact: true }).click();
  await button('Remove the tool').click();
  await look(admin, 'removed', button('Add a tool'));
  await button('Save').click();
  await page.getByText('Saved', { exact: true }).waitFor();
  assert.deepEqual(await stored(), [['refund_order', false]]);

  await tools.getByText('refund_order', { exact: true }).click();
  await tools.getByLabel('What it does').fill('Refunds an order.');
  await putRefund('/refund', true);
  await button('Save').click();
  const refusal = page.getByText(/^Not saved, because someone else has changed the tools/);
  await refusal.waitFor();
  await look(admin, 'conflict', refusal);
  assert.deepEqual((await stored()).at(-1), ['refund_order', true]);
});
