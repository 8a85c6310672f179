import type { Field } from './fields';

/** Stands for the entries that a change leaves in a list. */
const UNCHANGED = '…';

/** Returns one side of a change. Of a list of references, which may be long, only what the other side lacks is kept. */
export function sideOfChange(f: Field, value: unknown, other: unknown): unknown {
  if (f.type !== 'references') return value;
  const [all, common] = [(value ?? []) as string[], new Set(other as string[] | undefined)];
  const own = all.filter((id) => !common.has(id));
  return own.length < all.length ? [UNCHANGED, ...own] : own;
}
