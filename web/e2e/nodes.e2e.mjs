// Three nodes as three processes: a customer at one, an agent at another, and nodes that are killed while they talk.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { person } from './lib/browser.mjs';
import { AWAY, centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { look } from './lib/look.mjs';
import { png } from './lib/picture.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let anna;
let marta;
let nodes;

before(async () => {
  const env = { PARLEY_LIMITS_PING: '5s' }; // after three fifths of it a page asks whether there is anybody
  place = await centre({ args: ['--nodes', '3'], env });
});
after(() => place.close(AWAY));

const TALK = [
  'Does it hold?',
  'We will see.',
  'Are you new?',
  'We are four.',
  'One is gone.',
  'And here we are.',
  'Nobody told you, and yet.',
  'This one.',
  'I heard it.',
  'Now mine is.',
  'Still here.',
];

/** The node that somebody's page is connected to. */
const at = (one) => place.demo.nodes.find(({ url }) => new URL(url).port === new URL(one.gateway()).port);
const node = (name) => nodes.page.getByRole('region', { name: `Node ${name}` });

async function said(by, to, text) {
  await by.say(text);
  await to.line(text).waitFor();
}

test('a customer at one node and an agent at another talk', async () => {
  anna = await place.visitor();
  marta = await place.agent(0);
  assert.notEqual(new URL(anna.page.url()).port, new URL(marta.page.url()).port);
  await marta.presence('Online');
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Does it hold?' });
  await marta.accept();
  await said(marta, anna, 'We will see.');
});

test('the page of nodes shows where everything lives', async () => {
  nodes = await person(place.browser);
  await nodes.page.goto(place.demo.nodes_url);
  await nodes.page.getByText('any one may fail').waitFor();
  for (const what of ['Marta Kowalczyk', 'Support']) await nodes.page.getByText(what, { exact: true }).waitFor();
  for (const one of place.demo.nodes) await node(one.name).getByText(/held$/).waitFor();
  await accessible(nodes, 'the page of nodes');
});

test('the actor of their conversation crashes: a new one has its state, and they talk on', async () => {
  await nodes.page
    .getByRole('button', { name: /^Crash #/ })
    .first()
    .click();
  const restart = nodes.page.getByRole('status').filter({ hasText: 'crashed' });
  const [, crashed, restarted] = (await restart.innerText()).match(/crashed: (.+)\.[^]+ms: (.+)\./);
  assert.match(crashed, /^open, at event \d+$/);
  assert.equal(restarted, crashed);
  await said(anna, marta, 'Are you new?');
  await accessible(nodes, 'the page of nodes after a crash');
});

test('a node is added, gets shards, and is removed again', async () => {
  await nodes.page.getByRole('button', { name: 'Add a node' }).dblclick();
  await node('d')
    .locator('.share b')
    .getByText(/^[1-9]/)
    .waitFor({ timeout: 90_000 });
  assert.equal(await node('e').count(), 0);
  await said(marta, anna, 'We are four.');
  await node('d').getByRole('button', { name: 'Remove' }).click();
  await node('d').waitFor({ state: 'detached', timeout: 90_000 });
  await nodes.page.getByText('any one may fail').waitFor({ timeout: 90_000 });
});

test('a node that serves neither of them is killed: they do not notice', async () => {
  await node('c').getByRole('button', { name: 'Kill' }).click();
  await node('c').getByText('down', { exact: true }).waitFor();
  await said(anna, marta, 'One is gone.');
  await said(marta, anna, 'And here we are.');
  await node('c').getByRole('button', { name: 'Start again' }).click();
  await nodes.page.getByText('any one may fail').waitFor({ timeout: 90_000 });
});

test('the customer’s own node is frozen while the customer only listens: the next line comes through another one', async () => {
  await anna.page.evaluate(() => (window.stayed = true));
  const { pid, name } = at(anna);
  process.kill(pid, 'SIGSTOP');
  try {
    await said(marta, anna, 'Nobody told you, and yet.');
    assert.notEqual(at(anna).name, name);
    // Files go where the chat goes, not to where her page is from.
    await anna.attach({ name: 'pole.png', mimeType: 'image/png', buffer: png(40, 30) });
    await anna.frame.getByRole('list', { name: 'Files to send' }).getByText(/ B$/).waitFor();
    await anna.say('This one.');
    await marta.page.getByRole('button', { name: 'Picture: pole.png' }).locator('img').waitFor();
    await anna.frame.getByRole('img', { name: 'pole.png' }).waitFor();
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await said(anna, marta, 'I heard it.');
  await nodes.page.getByText('any one may fail').waitFor({ timeout: 90_000 });
});

test('the customer’s own node is killed: the chat goes on at another, without a reload', async () => {
  const { name } = at(anna);
  await node(name).getByRole('button', { name: 'Kill' }).click();
  await node(name).getByText('down', { exact: true }).waitFor();
  await said(anna, marta, 'Now mine is.');
  await said(marta, anna, 'Still here.');
  assert.deepEqual(await anna.lines(), TALK);
  assert.equal(await anna.page.evaluate(() => window.stayed), true);
  await node(name).getByRole('button', { name: 'Start again' }).click();
  await nodes.page.getByText('any one may fail').waitFor({ timeout: 90_000 });
});

test('the agent’s own node is killed: the console goes on', async () => {
  const { name } = at(marta);
  await node(name).getByRole('button', { name: 'Kill' }).click();
  await node(name).getByText('down', { exact: true }).waitFor();
  await said(marta, anna, 'And mine.');
  await said(anna, marta, 'Yet nothing is lost.');
});

test('the start page and the simulated people outlive the first node', async () => {
  for (const { name } of place.demo.nodes) {
    const start = node(name).getByRole('button', { name: 'Start again' });
    if (await start.count()) await start.click();
  }
  await nodes.page.getByText('any one may fail').waitFor({ timeout: 90_000 });
  const { page } = await person(place.browser);
  await page.goto(place.demo.demo_url);
  await page.getByRole('button', { name: 'Black Friday' }).click();
  await page.getByText(/[1-9] (is|are) here now/).waitFor();
  const clients = async () =>
    (await (await fetch(new URL('/nodes/state', place.demo.nodes_url))).json()).nodes.map((n) => n.load?.clients);
  await until(async () => (await clients()).every((n) => n >= 2), 'two simulated agents at each node');
  await node('a').getByRole('button', { name: 'Kill' }).click();
  await page.getByText(place.demo.nodes[1].url, { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Black Friday', pressed: true }).waitFor();
  await page.getByText(/[2-9] are here now/).waitFor({ timeout: 60_000 });
});

test('two of three nodes are killed: the page says that the centre has stopped', async () => {
  await node('b').getByRole('button', { name: 'Kill' }).click();
  await nodes.page.getByRole('alert').getByText('The centre has stopped').waitFor();
  assert.equal(await nodes.page.getByText('shards come within').count(), 0);
  assert.ok(await nodes.page.getByRole('button', { name: 'Add a node' }).isDisabled());
  await look(nodes, 'nodes-stopped');
});
