import { Refusal, type SendCommand } from '@parley/client';
import { same } from '../settings/model/config';
import type { Entry, Policy, Problem, Rule, RuleField } from './rule';

/** A rule or a policy with what the server says about it. */
export interface Listed<T> {
  entry: T;
  problems: readonly Problem[];
  /** How often a rule has acted in the last 30 days. */
  acted?: number;
  /** How often a proactive message was shown in that time; `acted` is how often it was answered. */
  shown?: number;
}

export interface Snapshot<T> {
  /** The version of the configuration. */
  version: number;
  rows: readonly Listed<T>[];
  fields: readonly RuleField[];
  partial?: boolean;
}

/** The server's answer to saving an entry. */
interface Saved {
  version: number;
  id?: string;
  warnings?: Problem[];
}

/** The commands for rules or for policies. Errors: Refusal. */
export interface Commands<T> {
  load(): Promise<Snapshot<T>>;
  put(entry: T, expect: number): Promise<Saved>;
  remove(id: string): Promise<unknown>;
}

export const ruleCommands = (call: SendCommand): Commands<Rule> => ({
  load: async () => {
    const { rules, ...rest } = await call('rules', {});
    return {
      ...rest,
      rows: rules.map(({ acted, shown = 0, problems = [], ...entry }) => ({
        entry,
        acted,
        problems,
        ...(entry.on === 'visit' && { shown }),
      })),
    };
  },
  put: (rule, expect) => call('put_rule', { ...rule, expect }),
  remove: (id) => call('delete_rule', { id }),
});

export const policyCommands = (call: SendCommand): Commands<Policy> => ({
  load: async () => {
    const { policies, ...rest } = await call('policies', {});
    return { ...rest, rows: policies.map(({ problems = [], ...entry }) => ({ entry, problems })) };
  },
  put: (policy, expect) => call('put_policy', { ...policy, expect }),
  remove: (id) => call('delete_policy', { id }),
});

/** Somebody else has changed or deleted the entry that was being edited. */
export class EditConflict<T> extends Error {
  /** What is saved now; undefined if it was deleted. */
  readonly saved: T | undefined;

  constructor(saved: T | undefined) {
    super('edit conflict');
    this.saved = saved;
  }
}

/** The highest order that the server accepts. The lowest is 1. */
const MAX_ORDER = 1_000_000;

/** The distance between the orders of new entries. It lets most moves change a single entry. */
const GAP = 500;

/**
 * Returns the entries that need another `order` so that the one at the index `from` gets the index `to`. If they are
 * saved one after the other, only the last one changes the sequence.
 */
function moved<T extends Entry>(entries: readonly T[], from: number, to: number): T[] {
  const others = entries.toSpliced(from, 1);
  const above = others[to - 1]?.order ?? 0;
  const below = others[to]?.order ?? Math.min(above + 2 * GAP, MAX_ORDER + 1);
  if (below - above > 1) return [{ ...entries[from]!, order: Math.floor((above + below) / 2) }];
  const pushAside = (neighbours: readonly T[], order: number, step: 1 | -1) => {
    const changed = [{ ...entries[from]!, order }];
    for (const entry of neighbours) {
      if ((entry.order! - order) * step > 0) break;
      changed.unshift({ ...entry, order: (order += step) });
    }
    return order >= 1 && order <= MAX_ORDER ? [changed] : [];
  };
  const plans = [
    ...pushAside(others.slice(to), above + 1, 1),
    ...pushAside(others.slice(0, to).toReversed(), below - 1, -1),
  ];
  return plans.sort((a, b) => a.length - b.length)[0] ?? [];
}

/** How often a change is made again after somebody else has saved any part of the configuration. */
const ATTEMPTS = 5;

/** The refusals that an outdated list causes. The server looks for a deleted entry before it compares the version. */
const OUTDATED = new Set(['config_changed', 'not_found']);

/** The rules or the policies of the centre, in their order. Changes are made one after the other. */
export class OrderedList<T extends Entry> {
  readonly #commands: Commands<T>;
  readonly #watchers = new Set<() => void>();
  #state: { snapshot?: Snapshot<T>; error?: unknown } = {};
  #last: Promise<unknown> = Promise.resolve();

  constructor(commands: Commands<T>) {
    this.#commands = commands;
  }

  readonly state = () => this.#state;

  readonly subscribe = (changed: () => void) => {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  };

  /** Loads the list. An error becomes part of the state. */
  readonly load = (): Promise<void> => this.#inTurn(() => this.#load());

  /**
   * Saves an entry and returns its id and warnings. `opened` is the entry as it was when editing began; undefined for a new
   * one. Errors: Refusal, EditConflict.
   */
  save(entry: T, opened: T | undefined): Promise<Saved> {
    return this.#change((entries) => {
      const saved = entries.find((e) => e.id === opened?.id);
      const content = (e: T | undefined) => e && { ...e, order: undefined };
      if (!same(content(saved), content(opened))) throw new EditConflict(saved);
      const order = saved?.order ?? Math.min((entries.at(-1)?.order ?? 0) + GAP, MAX_ORDER);
      return [{ ...entry, id: saved?.id, order, refuse_costly: true }];
    });
  }

  setOff(id: string, off: boolean): Promise<unknown> {
    return this.#change((entries) => entries.filter((e) => e.id === id).map((e) => ({ ...e, off })));
  }

  /** Moves an entry to the index that `target` returns for its present one. */
  move(id: string, target: (index: number) => number): Promise<unknown> {
    return this.#change((entries) => {
      const from = entries.findIndex((e) => e.id === id);
      const to = Math.max(0, Math.min(target(from), entries.length - 1));
      return from < 0 || from === to ? [] : moved(entries, from, to);
    });
  }

  remove(id: string): Promise<void> {
    return this.#inTurn(() => this.#commands.remove(id).then(() => this.#load()));
  }

  #inTurn<R>(run: () => Promise<R>): Promise<R> {
    const result = this.#last.then(run);
    this.#last = result.catch(() => {});
    return result;
  }

  async #load(): Promise<void> {
    this.#state = await this.#commands.load().then(
      (snapshot) => ({ snapshot }),
      (error: unknown) => ({ ...this.#state, error }),
    );
    for (const changed of this.#watchers) changed();
  }

  /** Saves one entry. A node of release 0.3 does not know `refuse_costly`, and gets the entry again without it. */
  #put(entry: T, expect: number): Promise<Saved> {
    return this.#commands.put(entry, expect).catch((error: unknown) => {
      if (!(error instanceof Refusal) || error.code !== 'unknown_field') throw error;
      return this.#commands.put({ ...entry, refuse_costly: undefined }, expect);
    });
  }

  /** Saves the entries that `plan` returns. A put replaces a whole entry, so it is planned again if the list is outdated. */
  #change(plan: (entries: readonly T[]) => T[]): Promise<Saved> {
    return this.#inTurn(async () => {
      for (let attempt = 1; ; attempt++) {
        let saved: Saved = { version: this.#state.snapshot!.version };
        try {
          for (const entry of plan(this.#state.snapshot!.rows.map((row) => row.entry)))
            saved = await this.#put(entry, saved.version);
          return saved;
        } catch (error) {
          if (attempt === ATTEMPTS || !(error instanceof Refusal) || !OUTDATED.has(error.code)) throw error;
        } finally {
          await this.#load();
        }
      }
    });
  }
}
