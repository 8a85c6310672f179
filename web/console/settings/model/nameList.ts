// A cell with a list of names, such as: Support, Sales: 2, "Returns, Köln": 3

export interface Entry {
  name: string;
  /** The rank or the level. */
  number?: number;
  /** The whole entry, if only a space stands before its number. */
  bare?: string | undefined;
}

export interface ListKind {
  known: (name: string) => boolean;
  /** A name can have a number behind it. */
  numbers: boolean;
}

const SEPARATOR = /[,;|،\r\n]/;
const NUMBER = /^(.*?\S)(?:\s*[:=(]\s*(\d+)\)?|\s+(\d{1,2}))$/s;
const QUOTED = /[^\S\r\n]*"((?:[^"]|"")+)"(?: *: *(\d+)| +(\d{1,2}))? *(?=[,;|،\r\n]|$)/y;

/** The most separators in a name without quotation marks. */
const MAX_SEPARATORS = 3;

const joined = (entries: readonly Entry[], write: (name: string) => string) =>
  entries.map(({ name, number }) => write(name) + (number === undefined ? '' : `: ${number}`)).join(', ');

const quoted = (name: string) => `"${name.replaceAll('"', '""')}"`;

/** Writes a list as release 0.4 did: without quotation marks, so it may be ambiguous. */
export const writePlainList = (entries: readonly Entry[]): string => joined(entries, (name) => name);

/** Writes a list, with quotation marks where `readList` needs them. */
export function writeList(entries: readonly Entry[], kind: ListKind): string {
  const text = joined(entries, (name) => (SEPARATOR.test(name) || name.includes('"') ? quoted(name) : name));
  return readList(text, kind).ambiguous ? joined(entries, quoted) : text;
}

/** A way to read a cell from some position to its end. */
interface Reading {
  entries: Entry[];
  /** How many of its names are not known. */
  unknown: number;
  /** Another reading has as few unknown names. */
  ambiguous: boolean;
}

/**
 * Reads a list. A known name can contain a separator or end with a number also without quotation marks, so the reading
 * with the fewest unknown names is taken.
 */
export function readList(cell: string, kind: ListKind): Reading {
  const ends = [...cell.matchAll(new RegExp(SEPARATOR, 'g'))].map(({ index }) => index).concat(cell.length);
  const rests = new Map<number, Reading>([[cell.length + 1, { entries: [], unknown: 0, ambiguous: false }]]);
  for (let n = ends.length - 1; n >= 0; n -= 1) {
    const from = n === 0 ? 0 : ends[n - 1]! + 1;
    const readings = entriesAt(cell, from, ends.slice(n, n + MAX_SEPARATORS + 1), kind).map(({ entry, end }) => {
      const rest = rests.get(end + 1)!;
      if (!entry) return rest;
      return { ...rest, entries: [entry, ...rest.entries], unknown: rest.unknown + (kind.known(entry.name) ? 0 : 1) };
    });
    const [best, next] = readings.sort((a, b) => a.unknown - b.unknown) as [Reading, Reading?];
    rests.set(from, { ...best, ambiguous: best.ambiguous || next?.unknown === best.unknown });
  }
  return rests.get(0)!;
}

/** Returns each entry that can begin at a position, with the position of the separator behind it. */
function entriesAt(cell: string, from: number, ends: number[], kind: ListKind): { entry?: Entry; end: number }[] {
  const first = cell.slice(from, ends[0]).trim();
  const found = ends.flatMap((end) => {
    const text = cell.slice(from, end).trim();
    // Beyond the first separator, white space alone makes no other entry.
    const repeated = end !== ends[0] && (text === first || /^\s*[\r\n]|[\r\n]\s*$/.test(cell.slice(from, end)));
    return text === '' || repeated ? [] : knownEntries(text, kind).map((entry) => ({ entry, end }));
  });
  QUOTED.lastIndex = from;
  const match = QUOTED.exec(cell);
  const digits = match?.[2] ?? match?.[3];
  if (match && (kind.numbers || !digits)) {
    const entry = { name: match[1]!.replaceAll('""', '"').trim(), ...(digits && { number: Number(digits) }) };
    return [{ entry, end: QUOTED.lastIndex }, ...found];
  }
  if (first === '') return [{ end: ends[0]! }, ...found];
  if (found[0]?.end === ends[0]) return found;
  return [{ entry: numbered(first, kind) ?? { name: first }, end: ends[0]! }, ...found];
}

/** "Level 2" is that name if it is known, but "Level: 2" can be both the name and "Level" with a number. */
function knownEntries(text: string, kind: ListKind): Entry[] {
  const whole = kind.known(text) ? [{ name: text }] : [];
  const entry = numbered(text, kind);
  return entry && kind.known(entry.name) && !(entry.bare && whole.length > 0) ? [...whole, entry] : whole;
}

function numbered(text: string, { numbers }: ListKind): Entry | undefined {
  const match = numbers ? NUMBER.exec(text) : null;
  return match ? { name: match[1]!, number: Number(match[2] ?? match[3]), bare: match[3] && text } : undefined;
}
