import type { FileRef } from '@parley/client';
import { beforeEach, expect, test, vi } from 'vitest';
import { settle } from '../../../client/fake';
import { DEFAULT_LIMITS } from '../../session/store';

vi.mock('@parley/client', () => import('../../../client'));
const { Trays } = await import('./trays');

const { memory } = await import('../../../client');

const ref = (name: string): FileRef => ({ hash: name, name, size: 1, type: 'text/plain' });
const file = (name: string, bytes = 3) => new File([new Uint8Array(bytes)], name);
let sent: {
  conv: string;
  name: string;
  abort: AbortSignal;
  ok: (f: FileRef) => void;
  no: (e: unknown) => void;
  progress: (part: number) => void;
}[];
let trays: InstanceType<typeof Trays>;
const shape = (conv: string) => trays.of(conv).map((e) => `${e.mode} ${e.name} ${e.state}`);

let store: ReturnType<typeof memory>;
const load = (agent = 'marta') => {
  trays = new Trays(
    (conv, f, abort, progress) => new Promise((ok, no) => sent.push({ conv, name: f.name, abort, ok, no, progress })),
    (conv) => ({ ...DEFAULT_LIMITS, files: 2, file_bytes: 100, ...(conv === 'picky' && { file_types: ['.pdf'] }) }),
    store,
    agent,
  );
};

beforeEach(() => {
  sent = [];
  store = memory();
  load();
});

test('files stay in their conversation, reply and note apart, and leave with their line', async () => {
  trays.add('c1', 'reply', [file('a')]);
  trays.add('c1', 'note', [file('b')]);
  expect([shape('c1'), shape('c2'), trays.busy]).toEqual([['reply a going', 'note b going'], [], true]);
  sent.forEach((s) => s.ok(ref(s.name)));
  await settle();
  expect([shape('c1'), trays.busy]).toEqual([['reply a there', 'note b there'], false]);
  trays.add('c1', 'reply', [file('large', 101)]);
  trays.clear('c1', 'reply');
  expect(shape('c1')).toEqual(['note b there', 'reply large failed']);
});

test.each([
  ['one too many', [file('a'), file('b'), file('c')], 2, 'Up to 2 files fit into one message'],
  ['too large', [file('a', 101)], 0, 'Larger than 100 B'],
  ['empty', [file('a', 0)], 0, 'This file is empty'],
])('%s is refused before it goes up', (_, files, at, want) => {
  trays.add('c1', 'reply', files);
  expect(trays.of('c1')[at]).toMatchObject({ state: 'failed', words: want });
  expect(sent).toHaveLength(at);
});

test('failed goes again, removed is given up, and says nothing', async () => {
  trays.add('c1', 'reply', [file('a')]);
  sent[0]!.no(new Error('x'));
  await settle();
  expect(shape('c1')).toEqual(['reply a failed']);
  trays.again('c1', trays.of('c1')[0]!.id);
  expect([shape('c1'), sent.length]).toEqual([['reply a going'], 2]);
  trays.remove('c1', trays.of('c1')[0]!.id);
  expect([sent[1]!.abort.aborted, shape('c1')]).toEqual([true, []]);
  sent[1]!.ok(ref('a'));
  await settle();
  expect(shape('c1')).toEqual([]);
});

test('one too many goes up on another try only when there is room', () => {
  trays.add('c1', 'reply', [file('a'), file('b'), file('c')]);
  const [a, , c] = trays.of('c1');
  trays.again('c1', c!.id);
  expect([trays.of('c1')[2], sent.length]).toMatchObject([
    { state: 'failed', words: 'Up to 2 files fit into one message' },
    2,
  ]);
  trays.remove('c1', a!.id);
  trays.again('c1', c!.id);
  expect([shape('c1'), sent[2]!.name]).toEqual([['reply b going', 'reply c going'], 'c']);
});

test('a conversation that goes on elsewhere takes its files along, anew', async () => {
  trays.add('c1', 'reply', [file('a')]);
  sent[0]!.ok(ref('a'));
  await settle();
  trays.move('c1', 'c2');
  expect([shape('c1'), shape('c2'), sent[1]!.conv]).toEqual([[], ['reply a going'], 'c2']);
});

test('progress is shown and not stored', () => {
  trays.add('c1', 'reply', [file('a')]);
  const set = vi.spyOn(store, 'set');
  sent[0]!.progress(0.5);
  expect([trays.of('c1')[0]!.progress, set.mock.calls]).toEqual([0.5, []]);
});

test('another attempt is offered only if it can help', () => {
  trays.add('c1', 'reply', [file('large', 101), file('empty', 0), file('a'), file('b'), file('one too many')]);
  expect(
    trays
      .of('c1')
      .filter((e) => e.state === 'failed')
      .map((e) => [e.name, e.final]),
  ).toEqual([
    ['large', true],
    ['empty', true],
    ['one too many', false],
  ]);
});

test('after a reload an uploaded file is attached, and any other says once that it is not', async () => {
  trays.add('c1', 'note', [file('a'), file('b')]);
  trays.add('c2', 'reply', [file('c')]);
  for (const s of [sent[0]!, sent[2]!]) s.ok(ref(s.name));
  await settle();
  load('jonas');
  expect(shape('c1')).toEqual([]);
  load();
  expect(trays.of('c1')).toMatchObject([
    { mode: 'note', state: 'there', file: ref('a') },
    { state: 'failed', final: true, words: 'No longer attached. Attach it again' },
  ]);
  trays.move('c2', 'c3');
  expect([shape('c2'), shape('c3')]).toEqual([[], ['reply c failed']]);
  const later = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
  load();
  later.mockRestore();
  expect([shape('c1'), shape('c3')]).toEqual([['note a failed'], []]);
  expect(store.names('')).toEqual([]);
});

test('a file of a type that the channel does not take is refused', async () => {
  trays.add('picky', 'reply', [file('a.PDF'), file('b.zip')]);
  sent.forEach((s) => s.ok(ref(s.name)));
  await settle();
  expect(shape('picky')).toEqual(['reply a.PDF there', 'reply b.zip failed']);
});
