import { expect, test } from 'vitest';
import { bytes, estimate } from './amounts';
import { emailFault, inLine } from './format';
import { initials } from './icon';

test.each([
  [1, 'You are next in line'],
  [2, 'You are second in line'],
  [10, 'You are tenth in line'],
  [11, 'You are number 11 in line'],
])('place %i', (position, want) => expect(inLine(position)).toBe(want));

test.each([
  [undefined, ''],
  [0, ''],
  [10_000, 'Less than a minute.'],
  [61_000, 'About 1 to 2 minutes.'],
  [150_000, 'About 2 to 4 minutes.'],
  [600_000, 'About 10 to 13 minutes.'],
  [2 * 3_600_000, 'More than an hour.'],
])('wait of %s ms', (ms, want) => expect(estimate({ wait_ms: ms })).toBe(want));

test.each([
  [2000, 50_000, 'Less than a minute.'],
  [2000, 61_000, 'Up to 2 minutes.'],
  [21_000, 212_000, 'Up to 4 minutes.'],
  [60_000, 212_000, 'About 1 to 4 minutes.'],
  [262_000, 935_000, 'About 4 to 16 minutes.'],
  [3_700_000, 8_000_000, 'More than an hour.'],
])('wait from %s to %s ms', (from, to, want) =>
  expect(estimate({ wait_ms: 120_000, wait_from_ms: from, wait_to_ms: to })).toBe(want),
);

test.each([
  ['anna@posteo.example', ''],
  ['anna@posteo', 'Looks unfinished: is there a .de or .com?'],
  ['anna', 'An e-mail address has an @ in the middle'],
  ['an na@posteo.de', 'There is a space in this address'],
])('e-mail %s', (email, want) => expect(emailFault(email)).toBe(want));

test('names', () => {
  expect(initials('Marta Kowalczyk')).toBe('MK');
  expect(initials('  محمد  ')).toBe('م');
  expect(initials('')).toBe('?');
  expect(bytes(1_500_000)).toBe('1.4 MB');
});
