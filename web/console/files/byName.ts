import { nameKey } from './readCsv';

/**
 * Returns a function that finds the objects that a name in a file can mean. The exact spelling is preferred. More than
 * one result is possible: the server compares names in its own way, and old releases allowed the same name twice.
 */
export function byName<T>(all: readonly T[], nameOf: (object: T) => string): (name: string) => readonly T[] {
  const index = new Map<string, T[]>();
  for (const object of all) {
    const key = nameKey(nameOf(object));
    index.set(key, [...(index.get(key) ?? []), object]);
  }
  return (name) => {
    const similar = index.get(nameKey(name)) ?? [];
    const exact = similar.filter((object) => nameOf(object).trim() === name.trim());
    return exact.length > 0 ? exact : similar;
  };
}
