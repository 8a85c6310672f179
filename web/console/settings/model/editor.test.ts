import { Refusal } from '@parley/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Config, thing, withThing } from './config';
import { SettingsEditor } from './editor';
import { beginQueue } from './newObjects';

/** A fake server with one queue and one agent that records the commands it receives. */
function server() {
  const self = {
    config: {
      version: 31,
      settings: { name: 'Nordlicht' },
      pools: [{ id: 'pol_1', name: 'All' }],
      inboxes: [],
      labels: [],
      attributes: [],
      queues: [{ id: 'que_1', name: 'Support', pool: 'pol_1' }],
      agents: [{ id: 'agt_1', name: 'Marta', login: 'marta', role: 'agent', limit: -1 }],
    } as Config,
    told: [] as [string, object][],
    refuse: new Map<string, Refusal>(),
    /** Changes by others between the read and the write of a save, one for each write. */
    faster: [] as (() => void)[],
    put(key: string, part: object) {
      self.config = {
        ...withThing(self.config, key, { ...thing(self.config, key), ...part }),
        version: self.config.version + 1,
      };
    },
    key: () => '0197f0a0-0000-7000-8000-000000000001',
    self: 'agt_0',
    async call<T>(cmd: string, body: object): Promise<T> {
      if (self.refuse.has(cmd)) throw self.refuse.get(cmd)!;
      if (cmd === 'config') return structuredClone(self.config) as T;
      self.faster.shift()?.();
      const { expect: read, ...object } = body as { expect: number; id: string };
      if (read !== self.config.version)
        throw new Refusal({
          code: 'config_changed',
          message: 'Somebody has changed the settings meanwhile. Read them again.',
        });
      self.told.push([cmd, object]);
      self.put(cmd === 'put_settings' ? 'settings' : `${cmd.slice(4)} ${object.id}`, object);
      return { version: self.config.version } as T;
    },
  };
  return self;
}

async function loaded() {
  const s = server();
  const editor = new SettingsEditor(s);
  await editor.load();
  return { s, editor };
}

test('saves the whole object with the changed field, and has no change left', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  expect(await editor.save()).toBe('saved');
  expect(s.told).toEqual([['put_queue', { id: 'que_1', name: 'Support', pool: 'pol_1', offer_ms: 20_000 }]]);
  expect([editor.state.edits.count, editor.state.config!.version]).toEqual([0, 32]);
});

test('a queue loses its last member and is archived in one save', async () => {
  const { s, editor } = await loaded();
  s.put('agent agt_1', { queues: [{ queue: 'que_1', rank: 1 }] });
  await editor.load();
  editor.set('agent agt_1', 'queues', []);
  editor.set('queue que_1', 'archived', true);
  editor.set('queue que_1', 'fallback', 'que_2');
  expect(await editor.save()).toBe('saved');
  const queue = { id: 'que_1', name: 'Support', pool: 'pol_1', fallback: 'que_2' };
  expect(s.told).toEqual([
    ['put_queue', queue],
    ['put_agent', expect.objectContaining({ queues: [] })],
    ['put_queue', { ...queue, archived: true }],
  ]);
  expect(editor.state.edits.count).toBe(0);
});

test('a new queue that is dropped leaves nobody in it, and no inbox that leads there', async () => {
  const { s, editor } = await loaded();
  s.put('inbox inb_1', { id: 'inb_1', name: 'Shop', style: 'live_return', queue: 'que_1' });
  await editor.load();
  const key = editor.begin('queue', { name: 'Sales', pool: 'pol_1' });
  const queue = key.split(' ')[1]!;
  editor.set('agent agt_1', 'queues', [{ queue, rank: 1 }]);
  editor.set('inbox inb_1', 'queue', queue);
  expect(editor.state.edits.count).toBe(3);
  editor.forget(key);
  expect(editor.state.edits.keys).toEqual([]);
});

test('somebody else’s change of the same field is found before writing, and one picks', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  s.put('queue que_1', { offer_ms: 45_000, priority: 7 });
  expect(await editor.save()).toBe('clash');
  expect([s.told, editor.state.clashes.length, editor.state.theirs]).toEqual([[], 1, 32]);
  editor.hold(editor.state.clashes[0]!);
  expect(await editor.save()).toBe('saved');
  expect(s.told[0]![1]).toMatchObject({ offer_ms: 20_000, priority: 7 });
});

test('somebody else’s change of another field is kept, and said while there are changes here', async () => {
  const { s, editor } = await loaded();
  s.put('queue que_1', { priority: 3 });
  await editor.load();
  expect(editor.state.theirs).toBe(0);
  editor.type('queue que_1', 'offer_ms', '20');
  s.put('queue que_1', { priority: 7 });
  await editor.load();
  expect([editor.state.theirs, editor.state.clashes]).toEqual([33, []]);
  editor.discard();
  expect(editor.state.theirs).toBe(0);
});

test('somebody is faster than a save: asked only where the fields are the same', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  s.faster.push(
    () => s.put('queue que_1', { priority: 7 }),
    () => s.put('agent agt_1', { name: 'Marta K' }),
  );
  expect(await editor.save()).toBe('saved');
  expect(s.config.queues[0]).toMatchObject({ offer_ms: 20_000, priority: 7 });
  editor.type('queue que_1', 'offer_ms', '25');
  s.faster.push(() => s.put('queue que_1', { offer_ms: 45_000 }));
  expect(await editor.save()).toBe('clash');
  expect([s.config.queues[0]!.offer_ms, editor.state.theirs, editor.state.clashes.length]).toEqual([
    45_000,
    s.config.version,
    1,
  ]);
  editor.drop('queue que_1', 'offer_ms');
  expect([editor.state.edits.count, editor.of('queue que_1')]).toMatchObject([0, { offer_ms: 45_000 }]);
});

/** Saves while somebody else is faster a number of times. */
async function saveAmongOthers(times: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  for (let i = 0; i < times; i++) s.faster.push(() => s.put('queue que_1', { priority: i + 1 }));
  const began = Date.now();
  const [saved] = await Promise.all([editor.save(), vi.runAllTimersAsync()]);
  return { editor, saved, ms: Date.now() - began };
}

test('a save waits for the end of a long save by somebody else', async () => {
  expect(await saveAmongOthers(7)).toMatchObject({ saved: 'saved', ms: 3000 });
});

test('others who never stop: it is said, and nothing is lost', async () => {
  const { editor, saved } = await saveAmongOthers(20);
  expect(saved).toBe('refused');
  expect(editor.state.refused).toBe('Support: Somebody has changed the settings meanwhile. Read them again.');
  expect(editor.state.edits.count).toBe(1);
});

test('a fault is never sent', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '2');
  expect(await editor.save()).toBe('faults');
  expect(s.told).toEqual([]);
});

test('a refusal that names a field stands there, one that names none in the bar; what was written before stays', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  editor.type('agent agt_1', 'login', 'jonas');
  s.refuse.set('put_agent', new Refusal({ code: 'login_taken', message: 'Another agent has this login name.' }));
  expect(await editor.save()).toBe('refused');
  expect(s.told.map(([cmd]) => cmd)).toEqual(['put_queue']);
  expect(editor.state.edits.faults(editor.state.config!)).toEqual([
    { key: 'agent agt_1', name: 'login', fault: 'Another agent has this login name.' },
  ]);
  editor.type('agent agt_1', 'login', 'marta2');
  s.refuse.set('put_agent', new Refusal({ code: 'forbidden', message: 'You may not do this.' }));
  expect(await editor.save()).toBe('refused');
  expect(editor.state.refused).toBe('Marta: You may not do this.');
});

/**
 * A fake server with three more agents. It refuses to remove the last administrator, and only administrators may write.
 */
async function crowded() {
  const { s, editor } = await loaded();
  const { call } = s;
  for (const [id, role] of [
    ['agt_0', 'administrator'],
    ['agt_2', 'agent'],
    ['agt_3', 'administrator'],
  ])
    s.put(`agent ${id}`, { id, name: `N${id}`, login: id, role, limit: -1 });
  const leads = (id: string) => s.config.agents.some((a) => a.id === id && a.role === 'administrator');
  s.call = async <T>(cmd: string, body: object): Promise<T> => {
    const { id, role } = body as { id: string; role: string };
    if (cmd === 'put_agent' && !leads(s.self))
      throw new Refusal({ code: 'forbidden', message: 'You may not do this.' });
    if (
      cmd === 'put_agent' &&
      role !== 'administrator' &&
      leads(id) &&
      s.config.agents.filter((a) => leads(a.id)).length === 1
    ) {
      throw new Refusal({ code: 'last_administrator', message: 'This would leave nobody who can change settings.' });
    }
    return call.call(s, cmd, body) as Promise<T>;
  };
  await editor.load();
  return { s, editor, all: s.config.agents.map((a) => `agent ${a.id}`) };
}

test('several at once: each has the change, who had it already has none', async () => {
  const { s, editor, all } = await crowded();
  editor.each(all, 'role', () => 'agent');
  expect(editor.state.edits.keys).toEqual(['agent agt_0', 'agent agt_3']);
  editor.each([...all, 'agent agt_gone'], 'limit', (of) => (of.id === 'agt_2' ? 3 : 5));
  expect([editor.state.edits.count, editor.of('agent agt_2')]).toMatchObject([6, { limit: 3 }]);
  editor.discard();
  expect([editor.state.edits.count, s.told]).toEqual([0, []]);
});

test('one who is refused holds up no other, says why, and is asked again with the next save', async () => {
  const { s, editor, all } = await crowded();
  editor.each(all, 'role', () => 'supervisor');
  expect(await editor.save()).toBe('refused');
  expect(s.config.agents.map((a) => [a.id, a.role])).toEqual([
    ['agt_1', 'supervisor'],
    ['agt_0', 'administrator'],
    ['agt_2', 'supervisor'],
    ['agt_3', 'supervisor'],
  ]);
  expect(editor.state.edits.faults(editor.state.config!)).toEqual([
    {
      key: 'agent agt_0',
      name: 'role',
      fault: 'Nagt_0 is the last administrator. Make somebody else an administrator first.',
    },
  ]);
  editor.set('agent agt_2', 'role', 'administrator');
  expect(await editor.save()).toBe('saved');
  expect(s.config.agents.filter((a) => a.role === 'administrator').map((a) => a.id)).toEqual(['agt_2']);
});

test('what may name a refused object waits for it', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'name', 'Help');
  editor.type('agent agt_1', 'login', 'marta2');
  s.refuse.set('put_queue', new Refusal({ code: 'invalid', message: 'No.', details: { field: 'name' } }));
  expect(await editor.save()).toBe('refused');
  expect([s.told, editor.state.edits.count]).toEqual([[], 2]);
});

test('an answer of a node that is behind does not take a change back', async () => {
  const { s, editor } = await loaded();
  const old = s.config;
  editor.type('queue que_1', 'offer_ms', '20');
  await editor.save();
  s.config = old;
  expect(await editor.load()).toBe(false);
  expect(editor.of('queue que_1')).toMatchObject({ offer_ms: 20_000 });
});

test('a new object gets an identifier of its kind', async () => {
  const { s, editor } = await loaded();
  const key = editor.begin('queue', { name: '', pool: 'pol_1' });
  expect(key).toBe('queue que_0197f0a0000070008000000000000001');
  editor.type(key, 'name', 'Sales');
  expect(await editor.save()).toBe('saved');
  expect(s.config.queues.map((q) => q.name)).toEqual(['Sales', 'Support']);
});

test('what could not be read is said, and read when asked again', async () => {
  const s = server();
  s.refuse.set('config', new Refusal({ code: 'busy', message: 'A lot is going on right now. Trying again.' }));
  const editor = new SettingsEditor(s);
  expect([await editor.load(), editor.state.broken]).toEqual([false, 'A lot is going on right now. Trying again.']);
  s.refuse.clear();
  expect([await editor.load(), editor.state.broken]).toEqual([true, '']);
});

test('a write without effect does not let the next one undo the changes of others', async () => {
  const { s, editor } = await loaded();
  editor.type('queue que_1', 'offer_ms', '20');
  editor.type('agent agt_1', 'limit', '2');
  const { call } = s;
  s.call = async <T>(cmd: string, body: object): Promise<T> => {
    if (cmd !== 'put_queue') return call(cmd, body);
    s.put('queue que_1', { offer_ms: 20_000 });
    s.put('agent agt_1', { deactivated: true });
    return { version: s.config.version } as T;
  };
  expect(await editor.save()).toBe('saved');
  expect(s.config.agents[0]).toMatchObject({ limit: 2, deactivated: true });
});

test.each([
  ['', -1],
  ['5', 5],
])('a field that is corrected to "%s" during its save stays a change', async (text, now) => {
  const { s, editor } = await loaded();
  editor.type('agent agt_1', 'limit', '2');
  s.faster.push(() => editor.type('agent agt_1', 'limit', text));
  await editor.save();
  expect([editor.state.edits.edit('agent agt_1', 'limit'), editor.state.clashes]).toEqual([{ was: 2, now }, []]);
});

test('two people who change the members of a team both get their changes', async () => {
  const { s, editor } = await loaded();
  s.config.teams = [{ id: 'tem_1', name: 'Days', members: ['a', 'b', 'c'] }];
  await editor.load();
  editor.set('team tem_1', 'members', ['b', 'c', 'd']);
  s.put('team tem_1', { members: ['a', 'c', 'e'] });
  expect(await editor.save()).toBe('saved');
  expect(s.config.teams[0]!.members).toEqual(['c', 'e', 'd']);
});

test('a save of many objects writes each once, and shows its progress in few steps', async () => {
  const { s, editor } = await loaded();
  for (let i = 0; i < 200; i += 1)
    s.put(`agent agt_n${i}`, { id: `agt_n${i}`, name: `N${i}`, login: `n${i}`, role: 'agent', limit: -1 });
  await editor.load();
  const all = s.config.agents.map((a) => `agent ${a.id}`);
  editor.each(all, 'limit', () => 9);
  let shown = 0;
  editor.subscribe(() => (shown += 1));
  const { version } = s.config;
  expect(await editor.save()).toBe('saved');
  expect([s.config.version - version, editor.state.edits.count, editor.state.config]).toEqual([201, 0, s.config]);
  expect(shown).toBeLessThan(30);
});

test('a cluster that is not upgraded yet refuses a new queue at its threshold, and takes it without one', async () => {
  const { s, editor } = await loaded();
  const key = beginQueue(editor, 'Sales');
  s.refuse.set('put_queue', new Refusal({ code: 'cluster_version', message: '' }));
  expect(await editor.save()).toBe('refused');
  expect(editor.state.edits.faults(s.config)).toEqual([
    { key, name: 'service_level_ms', fault: 'Leave this empty until the operator has completed the server’s upgrade.' },
  ]);
  s.refuse.clear();
  editor.type(key, 'service_level_ms', '');
  expect(await editor.save()).toBe('saved');
  expect(s.told).toMatchObject([['put_queue', { name: 'Sales', service_level_ms: 0 }]]);
});

test('writes that bypass the editor count as a save, after which their result is read', async () => {
  const { s, editor } = await loaded();
  const saving = await editor.saveWith(async () => {
    s.put('agent agt_1', { name: 'Mara' });
    return editor.state.saving;
  });
  expect([saving, editor.state.saving, editor.state.config!.agents[0]!.name]).toEqual([true, false, 'Mara']);
});
