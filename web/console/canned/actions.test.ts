import type { Action } from '@parley/client';
import { expect, test } from 'vitest';
import type { Attribute } from '../settings/model/config';
import { isOutdated, withActions } from './actions';

const sets = (value: string): Action => ({ do: 'set_attribute', value });
const high: Action = { do: 'set_priority', value: 'high' };

test('a second response repeats no action, and replaces the value of an attribute', () => {
  const first = [high, sets('reason=Late'), sets('reason_2=Late')];
  expect(withActions(first, [sets('reason==1+1'), high])).toEqual([high, sets('reason_2=Late'), sets('reason==1+1')]);
});

test.each([
  [sets('reason=Late'), false],
  [sets('reason='), false],
  [sets('reason=Lost'), true],
  [sets('gift=true'), true],
  [high, false],
])('%j is outdated: %s', (action, want) => {
  const attributes = [
    { key: 'reason', type: 'choice', choices: ['Late'] },
    { key: 'gift', type: 'checkbox', archived: true },
  ] as Attribute[];
  expect(isOutdated(action, attributes)).toBe(want);
});
