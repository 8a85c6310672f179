// A manager imports agents with their teams, filters the table and changes many at once, and uses the pages of skills
// and canned responses.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

async function open(path, prepare) {
  const one = await place.open(path, { self: 'Lindiwe', calm: true, before: prepare });
  const { page } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const save = async () => {
    await page.getByRole('button', { name: /^Save/ }).click();
    await page.getByRole('region', { name: 'Changes not saved' }).waitFor({ state: 'detached' });
  };
  const look = async (name) => {
    const shot = (as) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/agents-${name}${as}.png` });
    await page.setViewportSize({ width: 1280, height: 900 });
    await shot('');
    await accessible(one, name);
    await page.emulateMedia({ colorScheme: 'dark' });
    await shot('-dark');
    await page.setViewportSize({ width: 390, height: 800 });
    await narrow(one, name);
    await shot('-phone');
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize({ width: 1280, height: 900 });
  };
  return { one, page, centre: one.centre, button, save, look };
}

test('agents are imported with teams from the template, filtered, and changed beyond the page', async () => {
  const { one, page, centre, button, save, look } = await open('/settings/agents');
  const download = async (name) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).click()]);
    return readFile(await file.path(), 'utf8');
  };
  const choose = (text) =>
    page.locator('input[type=file]').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await button('Import agents').click();
  const template = await download('Download template');
  await accessible(one, 'the columns of an import');
  const rows = Array.from({ length: 220 }, (_, i) =>
    [
      `Temp ${i}`,
      '',
      '',
      `t${i}@shop.example`,
      '',
      'Support',
      i % 4 ? '' : 'German: 4',
      '',
      i < 60 ? 'North' : 'South',
    ].join(),
  );
  await choose(template + rows.join('\n'));
  await page.getByText('These teams will be created: North, South.').waitFor();
  await look('preview');
  await button('Save agents').click();
  await page.getByText('Saved: 220 of 220.').waitFor();
  const north = (await centre.config).teams.find(({ name }) => name === 'North');
  assert.equal(north.members.length, 60);

  await page.goto(`${one.url}/settings/agents?team=${north.id}&role=nonsense`);
  await page.getByText('60 agents', { exact: true }).waitFor();
  await page.getByRole('cell', { name: 'Never' }).first().waitFor();
  await page.getByLabel('Filter by skill').selectOption('German');
  await page.getByText('15 agents', { exact: true }).waitFor();
  await page.goBack();
  await page.getByText('60 agents', { exact: true }).waitFor();
  await page.getByRole('checkbox', { name: 'Select all shown' }).check();
  await button('Select all 60 that match').click();
  await page.getByText('60 selected', { exact: true }).waitFor();
  for (const [menu, field, name] of [
    ['Teams', 'New team', 'Nights'],
    ['Skills', 'New skill', 'Tents'],
  ]) {
    await button(menu).click();
    await page.getByLabel(field).fill(name);
    await button('Add').click();
    await page.getByRole('checkbox', { name: `${name} 60 of 60` }).waitFor();
    await accessible(one, menu);
    await button('Done').click();
  }
  await save();
  const config = await centre.config;
  assert.deepEqual(config.teams.find(({ name }) => name === 'Nights').members.toSorted(), north.members.toSorted());
  assert.equal(config.agents.filter((a) => a.skills?.some(({ name }) => name === 'Tents')).length, 60);

  await button('Clear filters').click();
  await page.getByText(`1 to 50 of ${config.agents.length}`).waitFor();
  const exported = await download('Export');
  await button('Import agents').click();
  await choose(exported);
  const summary = await page.getByText(/^New agents:/).textContent();
  assert.equal(summary, `New agents: 0. Changed: 0. Unchanged: ${config.agents.length}.`);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();

  await page.getByRole('button', { name: /^Select all \d+ that match/ }).click();
  await page.getByText(`${config.agents.length} selected`, { exact: true }).waitFor();
  await button('Deactivate').click();
  await page.getByRole('alert').getByText('Lindiwe Nkosi is the last administrator').waitFor();
  await look('deactivate');
  await save();
  const active = (await centre.config).agents.filter((a) => !a.deactivated).map((a) => a.name);
  assert.deepEqual(active, ['Lindiwe Nkosi']);
  await one.leave();
});

test('a profile has the alias, and skills and canned responses have their pages', async () => {
  const { one, page, centre, button, save, look } = await open(
    (s) => `/settings/agents/${s.centre.agents.Marta.id}`,
    async ({ centre: c, ids }) => {
      await c.put('agent', 'Jonas Berger', { skills: [{ name: 'German', level: 4 }] });
      const topics = [{ name: 'Beratung', queue: ids.support, skills: [{ name: 'German' }] }];
      await c.put('inbox', 'Nordlicht Outdoor', { topics });
    },
  );
  const saved = async (name) => (await centre.config).agents.find((a) => a.name === name);
  await page.getByLabel('Public alias').fill('Mia');
  await save();
  assert.equal((await saved('Marta Kowalczyk')).alias, 'Mia');
  await look('profile');

  await page.getByRole('link', { name: 'Skills', exact: true }).click();
  await page.getByRole('row', { name: /^German 1 Topic “Beratung”/ }).waitFor();
  await look('skills');
  await page.getByRole('link', { name: 'German' }).click();
  await button('Remove Jonas Berger').click();
  await page.getByText('No agent has this skill').waitFor();
  await page.getByLabel('Add agent').selectOption({ label: 'Marta Kowalczyk' });
  await page.getByLabel('Level of Marta Kowalczyk').selectOption('5');
  await look('skill');
  await save();
  assert.deepEqual((await saved('Marta Kowalczyk')).skills, [{ name: 'German', level: 5 }]);
  assert.equal((await saved('Jonas Berger')).skills?.length ?? 0, 0);

  await page.getByRole('link', { name: 'Canned responses' }).click();
  await button('New canned response').click();
  await page.getByLabel('Short name', { exact: true }).fill('refund');
  await page.getByLabel('Text', { exact: true }).fill('Your refund is on its way.');
  await button('Save').click();
  await page.getByRole('row', { name: /refund is on its way. Everyone/ }).waitFor();
  await look('canned');
  assert.equal((await centre.agents.Marta.call('answers', { query: 'refund' })).answers[0].scope, 'everyone');
  await one.leave();
});

test('a new role begins with the permissions of its base', async () => {
  const { one, page, centre, button, save } = await open('/settings/roles');
  await button('New role').click();
  await page.getByRole('textbox', { name: /name/i }).fill('Lead');
  await page.getByRole('radio', { name: /^Supervisor/ }).check();
  await page.getByLabel('report.read').uncheck();
  await save();
  const [{ permissions }] = (await centre.config).roles;
  const has = (name) => permissions.includes(name);
  assert.deepEqual(['conversation.reply', 'queue.manage', 'report.read'].map(has), [true, true, false]);
  await one.leave();
});
