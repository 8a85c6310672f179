// @vitest-environment happy-dom
import { memory, type Row } from '@parley/client';
import { act, createElement, type MouseEvent } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Drafts } from '../conversation/composer/drafts';
import { Trays } from '../conversation/composer/trays';
import { useTray } from '../conversation/composer/useTray';
import type { Live } from '../session/live';
import { DEFAULT_LIMITS } from '../session/store';
import { replyOutlastsMerge, returnDrafts, useMergedDrafts } from './useMergedDrafts';

vi.mock('@parley/client', () => import('../../client'));
vi.mock('../session/context', () => ({ useLive: () => live }));
vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

const apart = { conv: 'ben' } as Row;
const merged = { conv: 'ben', merged: [{ conv: 'anna' }] } as Row;
const never = () => new Promise<never>(() => {});

let live: Live;
let root: Root;
/** The source through which the last message of a customer has come. It is undefined for Ben's own message. */
let lastFrom: string | undefined;

function Target({ row }: { row: Row }) {
  useMergedDrafts(row);
  const tray = useTray(row.conv, 'reply');
  const onClick = (e: MouseEvent<HTMLButtonElement>) => tray.add([new File(['x'], e.currentTarget.value)]);
  return createElement('div', { className: 'comp' }, createElement('textarea'), createElement('button', { onClick }));
}

const show = (row: Row) => act(() => root.render(createElement(Target, { row })));
const attach = (value: string) => act(() => Object.assign(document.querySelector('button')!, { value }).click());
const write = (text: string) => live.drafts.set('ben', 'reply', text);
const giveBack = () => act(() => void returnDrafts(live, 'anna', 'ben'));
const files = () => ['ben', 'anna'].map((conv) => live.trays.of(conv).map(({ name }) => name));
const field = () => document.querySelector('textarea')!;

beforeEach(() => {
  lastFrom = undefined;
  live = {
    drafts: new Drafts(memory(), 'agt_1'),
    trays: new Trays(never, () => DEFAULT_LIMITS, memory(), 'agt_1'),
    store: { state: { current: 'ben' } },
    thread: () => ({ events: [{ ev: 'message', body: { from: { kind: 'customer' }, merged_through: lastFrom } }] }),
    command: never,
  } as never;
  document.body.innerHTML = '<main></main>';
  root = createRoot(document.querySelector('main')!);
});
afterEach(() => act(() => root.unmount()));

test('the files of a reply go back with its text, except those from before the merge', () => {
  show(apart);
  attach('his.pdf');
  show(merged);
  attach('early.pdf');
  lastFrom = 'anna';
  write('Your invoice');
  attach('hers.pdf');
  giveBack();
  expect(files()).toEqual([['his.pdf'], ['early.pdf', 'hers.pdf']]);
});

test('a reply goes back although the undo overtakes its storing', () => {
  lastFrom = 'anna';
  show(merged);
  live.drafts.beginReply('ben');
  lastFrom = undefined;
  write('Your invoice');
  giveBack();
  expect(['ben', 'anna'].map((conv) => live.drafts.get(conv, 'reply'))).toEqual(['', 'Your invoice']);
});

test('a file that answers the source goes back without a text', () => {
  lastFrom = 'anna';
  show(merged);
  attach('hers.pdf');
  giveBack();
  expect(files()).toEqual([[], ['hers.pdf']]);
});

test('an undo takes the focus from the field before the server is asked, and a merge does not', () => {
  show(apart);
  field().focus();
  show(merged);
  expect(document.activeElement).toBe(field());
  show(apart);
  expect(document.activeElement).toBe(document.querySelector('main'));
});

test('an undo leaves the focus in a note, which goes to no customer', () => {
  show(merged);
  document.querySelector('.comp')!.classList.add('is-note');
  field().focus();
  show(apart);
  expect(document.activeElement).toBe(field());
});

test('a field loses the focus when its text goes back after an earlier undo', () => {
  live.drafts.set('anna', 'reply', 'Hi Anna');
  live.drafts.merge('anna', 'ben');
  show(apart);
  field().focus();
  giveBack();
  expect(document.activeElement).not.toBe(field());
});

test.each([
  ['text', () => write('Your invoice')],
  ['file', () => attach('invoice.pdf')],
])('a %s that stays in the target is pointed out until it is sent, also if the target was not open', (_, begin) => {
  show(merged);
  begin();
  act(() => root.render(null));
  giveBack();
  expect([merged, apart].map((row) => replyOutlastsMerge(live, row))).toEqual([false, true]);
  write('');
  live.trays.clear('ben', 'reply');
  write('The next reply');
  expect(replyOutlastsMerge(live, apart)).toBe(false);
});
