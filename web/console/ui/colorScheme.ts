import { useSyncExternalStore } from 'react';
import { local } from '../session/storage';

/** The choice on this device; `auto` follows the operating system. */
export type ColorScheme = 'auto' | 'light' | 'dark';

/** The name in localStorage. Browsers have their users' choices under it, so it cannot change. */
const NAME = 'mantine-color-scheme-value';

const storage = local();
const listeners = new Set<() => void>();
const systemDark = () => matchMedia('(prefers-color-scheme: dark)');

function chosen(): ColorScheme {
  const value = storage.get(NAME);
  return value === 'light' || value === 'dark' ? value : 'auto';
}

const shown = () => (document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light');

function apply(): void {
  const scheme = chosen();
  document.documentElement.dataset.theme = scheme !== 'auto' ? scheme : systemDark().matches ? 'dark' : 'light';
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Sets the page's colours, and follows the operating system and the choices made in other tabs. */
export function followColorScheme(): void {
  apply();
  systemDark().addEventListener('change', apply);
  window.addEventListener('storage', (e) => e.key === NAME && apply());
}

export function setColorScheme(scheme: ColorScheme): void {
  storage.set(NAME, scheme);
  apply();
}

/** Returns what the user has chosen. */
export const useChosenColorScheme = () => useSyncExternalStore(subscribe, chosen);

/** Returns the scheme that the page shows. */
export const useColorScheme = () => useSyncExternalStore(subscribe, shown);
