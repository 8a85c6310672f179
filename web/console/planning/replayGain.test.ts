import { expect, test } from 'vitest';
import { gainOf } from './replayGain';

test.each([
  ['mean_wait_ms', 97_000, 65_000, 1],
  ['mean_wait_ms', 0, 2_000, -1],
  ['mean_handle_ms', 436_000, 431_000, 0],
  ['service_level', 0.574, 0.576, 0],
  ['service_level', 0.7, 0.57, -1],
  ['occupancy', 0.5, 0.9, 0],
  ['waiting', 1, 0, 1],
])('the gain of %s from %d to %d is %d', (figure, from, to, want) => {
  expect(gainOf(figure, from, to)).toBe(want);
});
