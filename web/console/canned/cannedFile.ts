import type { Canned, Named } from '@parley/client';
import { byName } from '../files/byName';
import { csv } from '../files/csv';
import { readCsv, type RowFault } from '../files/readCsv';

/** A canned response of a file, with its row there. */
export interface Line {
  row: number;
  short: string;
  text: string;
  scope: Canned['scope'];
  queue?: string;
}

export type Fault =
  RowFault | { row: number; what: 'short' | 'text' | 'twice' | 'scope' | 'queue' | 'broken'; name: string };

const HEADER = ['short_name', 'text', 'scope', 'queue'] as const;

/** Other names of the columns: those of people, and of the programs that they leave. */
const NAMES: Record<(typeof HEADER)[number], RegExp> = {
  short_name: /^(short[ _]?(name|code|cut)?|name|title|kürzel|skrót|raccourci|atajo|الاختصار)$/i,
  text: /^(text|content|message|body|texte|texto|tekst|النص)$/i,
  scope: /^(scope|visibility)$/i,
  queue: /^(queue|group|team|inbox)$/i,
};

/** All responses as a file that spreadsheets open and `read` takes back. */
export function write(all: readonly Canned[], queues: readonly Named[]): string {
  const queue = (a: Canned) => queues.find((q) => q.id === a.queue)?.name ?? '';
  return csv([HEADER, ...all.map((a) => [a.short, a.text, a.scope, queue(a)])]);
}

/**
 * The responses in a file; undefined: it has no row with the names of the columns. Those without a scope get `other`.
 */
export function read(
  file: string,
  queues: readonly Named[],
  other: Pick<Canned, 'scope' | 'queue'>,
): { lines: Line[]; faults: Fault[] } | undefined {
  const column = (row: readonly string[], name: (typeof HEADER)[number]) =>
    row.findIndex((cell) => NAMES[name].test(cell));
  const table = readCsv(file, (row) => column(row, 'short_name') >= 0 && column(row, 'text') >= 0);
  if (!table) return undefined;
  const [short, text, scope, queue] = HEADER.map((name) => column(table.header.cells, name)) as [
    number,
    number,
    number,
    number,
  ];
  const lines: Line[] = [];
  const faults: Fault[] = table.faults;
  const seen = new Set<string>();
  const queuesNamed = byName(queues, (q) => q.name);
  for (const { row, cells } of table.rows) {
    const cell = (at: number) => cells[at] ?? '';
    const line: Line = { row, short: cell(short).replace(/^\//, ''), text: cell(text), ...other };
    const named = cell(scope).toLowerCase();
    if (named === 'own' || named === 'everyone') Object.assign(line, { scope: named, queue: undefined });
    if (named === 'queue' || (named === '' && cell(queue) !== '')) {
      const found = queuesNamed(cell(queue));
      Object.assign(line, { scope: 'queue', queue: found.length === 1 ? found[0]!.id : undefined });
    }
    const key = `${line.scope} ${line.queue} ${line.short.toLowerCase()}`;
    const fault = (what: Fault['what'], name = line.short) => faults.push({ row, what, name });
    if (line.short === '' || /\s/.test(line.short) || [...line.short].length > 50) fault('short');
    else if (`${line.short}${line.text}`.includes('\uFFFD')) fault('broken');
    else if (line.text === '' || [...line.text].length > 10_000) fault('text');
    else if (!['', 'own', 'queue', 'everyone'].includes(named)) fault('scope', cell(scope));
    else if (line.scope === 'queue' && !line.queue) fault('queue', cell(queue));
    else if (seen.has(key)) fault('twice');
    else {
      lines.push(line);
      seen.add(key);
    }
  }
  return { lines, faults: faults.sort((a, b) => a.row - b.row) };
}

/**
 * Returns the lines that differ from the present responses. A cell loses the white space around its text, and a slash
 * before a short name, so these do not count.
 */
export function changedLines(lines: readonly Line[], present: readonly Canned[]): Line[] {
  const key = ({ scope, queue, short, text }: Omit<Line, 'row'>) =>
    JSON.stringify([scope, queue || '', short.replace(/^\/+/, ''), text.trim().normalize()]);
  const known = new Set(present.map(key));
  return lines.filter((line) => !known.has(key(line)));
}

/** What one command may bring: a frame of the protocol holds it in any language, and so does an entry of the log. */
const PART_CHARS = 30_000;
const PART_LINES = 200;

/** The bodies of `import_answers`: one scope each, in the order of the file. */
export function parts(
  lines: readonly Line[],
): { scope: Canned['scope']; queue?: string; answers: { short: string; text: string }[] }[] {
  const all: ReturnType<typeof parts> = [];
  const open = new Map<string, { part: (typeof all)[number]; chars: number }>();
  for (const { short, text, scope, queue } of lines) {
    let at = open.get(`${scope} ${queue}`);
    if (!at || at.part.answers.length === PART_LINES || at.chars + text.length > PART_CHARS) {
      at = { part: { scope, queue, answers: [] }, chars: 0 };
      open.set(`${scope} ${queue}`, at);
      all.push(at.part);
    }
    at.part.answers.push({ short, text });
    at.chars += text.length + short.length;
  }
  return all;
}
