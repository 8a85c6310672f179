import type { Store } from '@parley/client';

/** Returns the part of a store whose names begin with prefix. Names are passed and returned without the prefix. */
export function scopedStore(store: Store, prefix: string): Store {
  return {
    get: (name) => store.get(prefix + name),
    set: (name, value) => store.set(prefix + name, value),
    remove: (name) => store.remove(prefix + name),
    names: (start) => store.names(prefix + start).map((name) => name.slice(prefix.length)),
  };
}

export function clearStore(store: Store): void {
  for (const name of store.names('')) store.remove(name);
}
