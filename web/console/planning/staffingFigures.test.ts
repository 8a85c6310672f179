import { expect, test } from 'vitest';
import { decimal } from './staffingFigures';

test('only a small number has a decimal place', () => {
  expect([0.44, 35.14, 99.96, 100.4, 4035.1].map(decimal)).toEqual(['0.4', '35.1', '100', '100', '4,035']);
});
