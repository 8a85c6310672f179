import type { Named } from '@parley/client';
import { renameCentre, renameRow } from './centre';
import type { Store } from './store';

/** Renames copies the current names of queues and agents, which pushes contain, into what was loaded earlier. */
export class Renames {
  readonly #store: Store;
  /** The names that were applied, by id. */
  readonly #applied = new Map<string, string>();

  constructor(store: Store) {
    this.#store = store;
  }

  apply(current: readonly Named[]): void {
    const changed = current.filter(({ id, name }) => this.#applied.get(id) !== name);
    if (changed.length === 0) return;
    const names = new Map(changed.map(({ id, name }) => [id, name]));
    for (const [id, name] of names) this.#applied.set(id, name);
    const store = this.#store;
    const { centre, rows, self } = store.state;
    if (self && names.has(self.id)) store.set({ self: { ...self, name: names.get(self.id)! } });
    if (centre) store.set({ centre: renameCentre(centre, names) });
    for (const [conv, row] of rows) store.put('rows', conv, renameRow(row, names));
  }
}
