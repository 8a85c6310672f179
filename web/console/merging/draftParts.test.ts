import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { Drafts } from '../conversation/composer/drafts';
import { answeredSource } from './draftParts';

function newDrafts(): Drafts {
  const all = new Map<string, string>();
  const store = {
    get: (name: string) => all.get(name) ?? null,
    set: (name: string, text: string) => Boolean(all.set(name, text)),
    remove: (name: string) => void all.delete(name),
    names: (prefix: string) => [...all.keys()].filter((name) => name.startsWith(prefix)),
  };
  return new Drafts(store as never, 'agt_1');
}

const replies = (drafts: Drafts, ...convs: string[]) => convs.map((conv) => drafts.get(conv, 'reply'));

test.each([
  ['unchanged', 'Hi Ben', undefined, 'Hi Ben', 'Hi Anna'],
  ['continued', 'Hi Ben', 'Hi Ben\n\nHi Anna, it is paid.\n\nBye', 'Hi Ben', 'Hi Anna, it is paid.\n\nBye'],
  ['with his part changed', 'Hi Ben', 'Dear Ben,\n\nsorry.\n\nHi Anna', 'Dear Ben,\n\nsorry.', 'Hi Anna'],
  ['with both parts changed', 'Hi Ben', 'Dear Ben\n\nDear Anna', 'Dear Ben', 'Dear Anna'],
  ['rewritten, where he had none', '', 'Dear Anna', '', 'Dear Anna'],
])('an undo gives a draft back: %s', (_, his, edited, stays, goes) => {
  const drafts = newDrafts();
  drafts.set('ben', 'reply', his);
  drafts.set('anna', 'reply', 'Hi Anna');
  drafts.merge('anna', 'ben');
  if (edited) drafts.set('ben', 'reply', edited);
  expect(drafts.moved()).toEqual([['anna', 'ben']]);
  expect(drafts.unmerge('anna', 'ben')).toBe(true);
  expect(replies(drafts, 'ben', 'anna')).toEqual([stays, goes]);
  expect(drafts.moved()).toEqual([]);
});

test('an undo takes the people in copy along, and leaves the part of another source', () => {
  const drafts = newDrafts();
  drafts.set('anna', 'reply', 'Hi Anna');
  drafts.set('anna', 'copies', '{"cc":["her@example.org"]}');
  drafts.merge('anna', 'ben');
  drafts.unmerge('anna', 'ben');
  expect([drafts.get('ben', 'copies'), drafts.get('anna', 'copies')]).toEqual(['', '{"cc":["her@example.org"]}']);

  drafts.merge('anna', 'ben');
  drafts.set('cy', 'reply', 'Hi Cy');
  drafts.merge('cy', 'ben');
  drafts.unmerge('anna', 'ben');
  expect(replies(drafts, 'ben', 'anna')).toEqual(['Hi Cy', 'Hi Anna']);
  drafts.unmerge('cy', 'ben');
  expect(replies(drafts, 'ben', 'cy')).toEqual(['', 'Hi Cy']);
});

test('a draft that follows a sent one stays, unless it answers the source', () => {
  const drafts = newDrafts();
  drafts.set('anna', 'reply', 'Hi Anna');
  drafts.merge('anna', 'ben');
  drafts.set('ben', 'reply', '');
  drafts.set('ben', 'reply', 'Hi Ben');
  expect(drafts.unmerge('anna', 'ben')).toBe(false);

  drafts.set('ben', 'reply', '');
  drafts.onBegin('ben', () => 'anna');
  drafts.set('ben', 'reply', 'About your');
  drafts.set('ben', 'reply', 'About your refund');
  drafts.unmerge('anna', 'ben');
  expect(replies(drafts, 'ben', 'anna')).toEqual(['', 'About your refund']);
});

test('a reply that is still being typed goes back too', () => {
  const drafts = newDrafts();
  drafts.register('ben', { save: () => drafts.set('ben', 'reply', 'About your'), load: () => {} });
  const undone = drafts.onBegin('ben', () => 'anna');
  undone();
  expect(drafts.moved()).toEqual([['anna', 'ben']]);
});

const message = (kind: string, more = {}) => ({ ev: 'message', body: { from: { kind }, ...more } });
const [his, reply] = [message('customer'), message('agent')];
const hers = message('customer', { note: true, merged_through: 'anna' });
const merged = { ev: 'merged', body: { conv: 'anna', into: 'ben' } };

test.each([
  [[his, merged, hers], 'anna'],
  [[his, reply, merged], 'anna'],
  [[his, merged], undefined],
  [[merged, hers, his], undefined],
  [[merged, hers, reply], undefined],
])('a new draft answers whoever waits for it: %#', (events, want) => {
  expect(answeredSource(events as Event[], 'ben')).toBe(want);
});
