import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { day } from '../format/clock';
import { Ticker } from './ticker';

beforeEach(() => void vi.useFakeTimers({ now: 10_300 }));
afterEach(() => void vi.useRealTimers());

test('one timer tells everybody each full step, and ends with the last of them', () => {
  const ticks = new Ticker(() => Date.now(), 1_000);
  const heard: number[] = [];
  const off = [ticks.subscribe(() => heard.push(ticks.step())), ticks.subscribe(() => heard.push(-ticks.step()))];
  expect(ticks.step()).toBe(10_000);
  expect(vi.getTimerCount()).toBe(1);
  vi.advanceTimersByTime(704);
  expect(heard).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(heard).toEqual([11_000, -11_000]);
  off[0]!();
  vi.advanceTimersByTime(1_000);
  expect(heard).toEqual([11_000, -11_000, -12_000]);
  off[1]!();
  expect(vi.getTimerCount()).toBe(0);
});

test('the step follows a clock that was put right', () => {
  let off = 0;
  const ticks = new Ticker(() => Date.now() + off, 1_000);
  off = 172_800_000;
  expect(ticks.step()).toBe(172_810_000);
});

test('"Today" is "Yesterday" from midnight on', () => {
  const written = new Date(2026, 1, 3, 23, 58, 30).getTime();
  vi.setSystemTime(written);
  const ticks = new Ticker(() => Date.now(), 60_000);
  let heading = '';
  const off = ticks.subscribe(() => (heading = day(written, ticks.step())));
  vi.advanceTimersByTime(60_000);
  expect(heading).toMatch(/^Today/);
  vi.advanceTimersByTime(60_000);
  expect(heading).toMatch(/^Yesterday/);
  off();
});
