import { Refusal, type SendCommand } from '@parley/client';
import { expect, test } from 'vitest';
import { guessed } from '../../files/examples.setup';
import { writeAgents } from './agentExport';
import { readAgents } from './agentImport';
import { changedColumns, previewIn } from './agentPreview';
import type { Agent, Config, Team } from './config';
import { gainsIn } from './gains';
import { saveAgents } from './saveAgents';

const ana: Agent = {
  id: 'agt_1',
  name: 'Ana',
  login: 'ana',
  email: 'Ana@shop.example',
  role: 'administrator',
  limit: 2,
  ticket_limit: 3,
  queues: [{ queue: 'que_1', rank: 2 }],
  skills: [{ name: 'German', level: 4 }],
};
const config = {
  version: 7,
  agents: [ana],
  queues: [
    { id: 'que_1', name: 'Sales' },
    { id: 'que_2', name: 'Level 2' },
    { id: 'que_3', name: 'Returns, Köln' },
    { id: 'que_4', name: 'Old', archived: true },
  ],
} as Config;

const FILE =
  'Our agents\r\n\r\nName;Sign-in name;E-Mail;Role;Queues;Skills;Limit;Room\r\n' +
  'Jürgen Müller;JM;jm@shop.example;Supervisor;"level 2; Returns, Köln: 3, Sales 2";French 3|Office 365;0,00;12\r\n';

test.each([
  ['UTF-8 with a BOM', Buffer.from(`\uFEFF${FILE}`)],
  ['UTF-16', Buffer.from(`\uFEFF${FILE}`, 'utf16le')],
  ['Windows-1252', Buffer.from(FILE, 'latin1')],
])('a file in %s is read, and changes nothing when it is read again', (_, bytes) => {
  const found = readAgents(guessed(bytes), config)!;
  const agent = {
    id: '',
    name: 'Jürgen Müller',
    login: 'jm',
    email: 'jm@shop.example',
    role: 'supervisor',
    limit: 0,
    queues: [
      { queue: 'que_2', rank: 1 },
      { queue: 'que_3', rank: 3 },
      { queue: 'que_1', rank: 2 },
    ],
    skills: [
      { name: 'French', level: 3 },
      { name: 'Office 365', level: 1 },
    ],
  } as Agent;
  expect(found).toEqual({
    rows: [{ row: 4, change: 'new', agent }],
    faults: [],
    ignored: ['Room'],
    newSkills: ['French', 'Office 365'],
    newTeams: [],
    emptied: {},
  });
  expect(readAgents(FILE, { ...config, agents: [{ ...agent, id: 'agt_2' }] })!.rows[0]!.change).toBe('same');
});

test('a name is the same however its accents are stored', () => {
  const agents = [{ ...ana, name: 'Zo\u00eb' }];
  expect(readAgents('login,name\nana,Zoe\u0308', { ...config, agents })!.rows[0]!.change).toBe('same');
});

test('an agent is found by the address, and keeps what the file does not say', () => {
  const read = (text: string) => readAgents(text, config)!.rows[0];
  expect(read('login,queues,skills\nANA,sales,german')).toEqual({ row: 2, change: 'same', agent: ana });
  expect(read('email,role,queues,limit\nAna@shop.example,,,')!.agent).toEqual({ ...ana, queues: [], limit: -1 });
  expect(read('email,name\nBo@shop.example,Bo')!.agent).toMatchObject({ login: 'bo@shop.example', role: 'agent' });
  expect(readAgents('name,role\nAna,agent', config)).toBeUndefined();
});

test.each([
  ['First name,Last name', 'Ida,Berg', 'Ida Berg'],
  ['Last Name [Required],First Name [Required]', 'Berg,Ida', 'Ida Berg'],
  ['Name,Vorname', 'Berg,Ida', 'Ida Berg'],
  ['Nom,Prénom', 'Berg,Ida', 'Ida Berg'],
  ['Nombre,Apellidos', 'Ida,Berg Paz', 'Ida Berg Paz'],
  ['Name,First name', 'Ida Berg,Ida', 'Ida Berg'],
  ['displayName,givenName,surname', 'Ida B.,Ida,Berg', 'Ida B.'],
  ['Name,First name,Last name', ',Ida,Berg', 'Ida Berg'],
])('the name in the columns %s', (titles, cells, name) => {
  const found = readAgents(`${titles},Email\n${cells},ida@shop.example`, config);
  expect(found).toMatchObject({ rows: [{ agent: { name } }], faults: [], ignored: [] });
});

test.each([
  [
    ['Tier 1, Tier 2', 'Windows 11'],
    ['Tier 1: 1, Tier 2: 1', 'Windows 11: 1'],
  ],
  [
    ['Stufe 3', 'Stufe 1, Stufe 2'],
    ['Stufe 3: 1', 'Stufe 1: 1, Stufe 2: 1'],
  ],
  [
    ['Line 1: 4', 'Line 2'],
    ['Line 1: 4', 'Line 2: 1'],
  ],
  [['Tier 2, French 2, German 3'], ['Tier 2: 1, French: 2, German: 3']],
  [['German 2, German 4', 'French: 7', 'French, French'], ['French: 1']],
])('numbers behind the skills %j', (cells, want) => {
  const file = `login,name,skills\n${cells.map((cell, n) => `a${n},A,"${cell}"`).join('\n')}`;
  const { rows, faults } = readAgents(file, config)!;
  expect(rows.map(({ agent }) => agent.skills!.map((s) => `${s.name}: ${s.level}`).join(', '))).toEqual(want);
  expect(faults).toHaveLength(cells.length - want.length);
  const saved = { ...config, agents: [ana, ...rows.map(({ agent }) => agent)] };
  expect(readAgents(file, saved)!.rows.map((r) => r.change)).toEqual(want.map(() => 'same'));
});

test('faulty rows are named and left out', () => {
  const found = readAgents(
    [
      'login,name,email,role,queues,skills,limit',
      'bo,Bo',
      'BO,Another Bo',
      'cy,Cy,,,Sails',
      'di,Di,,,Old',
      'ed',
      ',Flo',
      'gus,Gus,gus(at)shop',
      'hal,Hal,,boss',
      'ida,Ida,,,Sales: 101',
      'jo,Jo,,,,German 7',
      'kim,Kim,,,,,1.5',
    ].join('\n'),
    config,
  )!;
  expect(found.rows.map((r) => r.agent.name)).toEqual(['Bo']);
  expect(found.faults).toEqual([
    { row: 3, what: 'twice', name: 'bo', other: 2 },
    { row: 4, what: 'queue', name: 'Sails' },
    { row: 5, what: 'queue', name: 'Old' },
    { row: 6, what: 'noName', name: 'ed' },
    { row: 7, what: 'noLogin', name: '' },
    { row: 8, what: 'value', name: 'gus(at)shop', column: 'email' },
    { row: 9, what: 'role', name: 'boss' },
    { row: 10, what: 'value', name: 'Sales 101', column: 'queues' },
    { row: 11, what: 'value', name: 'German 7', column: 'skills' },
    { row: 12, what: 'value', name: '1.5', column: 'limit' },
  ]);
});

test('saving keeps the change of somebody else, goes on after a refused row, and ends with the own account', async () => {
  let server = config;
  const written: Agent[] = [];
  const call = (async (cmd: string, body: Agent & { expect: number }) => {
    if (cmd === 'config') return server;
    if (body.expect !== server.version) throw new Refusal({ code: 'config_changed', message: '' });
    if (body.login === 'cy') throw new Refusal({ code: 'login_taken', message: '' });
    written.push(body);
    const { version } = server;
    server = { ...server, version: version + 2, agents: [{ ...ana, ticket_limit: 9 }] };
    return { id: `agt_${body.login}`, version: version + 1 };
  }) as SendCommand;
  const steps: number[] = [];
  const saved = await saveAgents({
    call,
    config,
    file: 'login,name,role\nana,Anna,agent\ncy,Cy,agent\nbo,Bo,admin',
    self: ana.id,
    stop: new AbortController().signal,
    progress: (done) => steps.push(done),
  });
  expect(written).toMatchObject([{ login: 'bo' }, { name: 'Anna', role: 'administrator', ticket_limit: 9 }]);
  expect(saved).toMatchObject({ rows: [{ agent: { id: 'agt_bo' } }, { row: 2 }], refused: [{ row: 3 }] });
  expect(steps).toEqual([1, 2, 3]);
});

test('a row without a sign-in name makes no second account for the address of an earlier row', () => {
  const found = readAgents(
    'name,login,email\nCy,cy,cy@shop.example\nCy,,CY@shop.example\nDi,di,cy@shop.example',
    config,
  )!;
  expect(found.rows.map((r) => r.agent.login)).toEqual(['cy', 'di']);
  expect(found.faults).toEqual([{ row: 3, what: 'sharedEmail', name: 'CY@shop.example' }]);
});

test.each([
  ['auditor', 'changed administrator rol_1'],
  ['Former', 'same administrator rol_2'],
  ['administrator', 'same administrator rol_2 customRole'],
  ['Administrator (built-in)', 'changed administrator '],
  ['former (custom)', 'same administrator rol_2'],
  ['agent', 'changed agent '],
  ['Trainee', undefined],
])('the role %s for an agent who has a custom role', (cell, want) => {
  const roles: Config['roles'] = [
    { id: 'rol_1', name: 'Auditor', base: 'administrator', scope: 'all' },
    { id: 'rol_2', name: 'Former', base: 'administrator', scope: 'all', archived: true },
    { id: 'rol_3', name: 'Trainee', base: 'agent', scope: 'own', archived: true },
  ];
  const agents = [{ ...ana, custom_role: 'rol_2' }];
  const [row] = readAgents(`login,role\nana,${cell}`, { ...config, roles, agents })!.rows;
  expect(row && [row.change, row.agent.role, row.agent.custom_role, row.kept ?? []].flat().join(' ')).toBe(want);
});

test.each([
  ['agent', '', 'ownRole'],
  ['Auditor', '', 'ownRole'],
  ['Admin', '', undefined],
  ['administrator', 'rol_1', 'ownRole'],
  ['administrator (built-in)', 'rol_1', 'ownRole'],
])('the role %s does not change the own account with the custom role %j', (cell, custom, kept) => {
  const roles: Config['roles'] = [{ id: 'rol_1', name: 'Auditor', base: 'administrator', scope: 'all' }];
  const own: Agent = { ...ana, custom_role: custom, access: 'own_queues' };
  const { rows } = readAgents(`login,role,limit\nana,${cell},5`, { ...config, roles, agents: [own] }, own.id)!;
  expect(rows).toEqual([{ row: 2, change: 'changed', agent: { ...own, limit: 5 }, kept }]);
});

const bo: Agent = { id: 'agt_2', name: 'Bo', login: 'bo', role: 'agent', limit: -1 };
const teams: Team[] = [
  { id: 'tem_1', name: 'North, East', members: [ana.id, bo.id], supervisors: [ana.id] },
  { id: 'tem_2', name: 'Former', members: [ana.id], archived: true },
];

test('teams and aliases are read, and missing teams are named', () => {
  const file = [
    'Username,Name,Public alias,Role,Team,Supervised teams',
    'ana,,,,"north, east","North, East"',
    'bo,,Max,,Team 2,',
    'cy,Cy,,supervisor,"team 2; North, East",Nights',
    'di,Di,,,,Nights',
    'ed,Ed,,,Former,',
  ].join('\n');
  const found = readAgents(file, { ...config, agents: [ana, bo], teams })!;
  expect(found.rows.map((r) => [r.change, r.agent.alias, r.teams])).toEqual([
    ['same', undefined, { members: ['North, East'], supervisors: ['North, East'] }],
    ['changed', 'Max', { members: ['Team 2'], supervisors: [] }],
    ['new', undefined, { members: ['Team 2', 'North, East'], supervisors: ['Nights'] }],
  ]);
  expect(found.newTeams).toEqual(['Team 2', 'Nights']);
  expect(found.faults).toEqual([
    { row: 5, what: 'notSupervisor', name: 'Nights' },
    { row: 6, what: 'value', name: 'Former', column: 'members' },
  ]);
});

test('the values that empty cells remove are counted', () => {
  const file = 'username,name,email,role,alias,queues,teams\nana,,,,,,\nbo,,,,,,\ncy,Cy,,,,,';
  expect(readAgents(file, { ...config, agents: [ana, bo], teams })!.emptied).toEqual({ queues: 1, members: 2 });
});

test.each([
  ['role\nana,agent', 'role: -Administrator +Agent'],
  ['email,limit,alias\nana,a@shop.example,,Max', 'alias: +Max; email: -Ana@shop.example +a@shop.example; limit: -2'],
  ['queues,skills\nana,"Sales, Level 2",German 5', 'queues: Sales: 2 +Level 2: 1; skills: -German: 4 +German: 5'],
  ['teams\nana,South', 'members: -North, East +South'],
  ['name,teams\ncy,Cy,South', ''],
])('the preview of %j has the old and the new values', (file, want) => {
  const centre = { ...config, teams };
  const cells = previewIn(centre)(readAgents(`login,${file}`, centre)!.rows[0]!);
  const signs = { added: '+', removed: '-' };
  const shown = changedColumns(cells).map(
    (column) => `${column}: ${cells[column].map(({ text, change }) => (change ? signs[change] : '') + text).join(' ')}`,
  );
  expect(shown.join('; ')).toBe(want);
});

test('an export changes nothing when it is imported, and the template has every column', () => {
  const roles: Config['roles'] = [{ id: 'rol_1', name: 'Trainee', base: 'agent', scope: 'own' }];
  const queues = [{ queue: 'que_2' }, { queue: 'que_3', rank: 4 }, { queue: 'que_4', rank: 1 }];
  const skills = [{ name: 'Tier 1', level: 2 }];
  const agents = [ana, { ...bo, name: '=Bo "B"; Jr', alias: 'Max', custom_role: 'rol_1', limit: 0, queues, skills }];
  const centre = { ...config, agents, roles, teams };
  const found = readAgents(writeAgents(agents, centre), centre)!;
  expect(found).toMatchObject({ rows: [{ change: 'same' }, { change: 'same' }], faults: [], ignored: [] });
  const [, moved] = readAgents(writeAgents(agents, centre), { ...centre, agents: [] })!.rows;
  expect(moved!.agent).toMatchObject({ name: '=Bo "B"; Jr', alias: 'Max', custom_role: 'rol_1', limit: 0, skills });
  expect(readAgents(writeAgents([], centre), centre)).toMatchObject({ rows: [], faults: [], ignored: [] });
});

test('teams are saved after their agents and before the own account, and keep who is not in the file', async () => {
  const centre = { ...config, agents: [ana, bo], teams: [{ ...teams[0]!, members: ['agt_9', ana.id, bo.id] }] };
  const written: string[] = [];
  let { version } = centre;
  const call = (async (cmd: string, body: Team & Agent & { expect: number }) => {
    if (cmd === 'config') return { ...centre, version };
    if (body.expect !== version) throw new Refusal({ code: 'config_changed', message: '' });
    if (body.name === 'Full') throw new Refusal({ code: 'invalid', message: '' });
    written.push(`${body.name} ${body.members ?? ''}`.trim());
    return { id: body.id || `agt_${body.login}`, version: (version += 1) };
  }) as SendCommand;
  const file = 'login,name,teams\nana,Anna,South\nbo,Bo,"North, East"\ncy,Cy,South|Full';
  const stop = new AbortController().signal;
  const saved = await saveAgents({ call, config: centre, file, self: ana.id, stop, progress: () => {} });
  expect(written).toEqual(['Cy', 'North, East agt_9,agt_2', 'South agt_cy,agt_1', 'Anna']);
  expect(saved).toMatchObject({ refused: [], refusedTeams: [{ name: 'Full' }] });
});

const LOOKALIKES: Config['roles'] = [
  { id: 'rol_1', name: 'Admin', base: 'agent', scope: 'own', mask_contacts: true, permissions: ['conversation.note'] },
  { id: 'rol_2', name: 'Supervisor', base: 'agent', scope: 'team', permissions: ['conversation.note', 'contact.edit'] },
  { id: 'rol_3', name: 'Agent', base: 'administrator', scope: 'all' },
  { id: 'rol_4', name: 'Agent (custom)', base: 'agent', scope: 'own' },
];

test.each([
  ['Admin', 'agent rol_1'],
  ['admin (custom)', 'agent rol_1'],
  ['ADMIN', 'ambiguousRole'],
  ['admin', 'ambiguousRole'],
  ['Admin (built-in)', 'administrator undefined'],
  ['administrator', 'administrator undefined'],
  ['Supervisor', 'agent rol_2'],
  ['supervisor', 'ambiguousRole'],
  ['supervisor (built-in)', 'supervisor undefined'],
  ['Agent', 'ambiguousRole'],
  ['Agent (custom)', 'ambiguousRole'],
  ['administrator (custom)', 'role'],
])('the role %s beside custom roles with such names', (cell, want) => {
  const { rows, faults } = readAgents(`login,name,role\ncy,Cy,${cell}`, { ...config, roles: LOOKALIKES })!;
  expect(faults[0]?.what ?? `${rows[0]!.agent.role} ${rows[0]!.agent.custom_role}`).toBe(want);
});

test.each([
  ['North, East', 'ambiguous'],
  ['""North, East""', 'North, East'],
  ['""North"", ""East""', 'North + East'],
  ['East\nNorth\n\nWest', 'East + North + West'],
])('the teams %j where each is a team', (cell, want) => {
  const all = ['North', 'East', 'North, East'].map((name, n) => ({ id: `tem_${n}`, name }));
  const { rows, faults } = readAgents(`login,teams\nana,"${cell}"`, { ...config, teams: all })!;
  expect(faults[0]?.what ?? rows[0]!.teams!.members!.join(' + ')).toBe(want);
});

test.each([
  ['role\nbo,administrator', 'role Administrator; scope All'],
  ['role\nbo,Admin', ''],
  ['role\ncy,administrator', 'role Administrator; builtIn Administrator; unmasked; scope All'],
  ['role,teams\ncy,Supervisor,South', 'unmasked; permissions contact.edit; scope Team; teams South'],
  ['role\ncy,Agent (built-in)', 'builtIn Agent; unmasked; scope Queues'],
  ['role\ndi,agent (built-in)', 'builtIn Agent'],
  ['role\nana,agent (built-in)', ''],
  ['email,queues,teams\nbo,bo@shop.example,Sales,South', 'email bo@shop.example; queues Sales'],
  ['supervised teams,queues\nana,"South, North, East",Level 2', 'supervises South'],
  ['name,email,queues\ned,Ed,ed@shop.example,Sales', ''],
  ['name,role\ned,Ed,administrator', 'role Administrator; scope All'],
])('the gains of %j', (file, want) => {
  const cy = { ...bo, id: 'agt_3', login: 'cy', custom_role: 'rol_1' };
  const di = { ...ana, id: 'agt_4', login: 'di', custom_role: 'rol_3' };
  const centre = { ...config, agents: [ana, bo, cy, di], roles: LOOKALIKES, teams };
  const gains = gainsIn(centre)(readAgents(`login,${file}`, centre)!.rows[0]!);
  expect(gains.map(({ what, names }) => [what, ...names].join(' ')).join('; ')).toBe(want);
});

test('saving does not give back a role that somebody has taken away since the preview', async () => {
  const admins = ['bo', 'cy', 'di'].map((login) => ({ ...ana, id: `agt_${login}`, name: login, login }));
  const demoted = admins.map((a) => (a.login === 'di' ? a : { ...a, role: 'agent' }));
  const written: string[] = [];
  const call = (async (cmd: string, body: Agent & { expect: number }) => {
    if (cmd === 'config') return { ...config, version: 9, agents: demoted };
    if (body.expect !== 9) throw new Refusal({ code: 'config_changed', message: '' });
    written.push(body.name);
    return { version: 10 };
  }) as SendCommand;
  const saved = await saveAgents({
    call,
    config: { ...config, agents: admins },
    file: 'login,name,role\nbo,Bob,administrator\ncy,cy,administrator\ndi,Diana,administrator',
    self: ana.id,
    stop: new AbortController().signal,
    progress: () => {},
  });
  expect(written).toEqual(['Diana']);
  expect(saved.refused).toMatchObject([{ row: 2, error: { code: 'config_changed' } }]);
});
