import { expect, test } from 'vitest';
import { memory } from '../../../client';
import { Drafts } from './drafts';
import { asNotes } from './notes';

test('a draft belongs to an agent, a conversation and a mode, and outlives the page', () => {
  const store = memory();
  const drafts = new Drafts(store, 'agt_1');
  drafts.set('c1', 'reply', 'Hello');
  drafts.set('c1', 'note', 'psst');
  const reloaded = new Drafts(store, 'agt_1');
  expect([reloaded.get('c1', 'reply'), reloaded.get('c1', 'note'), reloaded.get('c2', 'reply')]).toEqual([
    'Hello',
    'psst',
    '',
  ]);
  expect(new Drafts(store, 'agt_2').get('c1', 'reply')).toBe('');
});

test('a half-written note opens again, unless the agent has left it for a reply', () => {
  const store = memory();
  const drafts = new Drafts(store, 'agt_1', (conv, mode) => conv === 'with a file' && mode === 'note');
  drafts.set('c1', 'reply', 'Hello');
  expect(drafts.mode('c1')).toBe('reply');
  drafts.set('c1', 'note', 'Seems to be');
  expect(drafts.mode('c1')).toBe('note');
  drafts.setMode('c1', 'reply');
  expect(new Drafts(store, 'agt_1').mode('c1')).toBe('reply');
  drafts.setMode('c1', 'note');
  expect(drafts.mode('c1')).toBe('note');

  drafts.setMode('c1', 'reply');
  drafts.set('source', 'note', 'fraud');
  drafts.merge('source', 'c1');
  expect(drafts.mode('c1')).toBe('note');
  for (const mode of ['reply', 'note'] as const) drafts.set('c1', mode, '');
  expect(drafts.get('c1', 'leftNote')).toBe('');
  expect(drafts.mode('with a file')).toBe('note');
});

test('a note for one agent stays for that agent after a reload and in another conversation', () => {
  const store = memory();
  const ana = { id: 'agt_2', name: 'Ana' };
  new Drafts(store, 'agt_1').setNote('c1', 'psst', ana);
  const drafts = new Drafts(store, 'agt_1');
  expect(drafts.only('c1')).toEqual(ana);
  drafts.move('c1', 'c2');
  expect([drafts.get('c2', 'note'), drafts.only('c2'), drafts.only('c1')]).toEqual(['psst', ana, undefined]);
  drafts.setNote('c2', 'psst', undefined);
  expect(drafts.only('c2')).toBeUndefined();
});

test('actions and their canned response are kept, moved and removed with their text', () => {
  const store = memory();
  const pending = [{ do: 'set_status', value: 'pending' }] as const;
  const drafts = new Drafts(store, 'agt_1');
  drafts.set('c1', 'reply', 'I will ask.');
  drafts.setCanned('c1', 'reply', pending, 'ans_1');
  drafts.setCanned('c1', 'note', pending, 'ans_1');
  const reloaded = new Drafts(store, 'agt_1');
  expect([reloaded.actions('c1', 'reply'), reloaded.actions('c1', 'note')]).toEqual([pending, []]);
  drafts.move('c1', 'c2');
  expect([drafts.actions('c1', 'reply'), drafts.actions('c2', 'reply')]).toEqual([[], pending]);
  expect([drafts.answer('c1', 'reply'), drafts.answer('c2', 'reply')]).toEqual([undefined, 'ans_1']);
  drafts.set('c2', 'reply', '');
  expect(store.names('parley.draft.')).toEqual([]);
});

test('white space alone is no draft', () => {
  const store = memory();
  const drafts = new Drafts(store, 'agt_1');
  drafts.set('c1', 'reply', 'Hello');
  drafts.set('c1', 'reply', ' \n');
  expect(store.names('')).toEqual([]);
});

test('notes go out under their own command and key', async () => {
  const sent: unknown[] = [];
  const connection = { request: (...args: unknown[]) => (sent.push(args), Promise.resolve({})), online: true } as never;
  const notes = asNotes(connection, () => Promise.resolve([{ id: 'agt_1', name: 'Jonas' }]));
  await notes.request('send', { conv: 'c', text: 'Ask @Jonas' }, 'k');
  expect(sent).toEqual([['note', { conv: 'c', text: 'Ask @agt_1' }, 'k']]);
  expect(notes.online).toBe(true);
});

test('a merge keeps the drafts of both conversations, and a note for one agent where it is', () => {
  const drafts = new Drafts(memory(), 'agt_1');
  drafts.register('source', { save: () => drafts.set('source', 'reply', 'just typed'), load: () => {} });
  drafts.set('source', 'note', 'psst');
  drafts.set('target', 'reply', 'Hello');
  expect(drafts.merge('source', 'target')).toBe(true);
  expect(drafts.get('target', 'reply')).toBe('Hello\n\njust typed');
  expect(JSON.parse(drafts.get('target', 'toAll'))).toMatchObject({ on: false });
  expect(drafts.get('source', 'reply')).toBe('');

  drafts.setNote('third', 'for Ana', { id: 'agt_2', name: 'Ana' });
  expect(drafts.merge('third', 'target')).toBe(false);
  expect([drafts.get('third', 'note'), drafts.get('target', 'note')]).toEqual(['for Ana', 'psst']);
});
