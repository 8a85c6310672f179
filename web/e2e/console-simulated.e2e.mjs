// The simulated consoles of `parley bench centre` send what the real one sends. After a change of what a page requests,
// change bench/people/console*.go too.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { desk } from './lib/consoleFixture.mjs';
import { largeCentre } from './lib/largeCentre.mjs';
import { until } from './lib/listen.mjs';

/** The actions of people, of which only the names are compared. */
const ACTIONS = new Set(['presence', 'accept', 'history', 'typing', 'marks', 'send', 'note', 'resolve']);
/** A client sends `ping` after a long silence, and `view` if an answer has overtaken its event. */
const BY_TIMING = new Set(['ping', 'view']);
/** Fields whose values differ between runs. */
const VARYING = new Set(['sub', 'token', 'since', 'until', 'rated_since', 'ended_since']);

/** Sorts fields, replaces ids and times, and leaves out defaults. */
function normalize(name, value) {
  if (VARYING.has(name)) return '*';
  if (name === 'resume' || value === 0 || value?.length === 0 || (name === 'export' && !value)) return undefined;
  if (typeof value === 'string') return value.replace(/_[0-9a-f]{32}$/, '');
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)));
}

/** Returns the different requests among some frames. */
function requests(frames) {
  const texts = frames
    .filter(({ cmd }) => !BY_TIMING.has(cmd))
    .map(({ cmd, body }) => (ACTIONS.has(cmd) ? cmd : `${cmd} ${JSON.stringify(body, normalize)}`));
  return [...new Set(texts)].sort();
}

/** Runs a small benchmark, and returns what its consoles have sent. A slow machine needs a longer run for the rare requests. */
async function simulate(seconds = 2) {
  const folder = await mkdtemp(join(tmpdir(), 'parley-record-'));
  const file = join(folder, 'frames');
  const args = `bench centre --agents 10 --queues 1 --conversations 15 --speed 100 --duration ${seconds}s --no-small --no-kill`;
  try {
    await promisify(execFile)(process.env.PARLEY_BINARY, [...args.split(' '), '--record', file]);
    const sent = (await readFile(file, 'utf8')).trim().split('\n').map(JSON.parse);
    const complete = ['note', 'close'].every((cmd) => sent.some(({ frame }) => frame.cmd === cmd));
    return complete || seconds >= 16 ? sent : await simulate(2 * seconds);
  } finally {
    await rm(folder, { recursive: true });
  }
}

let fixture, simulated;
before(async () => {
  simulated = simulate();
  simulated.catch(() => {}); // the tests report it
  fixture = await desk();
});
after(() => fixture?.close());

async function compare(one, kind) {
  const wanted = requests((await simulated).filter(({ page }) => page === kind).map(({ frame }) => frame));
  const complete = () => wanted.every((request) => requests(one.line.said).includes(request));
  await until(() => complete() && one.line.answered(), 'all requests').catch(() => {}); // the assertion shows what is missing
  assert.deepEqual(requests(one.line.said), wanted);
  await one.leave();
}

/** Opens a page of Sam in a centre like that of the benchmark: it has live chats, and too many agents to load them all. */
const open = (path, person, more = () => {}) =>
  fixture.open(path, {
    self: 'Sam',
    calm: true,
    async before(scene) {
      const { centre, ids } = scene;
      const { agents, queues } = await largeCentre(scene, { agents: 200, queues: 3 });
      const queue = queues[0].id;
      ids.live = (await centre.put('inbox', 'Live', { queue, style: 'live', anonymous: true, rating: true })).id;
      await centre.hire('Sam Okafor', { limit: 2, queues: [{ queue }], ...person });
      await more(centre, agents);
    },
  });

test('ci: a simulated agent sends what the console sends', async () => {
  const one = await open('/work', {});
  const { page, box, line, centre, ids } = one;
  await page.getByRole('button', { name: /Change status$/ }).click();
  await page.getByRole('menuitemradio', { name: /^Online/ }).click();
  await until(() => line.sent('list').some((body) => body.kind === 'ticket'), 'the pane without a conversation');
  for (const name of ['Ada', 'Bo']) {
    const customer = await centre.customer(ids.live);
    const { conv } = await customer.call('start', { text: 'Hello', name });
    await page
      .locator('section.offer', { hasText: name })
      .getByRole('button', { name: /^Accept/ })
      .click();
    await until(() => line.sent('viewing').some((body) => body.conv === conv), 'the open conversation');
    for (const tab of ['Note', 'Reply']) {
      await page.getByRole('tab', { name: tab }).click();
      await box.fill('One moment, please.');
      await box.press('Enter');
    }
    await customer.call('send', { conv, text: 'Thank you' });
    await page.locator('.log').getByText('Thank you').waitFor();
    const opened = line.sent('open').length;
    if (name === 'Ada') await customer.call('end', { conv });
    else await page.getByRole('button', { name: 'Resolve', exact: true }).click();
    await until(() => line.sent('open').length > opened, 'the end of the conversation');
  }
  await compare(one, 'agent');
  // What the benchmark sends for two conversations. Depending on the order of pushes, a page adds `view`.
  for (const [name, most] of Object.entries({ subscribe: 10, card: 2, history: 2, open: 4, view: 6 })) {
    const { length } = line.said.filter(({ cmd }) => cmd === name);
    assert.ok(length <= most, `${name} was sent ${length} times`);
  }
});

test('ci: a simulated supervisor sends what the wall of a team sends', async () => {
  const team = (centre, agents) =>
    centre.agents.Lindiwe.call('put_team', {
      id: `tem_${'1'.repeat(32)}`,
      name: 'Mornings',
      members: agents.slice(0, 25).map(({ id }) => id),
      supervisors: [centre.agents.Sam.id],
    });
  const one = await open('/wall', { role: 'supervisor', access: 'own_queues' }, team);
  await compare(one, 'supervisor');
});

test('ci: a simulated wall sends what the wall of the whole centre sends', async () => {
  await compare(await open('/wall', { role: 'supervisor', access: 'all_queues', queues: [] }), 'wall');
});
