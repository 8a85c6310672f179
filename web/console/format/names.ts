import { tag } from '../i18n';

/** Creating a collator takes far longer than a comparison. */
const collators = new Map<string, Intl.Collator>();

/** Compares names in the reader's language, and numbers in them by value: "Queue 2" is before "Queue 10". */
export function compareNames(a: string, b: string): number {
  let collator = collators.get(tag());
  if (!collator) {
    collator = new Intl.Collator(tag(), { numeric: true });
    collators.set(tag(), collator);
  }
  return collator.compare(a, b);
}

/**
 * Returns a list in the order of its names. Equal names keep their order. The server sorts most lists by bytes,
 * because it does not know the reader's language.
 */
export function sortedByName<T extends { name?: string }>(list: readonly T[]): T[] {
  return list.toSorted((a, b) => compareNames(a.name ?? '', b.name ?? ''));
}
