import { expect, test } from 'vitest';
import { parseSpan, spanText, spanWords } from './span';

test.each([
  ['20', 's', 20_000],
  ['20 s', 'min', 20_000],
  ['1.5', 's', 1_500],
  ['3:00', 'min', 180_000],
  ['0:45', 'min', 45_000],
  ['1:30', 'h', 5_400_000],
  ['1:00:05', 'min', 3_605_000],
  ['2 h', 's', 7_200_000],
  ['4 days', 'h', 345_600_000],
  [' 2  min ', 's', 120_000],
  ['1,5', 'min', 90_000],
  ['1,440 min', 's', 86_400_000],
] as const)('%s in a field of %s is %d ms', (text, unit, ms) => {
  expect(parseSpan(text, unit)).toBe(ms);
});

test.each(['', 'soon', '-3', '1:99', '3 weeks', '1:2:3:4', '3 s s', '0x10', '1e3'])('%s is no length', (text) => {
  expect(parseSpan(text, 's')).toBeNull();
});

test('what a field shows is read as the same length', () => {
  for (const unit of ['s', 'min', 'h'] as const) {
    for (const ms of [1_000, 1_125, 20_000, 90_000, 180_000, 3_600_000, 5_400_000, 5_461_000, 345_600_000]) {
      expect(parseSpan(spanText(ms, unit), unit), `${ms} in ${unit}: ${spanText(ms, unit)}`).toBe(ms);
    }
  }
});

test('in words', () => {
  expect([1_000, 20_000, 90_000, 120_000, 3_600_000, 345_600_000].map(spanWords)).toEqual([
    '1 second',
    '20 seconds',
    '90 seconds',
    '2 minutes',
    '1 hour',
    '4 days',
  ]);
});

test('a field shows a duration in a unit that suits it', () => {
  expect([180_000, 7_200_000, 345_600_000].map((ms) => spanText(ms, 'h'))).toEqual(['3 min', '2', '4 days']);
  expect(spanText(90_000, 'min')).toBe('90 s');
});
