/** Maps the numbers in addresses to conversations, because people see numbers and the protocol uses ids. */
const NAME = 'parley.numbers';
const MOST = 300;

function load(): [number, string][] {
  try {
    const list = JSON.parse(localStorage.getItem(NAME) ?? '[]') as [number, string][];
    return Array.isArray(list) ? list : [];
  } catch {
    return [];
  }
}

/** Stores the last 300 across reloads. */
export function remember(number: number, conv: string): void {
  const list = load();
  if (list.some(([n, c]) => n === number && c === conv)) return;
  try {
    localStorage.setItem(NAME, JSON.stringify([...list.filter(([n]) => n !== number), [number, conv]].slice(-MOST)));
  } catch {
    // The storage is full: after a reload this address has to be opened from a list.
  }
}

export function convOf(number: number): string | undefined {
  return load().find(([n]) => n === number)?.[1];
}
