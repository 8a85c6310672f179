import type { FromKeeper, ToKeeper } from './messages';

/**
 * Returns the listener that stores entries in the page for a frame to which the browser gives no storage. It takes the
 * window's `message` and `storage` events. origin is that of the frame, and frame returns its window.
 */
export function entryListener(self: Window, key: string, origin: string, frame: () => Window | null | undefined) {
  const prefix = `parley_${key}:`;
  const tell = (message: FromKeeper) => frame()?.postMessage(message, origin);

  function tellAll(): void {
    const entries: Record<string, string> = {};
    for (const storage of [self.localStorage, self.sessionStorage]) {
      const names = Object.keys(storage).filter((name) => name.startsWith(prefix));
      for (const name of names) entries[name.slice(prefix.length)] = storage.getItem(name)!;
    }
    tell({ parley: 'entries', entries });
  }

  function answer(message: ToKeeper | null): void {
    if (message?.parley === 'entries') tellAll();
    if (message?.parley !== 'entry') return;
    const storage = message.tab ? self.sessionStorage : self.localStorage;
    if (message.value === null) storage.removeItem(prefix + message.name);
    else storage.setItem(prefix + message.name, message.value);
  }

  return (event: Event): void => {
    if (event.type === 'storage') {
      const { key: name, newValue: value } = event as StorageEvent;
      if (name?.startsWith(prefix)) tell({ parley: 'entry', name: name.slice(prefix.length), value });
      return;
    }
    const message = event as MessageEvent<ToKeeper | null>;
    if (message.origin !== origin || message.source !== frame()) return;
    try {
      answer(message.data);
    } catch {
      tell({ parley: 'entries', entries: null }); // The page's storage is blocked too, or full.
    }
  };
}
