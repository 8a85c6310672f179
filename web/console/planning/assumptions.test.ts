import { expect, test } from 'vitest';
import { assumedIn, parametersOf } from './assumptions';

const suggested = { max_occupancy: 0.85, slowdown: 0.13, extra_volume: 0, ticket_work_ms: 600_000 };

test.each([
  ['', suggested],
  ['shrinkage=0&extra=-20&ticket=2.5', { ...suggested, extra_volume: -0.2, ticket_work_ms: 150_000 }],
  ['slowdown=12,5&extra=٢٠', { ...suggested, slowdown: 0.125, extra_volume: 0.2 }],
  ['extra=1,000', undefined],
  ['extra=-', undefined],
  ['shrinkage=100', undefined],
  ['occupancy=many', undefined],
])('the parameters of the address "%s"', (address, want) => {
  expect(parametersOf(assumedIn(new URLSearchParams(address)))).toEqual(want);
});
