// Custom roles: an administrator makes and gives one, and an open console follows a change of its role.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

async function check(one, name) {
  await accessible(one, name);
  if (!process.env.SHOTS) return;
  const { page } = one;
  const size = page.viewportSize();
  await page.screenshot({ path: `${process.env.SHOTS}/roles-${name}.png` });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 800 });
  await narrow(one, name);
  await page.screenshot({ path: `${process.env.SHOTS}/roles-${name}-phone.png` });
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(size);
}

async function configured({ agents }, name) {
  return (await agents.Lindiwe.call('config')).agents.find(({ id }) => id === agents[name].id);
}

async function giveTemplate(centre, agent, name) {
  const { Lindiwe } = centre.agents;
  const role = (await Lindiwe.call('role_options')).templates.find((template) => template.name === name);
  const { id } = await Lindiwe.call('put_role', role);
  await Lindiwe.call('put_agent', { ...(await configured(centre, agent)), role: role.base, custom_role: id });
}

test('a ready-made role is changed, given and taken away', async () => {
  const one = await place.open('/settings/roles', { self: 'Lindiwe' });
  const { page, centre } = one;
  const save = () => page.getByRole('button', { name: /^Save/ }).click();
  await page.getByRole('button', { name: 'Auditor' }).click();
  await page.getByText('Available as soon as you save').waitFor();
  await page.getByLabel('contact.export').check();
  await page.getByLabel('Mask contact details').check();
  await page.getByText('Not available with this role').scrollIntoViewIfNeeded();
  await check(one, 'form');
  await page.getByLabel('contact.export').click();
  await save();
  await page.getByText(/changes? saved/).waitFor();
  const role = page.url().split('/').at(-1);
  await page.getByRole('link', { name: 'Roles', exact: true }).first().click();
  await page.getByRole('row', { name: /Auditor.*Administrator/ }).waitFor();
  await check(one, 'list');

  await page.getByRole('link', { name: 'Agents', exact: true }).click();
  for (const [label, want] of [
    ['Auditor', `administrator ${role}`],
    ['Agent', 'agent '],
  ]) {
    await page.getByRole('combobox', { name: /Jonas/ }).selectOption({ label });
    await save();
    await until(async () => {
      const jonas = await configured(centre, 'Jonas');
      return `${jonas.role} ${jonas.custom_role}` === want;
    }, label);
  }
});

test('ci: an open console offers only what the new role allows', async () => {
  const one = await place.open('/work');
  const { page, centre } = one;
  const { Lindiwe, Marta } = centre.agents;
  const { row } = await Marta.call('view', { conv: one.anna });
  await page.goto(`${one.url}/c/${row.number}`);
  await page.getByText(row.email).first().waitFor();

  await giveTemplate(centre, 'Marta', 'Restricted agent');
  await page.getByText('•••').first().waitFor();
  assert.equal(await page.getByText(row.email).count(), 0);
  await page.getByRole('textbox', { name: /^Reply/ }).fill('Still here');
  await page.keyboard.press('Enter');
  await until(async () => (await Lindiwe.call('view', { conv: row.conv })).row.last.text === 'Still here', 'the reply');
  await check(one, 'restricted');

  await giveTemplate(centre, 'Marta', 'Auditor');
  await page.getByText(row.email).first().waitFor();
  assert.equal(await page.locator('textarea').count(), 0);
  assert.equal(await page.getByRole('button', { name: /^(Resolve|Assign)/ }).count(), 0);
  await page.locator('.me').getByText('Away').waitFor();
  assert.equal(await page.getByRole('button', { name: /^Accept/ }).count(), 0);
  await check(one, 'auditor');
  await page.getByRole('link', { name: 'Live dashboard' }).click();
  await page.getByRole('region', { name: 'Agents' }).waitFor();
  await check(one, 'wall');
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.waitForURL('**/settings/audit');
  await page.getByText('Restricted agent').first().waitFor();
  assert.equal(await page.locator('.snav a:not(.snav-back)').count(), 3);
  await check(one, 'audit');
});

test('empty pages explain the role', async () => {
  const one = await place.open('/queues', { self: 'Jonas' });
  const { page, centre } = one;
  await giveTemplate(centre, 'Jonas', 'Restricted agent');
  await page.getByText('You can see your own conversations').waitFor();
  await check(one, 'queues');
  await giveTemplate(centre, 'Jonas', 'Auditor');
  await page.goto(`${one.url}/work`);
  await page.getByText('Your role does not answer customers').waitFor();
  await check(one, 'work');
});

test('an auditor is not among the assignees', async () => {
  const one = await place.open('/work');
  const { page, centre } = one;
  const { row } = await centre.agents.Marta.call('view', { conv: one.anna });
  const listed = async () => {
    await page.goto(`${one.url}/c/${row.number}`);
    await page.getByRole('button', { name: /^Assign/ }).click();
    const agents = page.getByRole('group', { name: 'Agents' });
    await agents.getByText(/Marta/).waitFor();
    return agents.getByText(/Jonas/);
  };
  await (await listed()).waitFor();
  await giveTemplate(centre, 'Jonas', 'Auditor');
  await (await listed()).waitFor({ state: 'detached' });

  await page.keyboard.press('Escape');
  await one.box.fill('A colleague will help you');
  await page.getByRole('button', { name: 'Canned responses' }).click();
  await page.getByRole('button', { name: 'Save your text' }).click();
  const actions = await page.getByLabel('When it is sent').textContent();
  assert.match(actions, /Élodie/);
  assert.doesNotMatch(actions, /Jonas/);
});
