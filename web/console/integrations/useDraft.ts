import { useState } from 'react';

/** Saves `fields`. `stored` is what the server has now, and `before` what each edited field had before its edit. */
export type Put<F> = (fields: F, versions: { stored: F; before: Partial<F> }) => Promise<unknown>;

export interface Draft<F> {
  /** The name of its history, which is the id of an integration; undefined for a new one. */
  history: string | undefined;
  fields: F;
  change: (fields: Partial<F>) => void;
  /** Returns the function that changes one field. */
  set: <K extends keyof F>(name: K) => (value: F[K]) => void;
  /** Fills the form with an earlier version of the integration. The fields with secrets keep their values. */
  restore: (version: unknown) => void;
  /** How many fields are not saved. */
  changes: number;
  /** Calls `put` with the changed fields, and with the others as they are stored at this moment. */
  save: (put: Put<F>) => Promise<void>;
}

/** The fields of the forms that hold secrets, which earlier versions do not have. An address may contain a token. */
const SECRETS = ['url', 'programUrl', 'key', 'removeKey', 'client_secret'];

/** Returns the fields whose values are not those of `base`. */
const differing = <F extends object>(fields: Partial<F>, base: Partial<F>) =>
  Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(base[name as keyof F])),
  ) as Partial<F>;

/** Returns the values of `fields` that `edits` replace. */
const replaced = <F extends object>(fields: Partial<F>, edits: Partial<F>) =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => name in edits)) as Partial<F>;

/**
 * The form of an integration. It keeps only the changed fields, as the other settings do, so that saving does not undo
 * what somebody else has changed meanwhile. `entry` is undefined for a new one, and `reread` loads it from the server.
 */
export function useDraft<T, F extends object>(
  entry: T | undefined,
  fieldsOf: (entry: T | undefined) => F,
  reread: () => Promise<T | undefined>,
): Draft<F> {
  const [edits, setEdits] = useState<Partial<F>>({});
  // The entry can be loaded again during an edit, so `base` does not say what the edit began with.
  const [before, setBefore] = useState<Partial<F>>({});
  // The saved fields are shown until the page has loaded the entry again.
  const [saved, setSaved] = useState<{ over: T | undefined; fields: F }>();
  const base = saved && saved.over === entry ? saved.fields : fieldsOf(entry);
  const change = (fields: Partial<F>) => {
    setBefore((old) => ({ ...base, ...replaced(old, edits) }));
    setEdits((old) => differing({ ...old, ...fields }, base));
  };
  return {
    history: (entry as { id?: string } | undefined)?.id,
    fields: { ...base, ...edits },
    change,
    restore: (version) =>
      change(
        Object.fromEntries(
          Object.entries(fieldsOf(version as T)).filter(([name]) => !SECRETS.includes(name)),
        ) as Partial<F>,
      ),
    set: (name) => (value) => change({ [name]: value } as unknown as Partial<F>),
    changes: Object.keys(differing(edits, base)).length,
    save: async (put) => {
      const stored = fieldsOf((await reread()) ?? entry);
      const fields = { ...stored, ...edits };
      await put(fields, { stored, before: replaced(before, edits) });
      setBefore(fields);
      setSaved({ over: entry, fields });
      setEdits((typed) => differing(typed, edits));
    },
  };
}
