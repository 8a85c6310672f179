// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { followColorScheme, setColorScheme } from './colorScheme';

test('the page follows the system until a scheme is chosen, here or in another tab', () => {
  const system = Object.assign(new EventTarget(), { matches: true });
  vi.stubGlobal('matchMedia', () => system);
  const systemTurns = (dark: boolean) => Object.assign(system, { matches: dark }).dispatchEvent(new Event('change'));
  const shown = () => document.documentElement.dataset.theme;
  followColorScheme();
  expect(shown()).toBe('dark');
  systemTurns(false);
  expect(shown()).toBe('light');
  setColorScheme('dark');
  systemTurns(false);
  expect(shown()).toBe('dark');
  const key = 'mantine-color-scheme-value';
  window.localStorage.setItem(key, 'auto');
  window.dispatchEvent(new StorageEvent('storage', { key }));
  expect(shown()).toBe('light');
});
