import { expect, test } from 'vitest';
import { clock, tick, walk } from './tour';

const none = { wrote: false, answered: false, noted: false, lapsed: false, resumed: false };
const now = (tour = {}, over = {}) => ({
  pid: 1,
  tour: { ...none, ...tour },
  customers: { an_hour: 0, paused: false, here: 0 },
  ...over,
});

test.each([
  ['nothing yet', { done: [] }, now(), []],
  ['somebody wrote', { done: [] }, now({ wrote: true }), ['wrote']],
  ['an answer without a note is half a step', { done: [] }, now({ wrote: true, answered: true }), ['wrote']],
  ['answer and note', { done: ['wrote'] }, now({ answered: true, noted: true }), ['wrote', 'answered']],
  ['a step stays', { done: ['lapsed'] }, now(), ['lapsed']],
  ['the plug was pulled', { done: ['wrote'], pid: 7 }, now({ resumed: true }), ['wrote', 'plug']],
  ['another process with another folder is no restart', { done: ['wrote'], pid: 7 }, now(), ['wrote']],
  ['a restart before anybody wrote shows nothing', { done: [], pid: 7 }, now({ resumed: true }), []],
  ['the same process', { done: ['wrote'], pid: 1 }, now({ resumed: true }), ['wrote']],
  ['customers come', { done: [] }, now({}, { customers: { an_hour: 60, paused: false, here: 2 } }), ['room']],
] as const)('%s', (_, before, then, want) =>
  expect(walk({ ...before, done: [...before.done] }, then).done).toEqual(want),
);

test('a copied line is a step too, in its place', () => {
  expect(tick({ done: ['wrote', 'plug'], pid: 7 }, 'paste')).toEqual({ done: ['wrote', 'paste', 'plug'], pid: 7 });
});

test('the wait that is told is the first one', () => {
  expect(walk({ done: [], waited_ms: 9000 }, now({ waited_ms: 70_000 })).waited_ms).toBe(9000);
  expect([9000, 75_000, 0].map(clock)).toEqual(['0:09', '1:15', '0:00']);
});
