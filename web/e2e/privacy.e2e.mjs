// A supervisor answers a customer's requests: a copy of the data, and its erasure with the receipts.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
let one;
let page;
let contact;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** Opens Anna's page in a new centre, for the tests that follow. */
async function openCustomer() {
  const path = async (s) =>
    `/contacts/${(contact = (await s.centre.agents.Ines.call('view', { conv: s.anna })).row.contact)}`;
  one = await place.open(path, { self: 'Ines' });
  ({ page } = one);
}

const button = (name) => page.getByRole('button', { name, exact: true });

/** Pictures for people to look at, if SHOTS names a folder. */
async function shoot(name, of = page) {
  if (!process.env.SHOTS) return;
  for (const [look, colorScheme, width] of [
    ['phone', 'light', 360],
    ['dark', 'dark', 1280],
    ['light', 'light', 1280],
  ]) {
    await of.setViewportSize({ width, height: 800 });
    await of.emulateMedia({ colorScheme });
    await of.screenshot({ path: `${process.env.SHOTS}/${name}-${look}.png`, fullPage: true });
  }
}

async function exported() {
  const [file] = await Promise.all([page.waitForEvent('download'), button('Save file').click()]);
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

async function confirm() {
  assert.equal(await button('Erase permanently').isDisabled(), true);
  await page.getByLabel('I understand that this cannot be undone.').check();
  await button('Erase permanently').click();
}

test('ci: the export is a page in the customer’s language without notes, or JSON with them, and says if it is incomplete', async () => {
  await openCustomer();
  await button('Export data').waitFor();
  await shoot('customer');
  await button('Export data').click();
  await accessible(one, 'the export');
  await shoot('export');
  const { name, text } = await exported();
  assert.equal(name, `${contact}.html`);
  assert.doesNotMatch(text, /warehouse says/);
  const copy = await one.context.newPage();
  await copy.setContent(text);
  await copy.getByRole('heading', { name: /^Personenbezogene Daten: Anna-Lena/ }).waitFor();
  await copy.getByText('Packliste_NO-20931_Karton-2-von-2.pdf').waitFor();
  await accessible({ page: copy }, 'the exported page');
  await shoot('exported', copy);
  await copy.close();

  await button('Export data').click();
  await page.getByLabel(/JSON/).check();
  await page.getByLabel('Include the team’s notes').check();
  await page.route('**/export_contact', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'parley-left-out': '2' } });
  });
  const data = JSON.parse((await exported()).text);
  assert.equal(data.conversations[0].messages.filter((m) => m.note).length, 1);
  await page
    .getByRole('alert')
    .getByText(/incomplete.*may not read: 2/)
    .waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
});

test('ci: an erased customer’s page shows the receipt', async () => {
  await button('Erase customer').click();
  one.line.refuse.set('erase', { code: 'forbidden', message: 'Not allowed.' });
  await confirm();
  await page
    .getByRole('alert')
    .getByText(/queues that you do not see/)
    .waitFor();
  await accessible(one, 'the confirmation');
  await shoot('erase');
  one.line.refuse.clear();
  await button('Erase permanently').click();
  await page.getByRole('heading', { name: 'This customer was erased' }).waitFor();
  assert.equal(await page.getByText(/Anna-Lena/).count(), 0);
  await shoot('erased');
});

test('the page of a customer who writes again keeps the receipt', async () => {
  await openCustomer();
  await one.me.call('erase', { contact });
  await page.reload();
  await page.getByRole('heading', { name: 'This customer was erased' }).waitFor();
  await one.customers.anna.call('start', { text: 'Hello again', name: 'Petra Neu', email: 'petra@example.org' });
  await until(
    async () => (await one.centre.agents.Ines.call('list', { contact })).total > 0,
    'the new conversation is listed',
  );
  await page.reload();
  await page.getByRole('heading', { name: 'Petra Neu', level: 1 }).waitFor();
  await page.getByRole('heading', { name: 'Earlier data of this customer was erased' }).waitFor();
  await shoot('again');
});

test('export and erasure warn of another record with the same address', async () => {
  const { Ines } = one.centre.agents;
  const other = (await Ines.call('view', { conv: one.jurgen })).row.contact;
  await Ines.call('edit_contact', { contact: other, name: 'P. Neu', email: 'petra@example.org' });
  await until(async () => (await Ines.call('card', { contact })).maybe_same?.length > 0, 'the other record is found');
  await page.reload();
  for (const name of ['Export data', 'Erase customer']) {
    await button(name).click();
    await page
      .getByRole('dialog')
      .getByText(/^Other records have the same e-mail address/)
      .waitFor();
    await shoot('others');
    await page.keyboard.press('Escape');
  }
});

test('an agent who is writing reads that the conversation was erased, and the draft goes with it', async () => {
  const agent = await place.open(talk('anna'));
  await agent.page.locator('.conv textarea').first().fill('Dear Anna-Lena');
  const drafts = () =>
    agent.page.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith('parley.draft.')).length);
  await until(async () => (await drafts()) === 1, 'the draft is stored');
  await agent.centre.agents.Ines.call('erase', { conv: agent.anna });
  await agent.page.getByText(`#${agent.numbers.anna} was erased`).waitFor();
  await shoot('gone', agent.page);
  assert.equal(await drafts(), 0);
  assert.match(
    await agent.page.evaluate(() => document.activeElement.textContent),
    /^Its messages and your unsent drafts are permanently gone/,
  );
});

test('a conversation is erased from its menu, and deleted ones from their list', async () => {
  const { Ines } = one.centre.agents;
  for (const conv of [one.olu, one.done]) await Ines.call('delete', { conv });
  await page.goto(`${one.url}/all`);
  await button('Any status').click();
  await page.getByRole('menuitemradio', { name: 'Deleted' }).click();
  await button('Select all 2').click();
  await button('Erase permanently…').click();
  await page.getByRole('heading', { name: 'Erase 2 conversations permanently?' }).waitFor();
  await shoot('selection');
  await confirm();
  await page.getByText('2 erased').waitFor();

  await page.goto(one.url + talk('maryam')(one));
  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Erase permanently…' }).click();
  await confirm();
  await button('Show receipt').click();
  for (const who of ['maryam', 'olu', 'done']) {
    await page.getByRole('heading', { name: `Conversation #${one.numbers[who]}`, exact: true }).waitFor();
    await assert.rejects(Ines.call('view', { conv: one[who] }), /not_found/);
  }
  await page.getByText(contact).waitFor();
});

test('a receipt is found by the number of its conversation, by its customer, by who erased and by day', async () => {
  const find = page.getByLabel('Conversation number or customer identifier');
  const shows = (...want) =>
    until(async () => (await page.locator('.receipt h2').allTextContents()).join() === want.join(), want.join());
  await find.fill(`#${one.numbers.olu}`);
  await shows(`Conversation #${one.numbers.olu}`);
  await accessible(one, 'a receipt that was found');
  await shoot('receipt-found');
  await find.fill(` ${contact} `);
  await shows('Customer');
  await page.getByRole('combobox', { name: 'By' }).selectOption(one.centre.agents.Lindiwe.id);
  await page.getByText('No receipt found').waitFor();
  await page.getByRole('combobox', { name: 'By' }).selectOption(one.me.id);
  await shows('Customer');
  await page.getByLabel('End date').fill('2020-12-20');
  await page.getByText('No receipt found').waitFor();
  await page.goto(`${one.url}/erasures?find=Anna`);
  await page.getByText('Receipts have no names or addresses.').waitFor();
  await page.goto(`${one.url}/erasures`);
});

test('the audit log has the erasures, and a look at a customer’s page opens no conversation', async () => {
  const entries = async (kind) => (await one.centre.agents.Lindiwe.call('audit', { kind })).entries;
  assert.deepEqual(
    (await entries('observed')).filter((e) => e.conv === one.anna),
    [],
  );
  const admin = await place.open('/settings/audit?kind=removal', {
    self: 'Lindiwe',
    before: (s) => s.centre.agents.Ines.call('erase', { conv: s.anna }),
  });
  await admin.page.getByRole('link', { name: `Erased conversation #${admin.numbers.anna}` }).waitFor();
  await shoot('audit', admin.page);
});

test('a receipt names nodes, backups and tables, and follows the erasure to its end', async () => {
  const at = one.centre.now() - 86_400_000;
  const log = '5c1e07aa-9b3f12d0-000001-77e0c2a4';
  const backups = [
    { name: log, at, path: `s3://acme-backups/parley/log/${log}`, log: true },
    { name: '2026-03-01', at, path: 'node-a:/backups/nightly' },
  ];
  const cluster = (state) =>
    one.line.amend.set('erasures', ({ erasures }) => ({ erasures: [{ ...erasures[0], backups, ...state }] }));
  const tables = (erased) => [
    { path: 's3://acme-analytics/parley', erased },
    { path: 'laptop:/home/ida/tables', erased: false },
  ];
  cluster({ done: false, nodes: ['node-b', 'node-c'], tables: tables(false) });
  await page.reload();
  await page.getByText('node-b, node-c').waitFor();
  await page.getByText('node-a:/backups/nightly').waitFor();
  await page.getByText('Continuous backup since').waitFor();
  await page.getByText(/stays until the tables are next written\s*s3:\/\/acme-analytics/).waitFor();
  cluster({ done: true, nodes: [], lost: ['node-c'], tables: tables(true) });
  one.line.cut(); // the next connection brings a whole value
  await page.getByText('Erased on all nodes').waitFor();
  await page.getByText(/Erased there too\s*s3:\/\/acme-analytics/).waitFor();
  await accessible(one, 'the receipts');
  await shoot('erasures');
  await page.setViewportSize({ width: 320, height: 640 });
  await narrow(one, 'the receipts');
});

test('an administrator sets how long an inbox keeps conversations', async () => {
  const admin = await place.open((s) => `/settings/inboxes/${s.ids.shop}/privacy`, { self: 'Lindiwe' });
  await admin.page.getByLabel('Retention period').fill('90');
  await shoot('retention', admin.page);
  const stored = async () => (await admin.centre.config).inboxes.find((i) => i.id === admin.ids.shop).retention_days;
  const save = admin.page.getByRole('button', { name: 'Save', exact: true });
  await admin.page.keyboard.press('Control+s');
  await admin.page.getByText(/kept for 90 days and then erased permanently/).waitFor();
  await admin.page.getByText('older already: about 0').waitFor();
  await accessible(admin, 'the question about retention');
  await shoot('retention-ask', admin.page);
  await admin.page.keyboard.press('Enter');
  await admin.page.getByRole('dialog').waitFor({ state: 'detached' });
  assert.ok(!(await stored()));
  await save.click();
  await admin.page.getByRole('button', { name: 'Save and erase' }).click();
  await until(async () => (await stored()) === 90, 'the period is stored');
  await admin.page.getByText('1 change saved').waitFor();

  await admin.page.getByLabel('Retention period').fill('100');
  await save.click();
  await until(async () => (await stored()) === 100, 'a longer period is stored without a question');
});
