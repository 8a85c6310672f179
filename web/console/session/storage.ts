import { memory, type Store } from '@parley/client';

/**
 * localStorage as a Store, or the storage of this tab alone. If it is full or not allowed, nothing is stored and no
 * error occurs.
 */
export function local(area: 'localStorage' | 'sessionStorage' = 'localStorage'): Store {
  let storage: Storage;
  try {
    storage = window[area];
    storage.getItem('parley');
  } catch {
    return memory();
  }
  const spare = memory();
  return {
    get: (name) => spare.get(name) ?? storage.getItem(name),
    set: (name, value) => {
      try {
        storage.setItem(name, value);
        spare.remove(name);
        return true;
      } catch {
        // The storage is full: the value is known only to this page.
        return spare.set(name, value);
      }
    },
    remove: (name) => {
      spare.remove(name);
      storage.removeItem(name);
    },
    names: (prefix) => [...new Set([...Object.keys(storage), ...spare.names('')])].filter((n) => n.startsWith(prefix)),
  };
}
