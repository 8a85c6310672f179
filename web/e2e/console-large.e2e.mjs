// In a centre with more agents than a console gets, menus and mentions find the others by name.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { largeCentre } from './lib/largeCentre.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

/** 210 further members of Support come before Zita, who serves it too, and Zoltán, who serves no queue. */
async function crowd({ centre, ids }) {
  const queues = [{ queue: ids.support, rank: 1 }];
  for (let n = 0; n < 210; n++)
    await centre.agents.Lindiwe.call('put_agent', { name: `Temp ${n}`, login: `temp${n}`, role: 'agent', queues });
  await centre.hire('Zita Varga', { queues });
  await centre.hire('Zoltán Nagy', { queues: [] });
  await centre.agents.Zita.connect();
}

test('agents whom the console does not know are mentioned, filtered by and assigned to (also delayed)', async () => {
  const one = await place.open(talk('anna'), { before: crowd });
  const { page, box, line, centre } = one;
  const { Zita, Zoltán } = centre.agents;

  // The name is pasted and sent at once, before any suggestion has come.
  await page.getByRole('tab', { name: 'Note' }).click();
  await box.fill('For @Zita Varga to check');
  await box.press('Enter');
  await until(() => line.sent('note').length > 0, 'the note');
  assert.equal(line.sent('note')[0].text, `For @${Zita.id} to check`);
  await box.pressSequentially('@zolt');
  await page.getByRole('option', { name: 'Zoltán Nagy' }).click();
  await page.getByText(/Zoltán Nagy\. The mention lets them read/).waitFor();
  await box.fill('');

  await page.reload();
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Jonas Berger/ }).waitFor();
  await shot(page, 'large-assign');
  await page.getByRole('menuitem', { name: 'Find an agent…' }).click();
  const sheet = page.getByRole('dialog', { name: 'Find an agent' });
  await sheet.getByRole('searchbox').fill('nagy');
  await sheet.getByText('Nobody in the queue has such a name.').waitFor();
  await sheet.getByRole('searchbox').fill('var');
  await sheet.getByRole('button', { name: 'Zita Varga' }).click();
  await page.getByRole('menuitem', { name: 'Assign to Zita Varga' }).click(); // she does not accept conversations
  await until(() => line.sent('assign').length > 0, 'the assignment');
  assert.equal(line.sent('assign')[0].agent, Zita.id);

  await page.goto(`${one.url}/all?owner=${Zita.id}`);
  await page.getByRole('button', { name: 'Zita Varga', exact: true }).click();
  await page.getByRole('menuitemradio', { name: 'Find an agent…' }).click();
  await sheet.getByRole('searchbox').fill('Zo');
  await sheet.getByRole('button', { name: 'Zoltán Nagy' }).waitFor();
  await accessible(one, 'the search for an agent');
  await shot(page, 'large-find');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, 'the search for an agent');
  await shot(page, 'large-find-phone');
  await sheet.getByRole('searchbox').press('Enter');
  await page.waitForURL(`**owner=${Zoltán.id}`);

  assert.deepEqual(line.sent('config'), []);
  assert.deepEqual(
    line.sent('watch').filter((w) => w.view === 'agents' && !w.agents),
    [],
  );
  await one.leave();
});

test('the palette, a transfer, a ticket and the reports find an agent too', async () => {
  const one = await place.open(talk('anna'), { before: crowd, self: 'Ines' });
  const { page, centre } = one;
  await page.getByRole('button', { name: 'Assign', exact: true }).waitFor();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('assign zita');
  await page.getByRole('option', { name: /to Zita Varga.*Away/ }).waitFor();

  await page.reload();
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Transfer/ }).click();
  await page.getByLabel('Find by name').fill('zol');
  await page.getByRole('button', { name: /Zoltán Nagy.*Offline/ }).waitFor();

  await page.reload();
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: /ticket/i }).click();
  const ticket = page.getByRole('dialog', { name: 'New ticket' });
  const whose = ticket.getByRole('combobox').last();
  await whose.selectOption({ label: 'Find an agent…' });
  const sheet = page.getByRole('dialog', { name: 'Find an agent' });
  await sheet.getByRole('searchbox').fill('zi');
  await sheet.getByRole('button', { name: 'Zita Varga' }).click();
  await until(async () => (await whose.inputValue()) === centre.agents.Zita.id, 'Zita in the form');
  await whose.selectOption({ label: 'Find an agent…' });
  await page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
  assert.ok(await ticket.isVisible(), 'Escape closes only the search');

  await page.goto(`${one.url}/reports?figure=service_level`);
  await page.getByRole('combobox', { name: 'Agent', exact: true }).selectOption({ label: 'Find an agent…' });
  await sheet.getByRole('searchbox').fill('nagy');
  await sheet.getByRole('button', { name: 'Zoltán Nagy' }).click();
  await page.waitForURL(`**agent=${centre.agents.Zoltán.id}*`);
  await one.leave();
});

test('the wall and the tables of the settings show a page at a time', async () => {
  const one = await place.open('/wall', { before: crowd, self: 'Lindiwe' });
  const { page, centre, ids } = one;
  const cards = page.locator('.agc');
  const pager = page.getByRole('group', { name: 'Agents', exact: true });
  await pager.getByText(/^1 to 60 of 2\d\d$/).waitFor();
  assert.equal(await cards.count(), 60);
  await centre.put('agent', 'Temp 10', { deactivated: true });
  await cards.getByText('Temp 10', { exact: true }).waitFor({ state: 'detached' });
  await until(async () => (await cards.count()) === 60, 'the next card moves up');
  await pager.getByRole('button', { name: 'Next page' }).click();
  await pager.getByText(/^61 to 120 of/).waitFor();
  await accessible(one, 'the wall of a large centre');
  await page.getByRole('searchbox', { name: 'Find an agent' }).fill('nagy');
  await until(async () => (await cards.count()) === 1, 'one card');
  await centre.put('agent', 'Zoltán Nagy', { deactivated: true });
  await page.getByText('Nobody has such a name.').waitFor();

  // A change stays while another page is shown, and is saved.
  await page.goto(`${one.url}/settings/members`);
  await page.getByRole('textbox', { name: /Temp 0.*Support/ }).fill('7');
  await pager.getByRole('button', { name: 'Next page' }).click();
  await pager.getByText(/^51 to 100 of/).waitFor();
  await page.getByRole('button', { name: /^Save$/ }).click();
  const rank = async () => (await centre.config).agents.find((a) => a.name === 'Temp 0').queues[0].rank;
  await page.getByText('1 change saved').waitFor();
  assert.equal(await rank(), 7);

  await page.goto(`${one.url}/settings/agents/${centre.agents.Zita.id}`);
  await page.getByRole('heading', { name: 'Zita Varga' }).waitFor();

  await page.goto(`${one.url}/settings/queues/${ids.sales}`);
  await page.locator('.addmem').selectOption({ label: 'Find an agent…' });
  await page.getByRole('dialog').getByRole('searchbox').fill('zita');
  await page.getByRole('dialog').getByRole('button', { name: 'Zita Varga' }).click();
  await page.locator('.mem', { hasText: 'Zita Varga' }).getByText('not saved').waitFor();
  await page.getByRole('button', { name: /^Save$/ }).click();
  await page.getByText('1 change saved').waitFor();
  await one.leave();
});

test('the settings load the agents that they show, and their menus find the others', async () => {
  const one = await place.open(talk('anna'), { before: crowd, self: 'Lindiwe' });
  const { page, line, centre } = one;
  const { Lindiwe, Zoltán } = centre.agents;
  const { queues, inboxes, pools } = await Lindiwe.call('config');
  const support = queues.find((q) => q.name === 'Support');
  const sheet = page.getByRole('dialog', { name: 'Find an agent' });
  const find = async (menu) => {
    await menu.selectOption({ label: 'Find an agent…' });
    await sheet.getByRole('searchbox').fill('nagy');
    await sheet.getByRole('button', { name: 'Zoltán Nagy' }).click();
  };
  const save = async () => {
    await page.getByRole('button', { name: /^Save/ }).click();
    // Until the page has the answer, it asks before it is left.
    await page.getByText(/changes? saved/).waitFor();
  };
  const chosen = (menu) => menu.locator('option:checked').innerText();

  await Lindiwe.call('put_queue', { name: 'Seasonal', pool: pools[0].id, archived: true });
  await page.goto(`${one.url}/settings/members`);
  await page.locator('.ranks th', { hasText: 'Support' }).waitFor();
  assert.equal(await page.getByText('Seasonal').count(), 0);
  await page.getByRole('link', { name: 'Back to work' }).click();
  await page.getByRole('link', { name: /^Support/ }).waitFor();
  assert.equal(await page.getByText('Seasonal').count(), 0);
  const earlier = line.sent('config').length;

  await page.goto(`${one.url}/settings/queues/${support.id}`);
  await page.locator('.mem', { hasText: 'Temp 0' }).waitFor();
  await find(page.locator('select.addmem'));
  await save();
  const member = async () => (await Lindiwe.call('agents', { queues: [support.id], text: 'nagy' })).agents.length;
  await until(member, 'Zoltán in Support');

  await centre.put('inbox', inboxes[0].name, { proactive: 'Can we help?' });
  await page.goto(`${one.url}/settings/inboxes/${inboxes[0].id}/proactive`);
  const author = page.locator('select:has(option[value=find])');
  await find(author);
  await save();
  await until(async () => (await Lindiwe.call('config')).inboxes[0].proactive_agent === Zoltán.id, 'the author');
  await page.reload();
  await until(async () => (await chosen(author)) === 'Zoltán Nagy', 'the name of the author');
  assert.equal(await author.locator('option').count(), 3);
  await shot(page, 'large-inbox');

  await page.goto(`${one.url}/settings/audit`);
  await page.locator('.audit li li', { hasText: /^Show as sent by.*Zoltán Nagy/ }).waitFor();
  await find(author);
  await page.waitForURL(`**who=${Zoltán.id}`);

  await page.goto(`${one.url}/settings/rules/new?template=proactive_page`);
  await find(author);
  await until(async () => (await chosen(author)) === 'Zoltán Nagy', 'the author of the rule');
  await shot(page, 'large-rule');
  assert.deepEqual(
    line
      .sent('config')
      .slice(earlier)
      .filter((body) => !body.only),
    [],
  );
  await one.leave();
});

test('the tables of agents load a page at a time, and keep changes and warnings of other pages', async () => {
  let large;
  const one = await place.open('/settings/agents', {
    self: 'Lindiwe',
    calm: true,
    async before(scene) {
      const { centre, ids } = scene;
      large = await largeCentre(scene, { agents: 210, queues: 60 });
      const polish = { queues: [{ queue: ids.support, rank: 1 }], skills: [{ name: 'Polish', level: 3 }] };
      for (const name of ['Aaron Wolny', 'Zofia Wrona']) await centre.hire(name, polish);
      const topics = [{ name: 'Po polsku', queue: ids.support, skills: [{ name: 'Polish', level: 2 }] }];
      await centre.put('inbox', 'Nordlicht Outdoor', { topics });
    },
  });
  const { page, line, centre } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const rows = (n, of = 'tbody tr') => until(async () => (await page.locator(of).count()) === n, `${n} rows`);
  const next = page.locator('.form').getByRole('button', { name: 'Next page' });
  const search = page.getByPlaceholder('Find an agent');
  const save = async () => (await button('Save').click(), page.getByText(/changes? saved/).waitFor());

  // A selection and an unsaved name outlast their page.
  const table = () => page.getByRole('link', { name: 'Agents', exact: true }).last().click();
  await page.getByRole('link', { name: 'Open Ada Abara 111,' }).click();
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Quentin');
  await table();
  await page.getByRole('checkbox', { name: 'Select Ada Abara 1', exact: true }).check();
  await search.fill('polish');
  await rows(2);
  await page.getByText('1 not shown').waitFor();
  await search.fill('quent');
  await rows(1);
  await page.getByRole('button', { name: /^Queues of Quentin/ }).click();
  await rows(10, '.place');
  await rows(3, '.place :checked');
  await page.getByPlaceholder('Find by name').fill('040');
  await page.getByRole('checkbox', { name: 'Queue 040' }).check();
  await accessible(one, 'the queues of an agent');
  await button('Done').click();
  await page.getByRole('link', { name: 'Open Quentin' }).click();
  await page.getByRole('textbox', { name: 'Username' }).fill('agent210');
  await button('Save').click();
  await page.locator('[aria-invalid=true]').fill('quentin');
  await save();

  // Zofia, who is on the last page, has the skill too.
  const deactivate = async ({ id, name }) => {
    await table();
    await search.fill(name);
    await page.locator(`tr[data-agent=${id}] a`).click();
    await page.getByRole('heading', { name }).waitFor();
    await button('Deactivate').click();
  };
  const warning = page.locator('.t-warn', { hasText: 'Polish' });
  await deactivate(centre.agents.Aaron);
  await until(() => line.sent('config').at(-1).only.members_of.length > 0 && line.unanswered.size === 0, 'Support');
  assert.equal(await warning.count(), 0);
  await deactivate(centre.agents.Zofia);
  await warning.waitFor();
  await button('Discard').click();

  const { id } = await centre.agents.Lindiwe.call('put_team', {
    name: 'North',
    members: large.agents.slice(0, 60).map((a) => a.id),
    supervisors: [centre.agents.Ines.id],
  });
  await page.goto(`${one.url}/settings/teams`);
  await page.getByRole('cell', { name: centre.agents.Ines.name }).waitFor();
  await page.goto(`${one.url}/settings/teams/${id}`);
  await page.getByText('1 to 50 of 60').waitFor();
  await page.locator('.addmem').last().selectOption({ label: 'Sales' });
  await page.getByText('1 change', { exact: true }).waitFor();
  await next.click();
  await page.locator('.mem', { hasText: 'Marta Kowalczyk' }).waitFor();
  await search.fill('ada');
  await page.getByText('Ada Abara 1', { exact: true }).waitFor();
  await rows(7, '.mem'); // with the supervisor
  await save();

  await page.goto(`${one.url}/settings/audit`);
  await next.click();
  await page.getByText('51 to 100 of 100+').waitFor();
  await rows(50, '.audit > li');
  await page.goto(`${one.url}/settings/agents/nobody`);
  await page.getByRole('heading', { name: 'Not found' }).waitFor();

  // Only a file needs everybody.
  await page.goto(`${one.url}/settings/members`);
  await rows(50);
  assert.ok(line.sent('config').every((body) => body.only));
  const [file] = await Promise.all([page.waitForEvent('download'), page.locator('.settop button').last().click()]);
  assert.match(await readFile(await file.path(), 'utf8'), /Aaron Wolny.*Quentin.*Zofia Wrona/s);
  await page.goto(`${one.url}/settings/agents`);
  await rows(50);
  const buffer = Buffer.from('login,name\nquentin,Quentin Roux\n');
  await button('Import agents').click();
  await page.locator('input[type=file]').setInputFiles({ name: 'agents.csv', mimeType: 'text/csv', buffer });
  await page
    .getByRole('dialog')
    .getByRole('cell', { name: /^Changed: Name$/i })
    .waitFor();
  await one.leave();
});
