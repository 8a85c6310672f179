// The settings as an administrator uses them: a change with its default, faults at their fields, somebody else's save,
// leaving, a link that works once, the look beside its preview, and a person who is switched off; several agents at once;
// a centre from its first minute to its first conversation.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { accessible, accessibleInBothSchemes } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { look } from './lib/look.mjs';
import { administrator, key, stranger } from './lib/rest.mjs';

let place;
let boss;

before(async () => {
  place = await centre();
  boss = await administrator(place.demo);
});
// A link that was used is refused by the server, and the browser writes that down.
after(() => place.close(/status of 40[13]/));

/** Somebody of the demo by a link that nobody used yet. */
async function fresh(role, more = {}) {
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  return place.agent(0, { url: state.people.find((p) => p.role === role).url, ...more });
}

async function admin(start, more) {
  const one = await fresh('administrator', more);
  const { page } = one;
  await page.goto(place.demo.base + start);
  const bar = page.getByRole('region', { name: 'Changes not saved' });
  /** Another page without loading everything again. */
  const go = async (to) => {
    await page.evaluate(
      (address) => (history.pushState({}, '', address), dispatchEvent(new PopStateEvent('popstate', { state: {} }))),
      `/settings/${to}`,
    );
    await page.locator('.settop h1').waitFor();
  };
  return Object.assign(one, {
    bar,
    go,
    save: () => bar.getByRole('button', { name: /^Save/ }).click(),
    saved: () =>
      page
        .getByRole('status')
        .filter({ hasText: /changes? saved$/ })
        .last()
        .waitFor(),
    field: (name) => page.locator('.form').getByRole('textbox', { name }),
  });
}

const config = () => boss.call('config');
const queue = async (name) => (await config()).queues.find((q) => q.name === name);

test('everyday: an offer’s time: default in grey, changed, saved by key, back to the default', async () => {
  const one = await admin('/settings/queues');
  const { page } = one;
  await page.locator('.tbl').getByRole('link', { name: 'Support' }).click();
  const offer = one.field('Offer timeout');
  await offer.waitFor();
  assert.equal(await offer.inputValue(), '');
  assert.equal(await offer.getAttribute('placeholder'), '30');
  assert.equal(await one.bar.count(), 0);
  await offer.fill('20');
  await one.bar.getByRole('button', { name: '1 change' }).click();
  await page.locator('.changes').getByText('20 seconds').waitFor();
  await page.keyboard.press('Control+s');
  await one.saved();
  assert.equal((await queue('Support')).offer_ms, 20_000);
  await page.reload();
  assert.equal(await offer.inputValue(), '20');
  await offer.fill('');
  await one.save();
  await one.saved();
  assert.equal((await queue('Support')).offer_ms, undefined);
  await offer.fill('25');
  await one.bar.getByRole('button', { name: 'Discard' }).click();
  await one.bar.waitFor({ state: 'detached' });
  assert.equal(await offer.inputValue(), '');
  await one.context.close();
});

test('faults stand at their fields, the bar counts them and jumps, also to another page; the server’s refusal too', async () => {
  const one = await admin('/settings/queues');
  const { page } = one;
  await page.locator('.tbl').getByRole('link', { name: 'Sales' }).click();
  await one.field(/^Queue priority/).fill('120');
  await one.field('Maximum wait time').fill('soon');
  await page.keyboard.press('Tab');
  await page.getByText('From 1 to 100').waitFor();
  await page.getByText('Enter a duration').waitFor();
  await page.getByRole('link', { name: 'Agents', exact: true }).click();
  await page.getByRole('link', { name: 'Open Jonas Berger' }).click();
  const login = page.getByRole('textbox', { name: 'Username' });
  await login.fill('marta');
  await one.bar.getByRole('button', { name: '2 fields need attention' }).click();
  await until(
    () => page.evaluate(() => document.activeElement?.id.endsWith('-priority')),
    'the focus at the first fault',
  );
  await one.save();
  assert.equal((await queue('Sales')).priority, 40, 'nothing was sent');
  await one.field(/^Queue priority/).fill('30');
  await one.field('Maximum wait time').fill('3:00');
  await one.save();
  await page.getByText('Another agent has this login name').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement?.id.endsWith('-login')), true);
  const sales = await queue('Sales');
  assert.deepEqual([sales.priority, sales.max_wait_ms], [30, 180_000], 'what could be saved is saved');
  await login.fill('jonas.b');
  await one.save();
  await one.saved();
  assert.equal((await config()).agents.find((a) => a.name === 'Jonas Berger').login, 'jonas.b');
  await one.context.close();
});

test('somebody else saved the same field: both side by side, one is picked, the rest of theirs stays', async () => {
  const one = await admin('/settings/queues');
  const { page } = one;
  await page.locator('.tbl').getByRole('link', { name: 'Support' }).click();
  await one.field('Offer timeout').fill('25');
  await boss.changeQueue('Support', { offer_ms: 45_000, priority: 7 });
  const clash = page.getByRole('alert').filter({ hasText: 'was saved meanwhile' });
  await clash.getByRole('cell', { name: /^45 seconds/ }).waitFor();
  await clash.getByRole('cell', { name: /^25 seconds/ }).waitFor();
  await accessible(one, 'conflict');
  assert.equal((await queue('Support')).offer_ms, 45_000);
  await clash.getByRole('button', { name: /^Keep mine/ }).click();
  await clash.waitFor({ state: 'detached' });
  await one.save();
  await one.saved();
  const support = await queue('Support');
  assert.deepEqual([support.offer_ms, support.priority], [25_000, 7]);
  await one.field('Offer timeout').fill('35');
  await boss.changeQueue('Support', { offer_ms: 50_000 });
  await clash.getByRole('button', { name: /^Use theirs/ }).click();
  await one.bar.waitFor({ state: 'detached' });
  assert.equal(await one.field('Offer timeout').inputValue(), '50');
  await one.context.close();
});

test('leaving with changes asks once, by link and by Back; between pages of the settings nothing is lost', async () => {
  const one = await admin('/settings/centre');
  const { page } = one;
  await one.field('Default chat capacity').fill('6');
  await page
    .getByRole('navigation', { name: 'Settings' })
    .getByRole('link', { name: /^Queues/ })
    .click();
  await page.locator('.tbl').waitFor();
  await page
    .getByRole('navigation', { name: 'Settings' })
    .getByRole('link', { name: /^General/ })
    .click();
  assert.equal(await one.field('Default chat capacity').inputValue(), '6');
  await page.getByRole('link', { name: 'Back to work' }).click();
  const sheet = page.getByRole('dialog', { name: 'Leave without saving?' });
  await sheet.getByRole('button', { name: 'Stay' }).click();
  await sheet.waitFor({ state: 'detached' });
  assert.equal(new URL(page.url()).pathname, '/settings/centre');
  await page.keyboard.press('Control+k');
  await page.getByPlaceholder(/^Find anything/).fill('wall');
  await page.keyboard.press('Enter');
  await sheet.getByRole('button', { name: 'Stay' }).click();
  await page.getByRole('link', { name: 'Back to work' }).click();
  await accessible(one, 'leave?');
  await sheet.getByRole('button', { name: 'Leave without saving' }).click();
  await page.getByRole('navigation', { name: 'Main' }).waitFor();
  await page.goBack();
  await one.field('Default chat capacity').fill('5');
  await page.goForward();
  await sheet.getByRole('button', { name: 'Save and leave' }).click();
  await page.getByRole('navigation', { name: 'Main' }).waitFor();
  assert.equal((await config()).settings.limit, 5);
  await one.context.close();
});

test('a queue from which agents pick by hand; a script that does not know the setting leaves it', async () => {
  const one = await admin('/settings/queues');
  const { page } = one;
  await page.locator('.tbl').getByRole('link', { name: 'Support' }).click();
  const only = page.getByRole('switch', { name: 'Manual assignment' });
  await only.check();
  await one.bar.getByRole('button', { name: '1 change' }).click();
  await page.locator('.changes').getByText('Takes effect: immediately, except for open offers').waitFor();
  await one.save();
  await one.saved();
  const { pull_only: set, ...old } = await queue('Support');
  assert.equal(set, true);
  await boss.call('put_queue', { ...old, priority: 8 });
  assert.deepEqual([(await queue('Support')).pull_only, (await queue('Support')).priority], [true, 8]);
  await only.uncheck();
  await one.save();
  await one.saved();
  assert.equal((await queue('Support')).pull_only, false);
  await one.context.close();
});

test('a new queue with a member, ranked by key', async () => {
  const one = await admin('/settings/queues');
  const { page } = one;
  await page.getByRole('button', { name: 'New queue' }).click();
  await one.save();
  await page.getByText('Queue name is required').waitFor();
  await one.field('Queue name').fill('Returns');
  await page.getByLabel('Add member').selectOption({ label: 'Marta Kowalczyk' });
  await page.getByRole('textbox', { name: 'Rank of Marta Kowalczyk' }).focus();
  await page.keyboard.press('Alt+ArrowDown');
  await one.save();
  await one.saved();
  const made = await queue('Returns');
  const marta = (await config()).agents.find((a) => a.name === 'Marta Kowalczyk');
  assert.equal(marta.queues.find((m) => m.queue === made.id).rank, 2);
  await page.getByRole('link', { name: 'Back to work' }).click();
  await page
    .getByRole('navigation', { name: 'Main' })
    .getByRole('link', { name: /^Returns/ })
    .waitFor();
  await one.context.close();
});

test('whoever takes the last member out of a queue is told who waits there, and chooses which queue gets them', async () => {
  const { agents, queues } = await config();
  const marta = agents.find((a) => a.name === 'Marta Kowalczyk');
  const support = queues.find((q) => q.name === 'Support');
  const id = key().replaceAll('-', '');
  const [repairs, inbox] = [`que_${id}`, `inb_${id}`];
  await boss.call('put_queue', { id: repairs, name: 'Repairs', pool: support.pool, pull_only: true });
  await boss.call('put_inbox', { id: inbox, name: 'Repairs', style: 'live', queue: repairs });
  await boss.call('put_agent', { ...marta, queues: [...marta.queues, { queue: repairs, rank: 1 }] });
  const anna = stranger(place.demo.base, inbox);
  const { conv } = await anna('start', { name: 'Anna', email: 'anna@posteo.example', text: 'It is broken' });
  const ticket = (name) =>
    stranger(place.demo.base, inbox)('ticket', {
      name,
      email: `${name}@posteo.example`,
      subject: 'Lamp',
      text: 'Dark',
    });
  await ticket('ben');
  const owner = await fresh('agent');
  await owner.presence('Online');
  const held = (await ticket('cem')).conv;
  await boss.call('assign', { conv: held, agent: marta.id, forced: true });

  const one = await admin(`/settings/queues/${repairs}`);
  const { page } = one;
  const warning = page.getByRole('region', { name: 'Repairs without members' });
  await page.getByRole('button', { name: 'Remove Marta Kowalczyk' }).click();
  await warning.getByText('2 customers wait there now.').waitFor();
  await page.getByText('1 open conversation stays with Marta Kowalczyk.').waitFor();
  await look(one, 'last-member');
  await page.getByRole('button', { name: 'Keep Marta Kowalczyk' }).click();
  await warning.waitFor({ state: 'detached' });

  await one.go(`agents/${marta.id}`);
  await page.getByRole('button', { name: 'Deactivate', exact: true }).click();
  await warning.getByLabel('Move its customers to').selectOption({ label: 'Support' });
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await one.go(`queues/${repairs}`);
  await page.getByRole('button', { name: 'Remove Marta Kowalczyk' }).click();
  await warning.getByText('Waiting customers move to Support.').waitFor();
  await page.getByText('1 open conversation stays with Marta Kowalczyk.').waitFor(); // she serves Support
  await boss.call('put_inbox', { id: inbox, name: 'Repairs', style: 'live', queue: support.id });
  await page.getByRole('switch', { name: /^Archive queue/ }).check();
  await one.save();
  await one.saved();
  const { fallback, archived } = await queue('Repairs');
  assert.deepEqual([fallback, archived], [support.id, true]);
  const left = async () => (await boss.call('list', { queue: repairs })).rows.map((row) => row.conv);
  await until(async () => (await left()).length === 1, 'the customers in Support');
  assert.deepEqual(await left(), [held]);

  await page.getByText('This queue is archived. Adding a member restores it.').waitFor();
  await page.getByRole('combobox', { name: 'Add member' }).selectOption({ label: 'Marta Kowalczyk' });
  await one.save();
  await until(async () => !(await queue('Repairs')).archived, 'the restored queue');
  await owner.context.close();
  await anna('end', { conv });
  await one.context.close();
});

test('ci: the look: the preview follows what is typed, a colour that can not be read is refused with a shade that can', async () => {
  const one = await admin('/settings/inboxes');
  const { page } = one;
  await page.locator('.tbl').getByRole('link', { name: 'Nordlicht advice' }).click();
  const preview = page.frameLocator('iframe[title="Preview of the chat"]');
  const brand = () =>
    preview.locator('html').evaluate((html) => getComputedStyle(html).getPropertyValue('--b-brand').trim());
  await preview.getByText('Start the chat').waitFor();
  await one.field(/^Brand colour/).fill('#8a1538');
  await until(async () => (await brand()) === '#8a1538', 'the colour in the preview');
  await one.field('Inbox name').fill('Advice by the sea');
  await preview.getByText('Advice by the sea').first().waitFor();
  assert.equal(
    await page.evaluate(() => document.documentElement.scrollHeight - innerHeight),
    0,
    'only the columns scroll',
  );
  await page.getByLabel('State of the chat').selectOption('chat');
  await preview.getByText('It left yesterday').waitFor();
  await until(async () => (await brand()) === '#8a1538', 'the colour in the next state too');
  await one.field('Greeting').pressSequentially('Ahoy, what can we do?');
  await preview.getByText('Ahoy, what can we do?').waitFor();
  assert.equal(await one.field('Greeting').inputValue(), 'Ahoy, what can we do?', 'the preview takes no focus');
  for (const [state, text] of [
    ['waiting', /line/],
    ['rating', /How was it/],
    ['offline', /No connection|Trying/],
  ]) {
    await page.getByLabel('State of the chat').selectOption(state);
    await preview.getByText(text).first().waitFor();
  }
  await page.getByLabel('State of the chat').selectOption('closed');
  await preview.locator('#parley button').waitFor();
  await page.getByRole('button', { name: 'Dark', exact: true }).click();
  await until(() => preview.locator('html').evaluate((html) => html.dataset.theme === 'dark'), 'the dark preview');

  await one.field(/^Brand colour/).fill('#7a7a7a');
  await page.keyboard.press('Tab');
  await page.getByText('Text on this colour has a contrast of 4.2:1').waitFor();
  await one.save();
  assert.equal((await config()).inboxes.find((i) => i.name === 'Nordlicht advice').brand, '#0b6c80');
  await page.getByRole('button', { name: /^Use #/ }).click();
  await one.save();
  await one.saved();
  const saved = (await config()).inboxes.find((i) => i.name === 'Advice by the sea');
  assert.deepEqual([saved.brand, saved.greeting], ['#767676', 'Ahoy, what can we do?']);
  await page.getByRole('link', { name: /^Install/ }).click();
  await page.getByText(`data-key="${saved.id}"`).waitFor();
  await page.getByText(`frame-src ${place.demo.base} blob:`).waitFor(); // without blob:, Firefox saves no file
  await page.getByRole('link', { name: /^Privacy/ }).click();
  await one.field('Allowed sites').fill('https://shop.example/help\nhttps://www.shop.example');
  await page.keyboard.press('Tab');
  await page.getByText('only scheme and host, such as https://shop.example').waitFor();
  await one.context.close();
});

test('a sign-in link works once; who is switched off is signed out', async () => {
  const one = await admin('/settings/agents');
  const { page } = one;
  await page.getByRole('button', { name: 'New agent' }).click();
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Tomasz Nowak');
  await page.getByRole('textbox', { name: 'Username' }).fill('tomasz');
  await page.getByRole('button', { name: /^Queues of Tomasz/ }).click();
  await page.getByRole('checkbox', { name: 'Support' }).check();
  await page.getByRole('button', { name: 'Done' }).click();
  await one.save();
  await one.saved();
  await page.getByRole('button', { name: 'Create link' }).click();
  const url = await page.getByRole('textbox', { name: 'The link' }).inputValue();
  const tomasz = await place.agent(0, { url });
  await tomasz.page.getByText('Tomasz Nowak').first().waitFor();
  const late = await place.visitor({ url });
  await late.page.getByText('This link is invalid or has expired').waitFor();
  await late.context.close();

  await page.getByRole('button', { name: 'Deactivate' }).click();
  await page.getByText('Tomasz can still sign in until you save.').waitFor();
  await page.getByRole('link', { name: 'Agents', exact: true }).last().click();
  const row = page.getByRole('row').filter({ has: page.getByRole('checkbox', { name: 'Select Tomasz Nowak' }) });
  await row.getByText('not saved').waitFor();
  await row.locator('time').waitFor(); // the last sign-in
  await one.save();
  await one.saved();
  await tomasz.page.getByRole('button', { name: 'Sign in' }).waitFor();
  await tomasz.context.close();

  // One's own password asks for the present one, on one's own page.
  await page.getByRole('link', { name: 'Open Lindiwe Nkosi' }).click();
  await page.getByRole('link', { name: 'Change your password' }).click();
  await page.getByLabel('New password').waitFor();
  await one.context.close();
});

test('several agents at once: picked by box, range and key, changed and saved as one by one', async () => {
  const one = await admin('/settings/agents');
  const { page } = one;
  const box = (name) => page.getByRole('checkbox', { name: `Select ${name}`, exact: true });
  const several = page.getByRole('group', { name: 'For all selected agents' });
  const named = (list, name) => list.agents.find((a) => a.name === name);
  const people = (await config()).agents.filter((a) => !a.deactivated).map((a) => a.name);
  await box(people[0]).click();
  await box(people[2]).click({ modifiers: ['Shift'] });
  await several.getByText('3 selected').waitFor();
  await page.keyboard.press('x');
  await several.getByText('2 selected').waitFor();
  await page.keyboard.press('Escape');
  await several.waitFor({ state: 'detached' });
  await box('all shown').click();
  assert.equal(await box('all shown').isChecked(), true);
  await box('Lindiwe Nkosi').uncheck();
  assert.equal(await box('all shown').evaluate((e) => e.indeterminate), true);

  await several.getByRole('button', { name: 'Clear the selection' }).click();
  for (const name of ['Ines Vogt', 'Jonas Berger', 'Marta Kowalczyk']) await box(name).check();
  await several.getByRole('button', { name: 'Capacity' }).click();
  const limit = page.getByRole('textbox', { name: 'Capacity of 3 agents' });
  await limit.fill('2000');
  await limit.press('Enter');
  await several.getByText('From 0 to 1,000').waitFor();
  assert.equal(await one.bar.count(), 0, 'nothing is changed yet');
  await accessible(one, 'a limit for several');
  await limit.fill('3');
  await limit.press('Enter');
  await one.bar.getByText('3 changes', { exact: true }).waitFor();
  await several.getByRole('button', { name: 'Queues' }).click();
  const sales = several.getByRole('checkbox', { name: /^Sales/ });
  assert.equal(await sales.isChecked(), true);
  await sales.click();
  await several.locator('label', { hasText: 'Sales' }).getByText('none', { exact: true }).waitFor();
  await accessible(one, 'queues of several');
  await page.keyboard.press('Escape');
  await several.getByText('3 selected').waitFor();
  await one.bar.getByText('6 changes', { exact: true }).waitFor();

  // Somebody else has changed one of them meanwhile: only that one is asked about.
  const old = await config();
  await boss.call('put_agent', { ...named(old, 'Jonas Berger'), limit: 7 });
  const clash = page.getByRole('alert').filter({ hasText: 'was saved meanwhile' });
  await clash.getByRole('button', { name: 'Use theirs, Jonas Berger: Capacity' }).click();
  await one.save();
  await one.saved();
  const now = await config();
  const left = (name) => named(old, name).queues.length - named(now, name).queues.length;
  assert.deepEqual(
    ['Ines Vogt', 'Jonas Berger', 'Marta Kowalczyk'].map((name) => [named(now, name).limit, left(name)]),
    [
      [3, 1],
      [7, 1],
      [3, 1],
    ],
  );
  for (const name of ['Ines Vogt', 'Jonas Berger', 'Marta Kowalczyk']) await boss.call('put_agent', named(old, name));
  await one.context.close();
});

test('what one of several can not take is said there, and holds up nobody else', async () => {
  const one = await admin('/settings/agents');
  const { page } = one;
  const roles = async () => Object.fromEntries((await config()).agents.map((a) => [a.name, a.role]));
  const old = (await config()).agents;
  for (const name of ['Jonas Berger', 'Lindiwe Nkosi'])
    await page.getByRole('checkbox', { name: `Select ${name}` }).check();
  await page.getByRole('button', { name: 'Role', exact: true }).click();
  await page.getByRole('menuitemradio', { name: 'Supervisor' }).click();
  await page.getByRole('alert').getByText('Lindiwe Nkosi is the last administrator and stays unchanged').waitFor();
  await page.getByLabel('Role of Lindiwe Nkosi').selectOption('supervisor');
  await one.save();
  const row = page.getByRole('row').filter({ has: page.getByRole('checkbox', { name: 'Select Lindiwe Nkosi' }) });
  await row.getByText('Lindiwe Nkosi is the last administrator').waitFor();
  await page.getByText('1 change saved, 1 not').waitFor();
  await one.bar.getByText('1 field needs attention').waitFor();
  const now = await roles();
  assert.deepEqual([now['Jonas Berger'], now['Lindiwe Nkosi']], ['supervisor', 'administrator']);
  await one.bar.getByRole('button', { name: 'Discard' }).click();
  await one.bar.waitFor({ state: 'detached' });
  await boss.call(
    'put_agent',
    old.find((a) => a.name === 'Jonas Berger'),
  );
  await one.context.close();
});

test('a newer console waits for changes that are not saved, and asks nothing', async () => {
  const one = await admin('/settings/centre');
  const { page } = one;
  const limit = one.field('Default chat capacity');
  await limit.waitFor();
  await page.clock.install();
  await page.evaluate(() => (window.marker = 'old'));
  await limit.fill('9');
  await page.route('**/work', (route) =>
    route.request().isNavigationRequest()
      ? route.continue()
      : route.fulfill({
          contentType: 'text/html',
          body: '<script type="module" src="/console/assets/index-another.js"></script>',
        }),
  );
  // The tab comes to the front after a while and looks for a newer console.
  await page.clock.fastForward(6 * 60_000);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await page.getByText('A new version is available. It loads when your changes are saved or discarded.').waitFor();
  await accessible(one, 'a newer console waits');
  await page.clock.fastForward(3 * 60_000);
  await page.clock.runFor(10_000);
  assert.deepEqual(one.ran, [], 'the browser asked nothing');
  assert.equal(await page.evaluate(() => window.marker), 'old');
  await one.bar.getByRole('button', { name: 'Discard' }).click();
  await page.getByText('It loads when you pause.').waitFor();
  const again = page.waitForEvent('load');
  await page.clock.fastForward(70_000);
  await again;
  await one.context.close();
});

/** A centre of its own with nobody but its first administrator. */
async function empty() {
  const data = mkdtempSync(join(tmpdir(), 'parley-empty-'));
  const local = ['bind', 'peer-bind'].flatMap((name) => [`--${name}`, '127.0.0.1']);
  const ports = ['port', 'ops-port', 'gossip-port', 'link-port'].flatMap((name) => [`--${name}`, '0']);
  const child = spawn(
    process.env.PARLEY_BINARY,
    ['serve', '--json', '--data', data, '--join', '', ...local, ...ports],
    { stdio: ['ignore', 'pipe', 'ignore'] },
  );
  let out = '';
  for await (const chunk of child.stdout) if ((out += chunk).trimEnd().endsWith('}')) break;
  const stop = async () => {
    child.kill('SIGTERM');
    if (child.exitCode === null) await once(child, 'exit');
    rmSync(data, { recursive: true, force: true });
  };
  return { ...JSON.parse(out), stop };
}

test('a new centre: what it still needs, until the first conversation; the demo has all of it', async (t) => {
  const whole = await admin('/settings');
  await whole.page.waitForURL(/\/settings\/inboxes$/);
  await whole.context.close();

  const { url, admin_url, stop } = await empty();
  t.after(stop);
  const one = await place.visitor({ url: admin_url, timezoneId: 'Europe/Warsaw' });
  const { page } = one;
  await page.getByLabel('New password').fill('four unrelated words here');
  await page.getByRole('button', { name: 'Continue' }).click();
  const there = () => page.locator('.begin .done b').allTextContents();
  await page.getByText('Until the first conversation').waitFor();
  assert.deepEqual(await there(), []);
  assert.equal(await page.getByRole('combobox', { name: 'Time zone' }).inputValue(), 'Europe/Warsaw');
  await look(one, 'new-centre');
  await page.getByRole('button', { name: 'Create queue' }).click();
  await page.getByRole('textbox', { name: 'Name of the inbox' }).fill('Shop');
  await page.keyboard.press('Enter');
  await page.locator('.begin').getByRole('button', { name: 'Go online' }).click();
  const chat = await page.getByRole('link', { name: 'Open the chat' }).getAttribute('href');
  assert.deepEqual(await there(), ['Create a queue', 'Create an inbox', 'Go online']);
  const inbox = chat.split('/').at(-1);
  await stranger(url, inbox)('start', { name: 'Anna', email: 'anna@posteo.example', text: 'Is somebody there?' });
  await page.getByRole('button', { name: /^Accept/ }).click();
  await page.getByRole('log').getByText('Is somebody there?').waitFor();
  await page.getByRole('link', { name: 'Settings', exact: true }).first().click();
  await page.getByText('Your centre is running').waitFor();
  await page.locator('.begin > .row').getByRole('button').click();
  await page.waitForURL(/\/settings\/inboxes$/);
  await page.goto(`${url}/settings/centre`);
  assert.equal(await page.getByRole('combobox', { name: 'Time zone' }).inputValue(), 'Europe/Warsaw');
  await one.context.close();
});

test('an agent does not get in, and a supervisor not into the pages of administrators', async () => {
  for (const [role, leadsTo, links] of [
    ['agent', '**/work', 0],
    ['supervisor', '**/settings/queues', 1],
  ]) {
    const one = await fresh(role);
    await one.page.goto(`${place.demo.base}/settings/inboxes`);
    await one.page.waitForURL(leadsTo);
    if (role === 'supervisor') {
      const back = one.page.getByRole('link', { name: 'Back to work' });
      await back.waitFor();
      assert.equal(await one.page.getByRole('link', { name: /^Inboxes/ }).count(), 0);
      await back.click();
    }
    await one.page.getByRole('link', { name: /^My work/ }).waitFor();
    assert.equal(
      await one.page
        .getByRole('navigation', { name: 'Main' })
        .getByRole('link', { name: 'Settings', exact: true })
        .count(),
      links,
    );
    await one.context.close();
  }
});

/** Every page; what is made of the same parts as another one is not looked at again where that costs. */
async function pages() {
  const { queues, inboxes, agents } = await config();
  const tab = (name) => `inboxes/${inboxes[0].id}/${name}`;
  const one = [`queues/${queues[0].id}`, tab('look'), `agents/${agents[0].id}`];
  return {
    one,
    lists: ['centre', 'queues', 'inboxes', 'agents', tab('install'), tab('work'), `queues/que_${'0'.repeat(31)}1`],
    tabs: ['form', 'privacy'].map(tab),
  };
}

test('no violation with a fault and unsaved changes', async () => {
  const one = await admin('/settings');
  await one.page.locator('.version').waitFor();
  await one.go('agents');
  await one.page
    .getByRole('button', { name: /^Queues of/ })
    .first()
    .click();
  await one.page.getByRole('checkbox').first().waitFor();
  await one.page
    .getByRole('textbox', { name: /^Capacity of/ })
    .first()
    .fill('2000');
  await one.page.keyboard.press('Tab');
  await one.bar.waitFor();
  await accessibleInBothSchemes(one, 'a fault, the bar, the queues of an agent');
  await one.context.close();
});

/** Neither the page nor a part that scrolls in it goes to the side; tables and tabs may, in a box of their own. */
async function fits({ page }, what) {
  const wide = await page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll('.set, .form, .settop, .save')]
      .filter((e) => e.scrollWidth > e.clientWidth + 1)
      .map((e) => `${e.className || e.tagName} ${e.scrollWidth} > ${e.clientWidth}`),
  );
  assert.deepEqual(wide, [], what);
}

test('320 px wide: nothing is lost to the side', async () => {
  const one = await admin('/settings', { viewport: { width: 320, height: 640 }, hasTouch: true });
  await one.page.getByRole('heading', { level: 1 }).waitFor();
  await fits(one, 'list');
  await accessible(one, 'list, 320 px');
  const all = await pages();
  for (const path of [...all.lists, ...all.tabs, ...all.one]) {
    await one.go(path);
    await fits(one, path);
    if (all.one.includes(path)) await accessible(one, `${path}, 320 px`);
  }
  await one.go('agents');
  await one.page.getByRole('checkbox', { name: 'Select all shown' }).check();
  for (const name of ['Role', 'Queues', 'Capacity']) {
    await one.page.getByRole('button', { name, exact: true }).click();
    await one.page.getByText(new RegExp(`^${name} of \\d`)).waitFor();
    await fits(one, `${name} of several`);
    await accessible(one, `${name} of several, 320 px`);
    await one.page.keyboard.press('Escape');
  }
  await one.context.close();
});
