// Agents are imported from a CSV file, and invited by e-mail or with a file of links.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const FILE = [
  'Name;Login;E-mail;Role;Queues;Skills;Limit',
  'Jürgen Müller;jm;jm@posteo.example;Agent;Support, Sales: 2;German: 4;3',
  'Zoë Lefèvre;;help+zoe@posteo.example;Supervisor;Sales;;',
  'Jo Meier;JM;;;;;',
  'Kim Sato;kim;;;Suport;;',
].join('\r\n');

const open = (path, prepare) => place.open(path, { self: 'Lindiwe', calm: true, before: prepare });

async function choose({ page }, text, encoding = 'latin1') {
  const file = { name: 'agents.csv', mimeType: 'text/csv', buffer: Buffer.from(text, encoding) };
  await page.getByRole('button', { name: 'Import agents' }).click();
  await page.locator('dialog input[type=file]').setInputFiles(file);
  return page.getByRole('dialog');
}

async function look(one, name) {
  const { page } = one;
  const shot = (as) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/import-${as}.png` });
  const size = page.viewportSize();
  await accessible(one, name);
  await shot(name);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(one, name);
  await shot(`${name}-phone`);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(size);
}

const giveAccount = ({ centre, ids }, password = 'right') => {
  const server = { host: '127.0.0.1', port: centre.mail.smtp, user: 'help@shop.example', password };
  return centre.agents.Lindiwe.call('put_mail', {
    inbox: ids.shop,
    smtp: { ...server, from: 'help@shop.example' },
    imap: { ...server, port: centre.mail.imap, checked_by: 'none' },
  });
};

test('ci: imported agents get their links by e-mail, and a reply does not give a link away', async () => {
  const one = await open('/settings/members', async (s) => {
    await giveAccount(s);
    await s.centre.agents.Lindiwe.call('put_settings', { name: 'Nordlicht', invitation_inbox: s.ids.shop });
  });
  const { centre } = one;
  const { Lindiwe } = centre.agents;
  const { version } = await centre.config;
  const sheet = await choose(one, FILE);
  await sheet.getByText('New agents: 2. Changed: 0. Unchanged: 0.').waitFor();
  await sheet.getByText('Row 4: the username "jm" is also in row 2').waitFor();
  await sheet.getByText('Row 5: there is no queue "Suport"').waitFor();
  assert.equal((await centre.config).version, version);
  await sheet.getByRole('button', { name: 'Save agents' }).click();
  await sheet.getByRole('button', { name: 'Invite by e-mail (2)' }).click();
  await sheet.getByText('Invitations sent: 2.').waitFor();
  await sheet.getByRole('button', { name: 'Close' }).click();

  const sent = (await centre.mails()).find((mail) => mail.includes('To: <jm@posteo.example>'));
  const plain = sent.replace(/=\r\n/g, '');
  assert.match(plain, /Subject: Your invitation to Nordlicht[^]*Your sign-in name is jm\./);
  const [, link] = /\/login#link=3D(link_[\w-]+)/.exec(plain);
  const [, id] = /^Message-Id: (<.+>)/im.exec(plain);
  await centre.deliver(
    `From: jm@posteo.example\r\nSubject: Re: Invitation\r\nIn-Reply-To: ${id}\r\n\r\nIs this mine? ${link}\r\n`,
  );
  const { conv } = await until(async () => (await Lindiwe.call('list', { text: 'Invitation' })).rows[0], 'the reply');
  const history = JSON.stringify(await Lindiwe.call('history', { conv }));
  assert.match(history, /Is this mine/);
  assert.ok(!(history + JSON.stringify(await Lindiwe.call('audit'))).replaceAll('\\', '').includes(link.slice(-43)));
  assert.equal((await centre.ask('redeem', { link })).agent.name, 'Jürgen Müller');

  await choose(one, FILE);
  await sheet.getByText('New agents: 0. Changed: 0. Unchanged: 2.').waitFor();
  assert.equal(await sheet.getByRole('button', { name: 'Save agents' }).count(), 0);
  await one.leave();
});

test('a custom role named Admin survives its export, and the preview marks a promotion', async () => {
  const one = await open('/settings/agents', async ({ centre }) => {
    const { Lindiwe } = centre.agents;
    const { id } = await Lindiwe.call('put_role', { name: 'Admin', base: 'agent', scope: 'own', mask_contacts: true });
    await Lindiwe.call('put_agent', { name: 'Tom Weber', login: 'tom', role: 'agent', custom_role: id });
  });
  const download = one.page.waitForEvent('download');
  await one.page.getByRole('button', { name: 'Export', exact: true }).click();
  const exported = await readFile(await (await download).path(), 'utf8');
  assert.match(exported, /,tom,,Admin \(custom\),/);
  const sheet = await choose(one, exported.replace(' (custom)', ''), 'utf8'); // as release 0.4 wrote it
  assert.match(await sheet.getByText(/^New agents:/).textContent(), /^New agents: 0\. Changed: 0\./);
  await sheet.getByRole('button', { name: 'Close' }).click();

  await choose(one, 'username,name,role\nida,Ida,agent\ntom,,administrator\njo,Jo,admin');
  await sheet.getByText('Agents who get more rights: 1.').waitFor();
  await sheet.getByText('Row 4: "admin" can mean more than one role').waitFor();
  const first = await sheet.getByRole('row').nth(1).textContent();
  assert.match(first, /Higher role: Administrator.*Sees contact details.*Wider scope: All.*Tom Weber/);
  await look(one, 'gains');
  await one.leave();
});

test('the preview shows old values and kept roles, and the import leaves the own role', async () => {
  const one = await open('/settings/agents', async ({ centre }) => {
    const { Lindiwe } = centre.agents;
    const { id } = await Lindiwe.call('put_role', { name: 'Trainee', base: 'agent', scope: 'own' });
    await Lindiwe.call('put_agent', { name: 'Tom Weber', login: 'tom', role: 'agent', custom_role: id });
    await Lindiwe.call('put_agent', { name: 'Ida Berg', login: 'ida', role: 'agent', custom_role: id });
    await Lindiwe.call('put_agent', { name: 'Jo Meier', login: 'jo', role: 'supervisor' });
  });
  const named = async (name) => (await one.centre.config).agents.find((a) => a.name.startsWith(name));
  const { login } = await named('Lindiwe');
  const file = `username,role,alias\n${login},agent,Lin\ntom,agent,\nida,Agent (built-in),\njo,agent,`;
  const sheet = await choose(one, file);
  await sheet.getByText('Row 2 is your own account and keeps its role.').waitFor();
  await sheet.getByText(/keep their custom role.*Tom Weber \(row 3\).*"agent \(built-in\)"/).waitFor();
  const row = (name) => sheet.getByRole('row').filter({ hasText: name }).textContent();
  assert.match(await row('Ida Berg'), /All permissions of the role: Agent.*Before: Trainee.*After: Agent/);
  assert.match(await row('Jo Meier'), /Changed: Role.*Before: Supervisor.*After: Agent/);
  await look(one, 'changes');
  await sheet.getByRole('button', { name: 'Save agents' }).click();
  await sheet.getByText('Saved: 3 of 3.').waitFor();
  const [own, tom, ida] = await Promise.all(['Lindiwe', 'Tom Weber', 'Ida Berg'].map(named));
  assert.deepEqual([own.role, own.alias, !!tom.custom_role, !!ida.custom_role], ['administrator', 'Lin', true, false]);
  await one.leave();
});

test('without the setting the page offers links; with it, one agent is invited or the failure is explained', async () => {
  const one = await open('/settings/agents', (s) => giveAccount(s, 'wrong'));
  const { page, centre } = one;
  await page.getByRole('table').waitFor();
  await look(one, 'agents');
  const sheet = await choose(one, FILE);
  await sheet.getByRole('cell', { name: 'Zoë Lefèvre' }).waitFor();
  await look(one, 'preview');
  await sheet.getByRole('button', { name: 'Save agents' }).click();
  await sheet.getByText('Invitations by e-mail need an inbox').waitFor();
  await look(one, 'saved');
  const download = page.waitForEvent('download');
  await sheet.getByRole('button', { name: 'Export links (2)' }).click();
  const [, link] = /jm@posteo.*#link=(\S+)/.exec(await readFile(await (await download).path(), 'utf8'));
  const { agent } = await centre.ask('redeem', { link });
  assert.equal(agent.name, 'Jürgen Müller');
  await assert.rejects(centre.agents.Lindiwe.call('invite_agent', { agent: agent.id }), /mail_off/);

  await sheet.getByRole('link', { name: 'Choose the inbox' }).click();
  await page.getByLabel('Send invitations from').selectOption({ label: 'Nordlicht Outdoor' });
  await look(one, 'setting');
  await page.getByRole('button', { name: /^Save/ }).click();
  await until(async () => (await centre.config).settings.invitation_inbox, 'the setting');
  await page.getByRole('region', { name: 'Changes not saved' }).waitFor({ state: 'hidden' });
  await page.goto(`${one.url}/settings/agents/${agent.id}`);
  const invite = page.getByRole('button', { name: 'Invite by e-mail' });
  await invite.click();
  await page.getByText('The server refuses the sign-in').waitFor();
  await giveAccount(one);
  await invite.click();
  await page.getByText('The invitation was sent to jm@posteo.example.').waitFor();
  await look(one, 'panel');
  assert.equal((await centre.mails()).length, 1);
  await one.leave();
});

test('an import of 5,000 rows shows its progress, can be stopped, and goes on with the rest', async () => {
  const one = await open('/settings/agents');
  const rows = Array.from({ length: 5000 }, (_, i) => `a${i},Agent ${i},Support`);
  const text = ['login,name,queues', ...rows].join('\n');
  const sheet = await choose(one, text);
  await sheet.getByText('New agents: 5,000.').waitFor();
  await sheet.getByRole('button', { name: 'Save agents' }).click();
  await sheet.getByText(/^\d\d+ of 5,000$/).waitFor();
  await sheet.getByRole('button', { name: 'Stop import' }).click();
  await sheet.getByText('Import the file again to save the rest.').waitFor();
  const saved = (await one.centre.config).agents.filter((a) => /^Agent \d/.test(a.name));
  await sheet.getByRole('button', { name: 'Close' }).click();
  await one.page.getByRole('link', { name: `Open ${saved[0].name},` }).waitFor();
  await choose(one, text);
  await sheet.getByText(`Unchanged: ${saved.length}.`).waitFor();
  await one.leave();
});
