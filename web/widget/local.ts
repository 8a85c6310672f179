import { memory, type Store } from '@parley/client';

/** The storage of the frame. lasting is false if it does not survive a reload. */
export interface Kept {
  store: Store;
  lasting: boolean;
}

/**
 * Returns the localStorage of the frame, or another storage. If the browser blocks storage for frames of other sites,
 * or the storage is full, it returns a store in memory: the chat works, but only the page can remember the visitor
 * (remember.ts) and what was not sent (pageStore.ts).
 */
export function local(storage = () => localStorage): Kept {
  try {
    const probe = 'parley:probe';
    storage().setItem(probe, '1');
    storage().removeItem(probe);
  } catch {
    return { store: memory(), lasting: false };
  }
  const kept = storage();
  // Values that exceed the quota are kept in memory until the next reload.
  const spill = memory();
  const store: Store = {
    get: (name) => spill.get(name) ?? kept.getItem(name),
    set: (name, value) => {
      try {
        kept.setItem(name, value);
        spill.remove(name);
        return true;
      } catch {
        return spill.set(name, value);
      }
    },
    remove: (name) => {
      spill.remove(name);
      kept.removeItem(name);
    },
    names: (prefix) => [
      ...new Set([...spill.names(prefix), ...Object.keys(kept).filter((name) => name.startsWith(prefix))]),
    ],
  };
  return { store, lasting: true };
}

/** What one tab shows. It is kept when the visitor moves to another page. */
export interface View {
  /** The conversation on screen, or null for the list or the form. */
  conv: string | null;
  /** How far above the end the visitor has scrolled, in pixels. */
  below: number;
}

const VIEW = 'parley:view';

/** Returns what this tab showed on the previous page. It is stored when the page is left, and deleted with the tab. */
export function keptView(self: Window, key: string): View {
  const view: View = { conv: null, below: 0 };
  try {
    Object.assign(view, JSON.parse(self.sessionStorage.getItem(`${VIEW}:${key}`) ?? '{}'));
    self.addEventListener('pagehide', () => self.sessionStorage.setItem(`${VIEW}:${key}`, JSON.stringify(view)));
  } catch {
    // Without storage, each page starts at the end of the newest conversation.
  }
  return view;
}
