import { type Config, idOf, type Key, kindOf, KINDS, same, type Thing, thing } from './config';
import { Fault, type Field, field } from './fields';

/** One unsaved change of a field. */
export interface Edit {
  /** The server's value at the time of the change, as the user saw it. */
  was: unknown;
  /** The new value. While raw is set it is the previous one, because the text is not a valid value. */
  now: unknown;
  /** The text as typed, while it cannot be parsed. */
  raw?: string;
  /** Why the field cannot be saved, in words. */
  fault?: string;
  /** The server refused the value; it may accept it when it is sent again. */
  refused?: true;
}

/** A conflict: somebody else has saved a different value for a field that was changed here. */
export interface Clash {
  key: Key;
  name: string;
  was: unknown;
  mine: unknown;
  theirs: unknown;
}

type Fields = Readonly<Record<string, Edit>>;

/**
 * Edits holds the unsaved changes, by object and field. It is immutable; each method returns a new one. It stores
 * only the changed fields and never whole objects, so that changes by others to other fields of the same object
 * appear immediately and are kept.
 */
export class Edits {
  readonly objects: ReadonlyMap<Key, Fields>;
  /** New objects that are not saved yet, with their initial values. */
  readonly fresh: ReadonlyMap<Key, Thing>;

  constructor(objects: ReadonlyMap<Key, Fields> = new Map(), fresh: ReadonlyMap<Key, Thing> = new Map()) {
    this.objects = objects;
    this.fresh = fresh;
  }

  /** Number of changed fields. A new object counts as one, and a pool created along with its queue is not counted. */
  get count(): number {
    let n = 0;
    for (const [key, fields] of this.objects) if (!this.fresh.has(key)) n += Object.keys(fields).length;
    return n + [...this.fresh.keys()].filter((key) => kindOf(key) !== 'pool').length;
  }

  /** The changed objects, in the order in which they must be saved. */
  get keys(): Key[] {
    const all = [...new Set([...this.fresh.keys(), ...this.objects.keys()])];
    return all.sort((a, b) => KINDS.indexOf(kindOf(a)) - KINDS.indexOf(kindOf(b)));
  }

  edit(key: Key, name: string): Edit | undefined {
    return this.objects.get(key)?.[name];
  }

  /** Returns the object with the changes applied; undefined if it does not exist. */
  of(config: Config, key: Key): Thing | undefined {
    const base = thing(config, key) ?? this.fresh.get(key);
    const fields = this.objects.get(key);
    if (!base || !fields) return base;
    const changed = Object.entries(fields).map(([name, e]) => [name, e.now]);
    return { ...base, ...Object.fromEntries(changed) };
  }

  /** Adds a new object. */
  begin(key: Key, value: Thing): Edits {
    return new Edits(this.objects, new Map(this.fresh).set(key, value));
  }

  /** Changes the initial values of an object that is not saved yet. */
  renew(key: Key, part: Thing): Edits {
    const old = this.fresh.get(key);
    return old ? new Edits(this.objects, new Map(this.fresh).set(key, { ...old, ...part })) : this;
  }

  /** Changes a field to a value. */
  set(config: Config, key: Key, name: string, now: unknown): Edits {
    const base = this.#base(config, key, name);
    const was = this.#was(config, key, name);
    if (same(now, base, name)) return this.#without(key, name);
    return this.#with(key, name, { was, now, ...wrong(field(kindOf(key), name), now) });
  }

  /** Changes one field of many objects, without copying all changes for each of them. */
  each(config: Config, keys: readonly Key[], name: string, now: (of: Thing) => unknown): Edits {
    const objects = new Map(this.objects);
    for (const key of keys) {
      const of = this.of(config, key);
      if (!of) continue;
      const before = this.objects.get(key);
      const alone = new Edits(new Map(before && [[key, before]]), this.fresh);
      const fields = alone.set(config, key, name, now(of)).objects.get(key);
      if (fields) objects.set(key, fields);
      else objects.delete(key);
    }
    return new Edits(objects, this.fresh);
  }

  /** Changes a field to the value of a text; a text that cannot be parsed is kept as typed. */
  type(config: Config, key: Key, name: string, text: string): Edits {
    const f = field(kindOf(key), name);
    try {
      return this.set(config, key, name, f.read(text));
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      return this.#with(key, name, {
        was: this.#was(config, key, name),
        now: this.#base(config, key, name),
        raw: text,
        fault: error.message,
      });
    }
  }

  /** Records that the server refused a field. Throws if there is no such field. */
  refuse(config: Config, key: Key, name: string, fault: string): Edits {
    field(kindOf(key), name);
    const base = this.#base(config, key, name);
    return this.#with(key, name, { ...(this.edit(key, name) ?? { was: base, now: base }), fault, refused: true });
  }

  /** Discards the change of one field. */
  drop(key: Key, name: string): Edits {
    return this.#without(key, name);
  }

  /** Discards all changes of an object, and the object itself if it is new. */
  forget(key: Key): Edits {
    const [objects, fresh] = [new Map(this.objects), new Map(this.fresh)];
    objects.delete(key);
    fresh.delete(key);
    // A pool that was created for a queue is removed when no new queue uses it.
    const used = new Set([...fresh.values()].map((value) => value.pool));
    for (const pool of fresh.keys()) if (kindOf(pool) === 'pool' && !used.has(idOf(pool))) fresh.delete(pool);
    return new Edits(objects, fresh);
  }

  /**
   * Keeps the value entered here although somebody else has saved a different one; from then on it is compared with
   * theirs.
   */
  hold(config: Config, clash: Pick<Clash, 'key' | 'name'>): Edits {
    const e = this.edit(clash.key, clash.name);
    return e ? this.#with(clash.key, clash.name, { ...e, was: thing(config, clash.key)?.[clash.name] }) : this;
  }

  /**
   * Applies the changes to a newer configuration. Fields that have the desired value there are not changes any more,
   * and objects that exist there are not new any more. The agents of a team are merged.
   */
  rebase(config: Config): Edits {
    let next = new Edits(this.objects, new Map([...this.fresh].filter(([key]) => !thing(config, key))));
    for (const [key, fields] of this.objects) {
      const base = thing(config, key);
      if (!base) continue;
      for (const [name, e] of Object.entries(fields))
        if (e.raw === undefined && same(e.now, base[name], name)) next = next.#without(key, name);
        else if (field(kindOf(key), name).type === 'references' && !same(e.was, base[name], name))
          next = next.#without(key, name).set(config, key, name, mergedIds(e, base[name]));
    }
    return next;
  }

  /** Returns the fields for which somebody else has saved a different value since they were changed here. */
  clashes(config: Config): Clash[] {
    const found: Clash[] = [];
    for (const [key, fields] of this.objects) {
      const base = thing(config, key);
      if (!base) continue;
      for (const [name, e] of Object.entries(fields)) {
        if (!same(e.was, base[name], name) && !same(e.now, base[name], name))
          found.push({ key, name, was: e.was, mine: e.now, theirs: base[name] });
      }
    }
    return found;
  }

  /**
   * Returns the fields that cannot be saved as they are, in order. For new objects this includes required fields that
   * nobody has filled in.
   */
  faults(
    config: Config,
    required: Readonly<Record<string, readonly string[]>> = MUST,
  ): { key: Key; name: string; fault: string }[] {
    return this.keys.flatMap((key) => {
      const of = this.of(config, key) ?? {};
      const names = new Set([
        ...(this.fresh.has(key) ? (required[kindOf(key)] ?? []) : []),
        ...Object.keys(this.objects.get(key) ?? {}),
      ]);
      return [...names].flatMap((name) => {
        const fault = this.edit(key, name)?.fault ?? field(kindOf(key), name).fault(of[name]);
        return fault ? [{ key, name, fault }] : [];
      });
    });
  }

  #base(config: Config, key: Key, name: string): unknown {
    return (thing(config, key) ?? this.fresh.get(key))?.[name];
  }

  #was(config: Config, key: Key, name: string): unknown {
    const e = this.edit(key, name);
    return e ? e.was : this.#base(config, key, name);
  }

  #with(key: Key, name: string, edit: Edit): Edits {
    return new Edits(new Map(this.objects).set(key, { ...this.objects.get(key), [name]: edit }), this.fresh);
  }

  #without(key: Key, name: string): Edits {
    const { [name]: gone, ...rest } = this.objects.get(key) ?? {};
    if (!gone) return this;
    const objects = new Map(this.objects);
    if (Object.keys(rest).length === 0) objects.delete(key);
    else objects.set(key, rest);
    return new Edits(objects, this.fresh);
  }
}

/** Fields that are required to save a new object. */
const MUST = {
  label: ['name'],
  attribute: ['name', 'key', 'type', 'subject'],
  queue: ['name'],
  pool: ['name'],
  team: ['name'],
  role: ['name', 'base', 'scope'],
  inbox: ['name', 'queue'],
  agent: ['name', 'login', 'role'],
};

/** Applies the additions and removals of an edit to another list of ids. */
function mergedIds(edit: Edit, theirs: unknown): string[] {
  const [was, now, ids] = [idSet(edit.was), idSet(edit.now), idSet(theirs)];
  for (const id of was) if (!now.has(id)) ids.delete(id);
  for (const id of now) if (!was.has(id)) ids.add(id);
  return [...ids];
}

const idSet = (value: unknown) => new Set(value as string[] | undefined);

function wrong(f: Field, now: unknown): { fault?: string } {
  const fault = f.fault(now);
  return fault ? { fault } : {};
}
