import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Letters } from './letters';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a command waits until no letter has followed', () => {
  const letters = new Letters();
  const run = vi.fn();
  letters.quietly(run);
  expect([letters.waits, run.mock.calls.length]).toEqual([true, 0]);
  vi.advanceTimersByTime(250);
  expect([letters.waits, run.mock.calls.length]).toEqual([false, 1]);
});

test('with the next letter it was the beginning of a word', () => {
  const letters = new Letters();
  const run = vi.fn();
  letters.quietly(run);
  letters.text(100);
  vi.advanceTimersByTime(1_000);
  expect(run).not.toHaveBeenCalled();
  expect([letters.writing(1_099), letters.writing(1_100)]).toEqual([true, false]);
});

test('a click or another key ends the text and does what waits', () => {
  const letters = new Letters();
  const run = vi.fn();
  letters.text(0);
  letters.quietly(run);
  letters.end();
  vi.advanceTimersByTime(1_000);
  expect([run.mock.calls.length, letters.writing(1)]).toEqual([1, false]);
});
