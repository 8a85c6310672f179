import { expect, test } from 'vitest';
import { losesDigits } from './number';

test('only numbers beyond the exact range lose digits', () => {
  const exact = ['4711', '-12.5', '007', '0.1', '9007199254740991', 'abc'];
  const rounded = ['00340434161094042557', '9007199254740993', '-9007199254740993'];
  expect([...exact, ...rounded].filter(losesDigits)).toEqual(rounded);
});
