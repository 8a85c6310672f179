/** A row of a table, with its number in a spreadsheet. Its cells have no spaces around them. */
export interface Row {
  row: number;
  cells: string[];
}

/** A row that cannot be divided into the columns. name is the separator. */
export interface RowFault {
  row: number;
  what: 'cells' | 'quote';
  name: string;
}

export interface Table {
  header: Row;
  /** The rows below the header that are neither empty nor faulty. */
  rows: Row[];
  faults: RowFault[];
}

/**
 * Reads the text of a CSV file from the first row that isHeader accepts. Undefined: there is no such row, whatever
 * separates the cells.
 */
export function readCsv(text: string, isHeader: (cells: readonly string[]) => boolean): Table | undefined {
  // Excel's own line about its separator.
  const stated = /^sep=([^ ])[\r\n]/i.exec(text)?.[1];
  for (const separator of stated ? [stated] : separators(text)) {
    const all = split(text, separator);
    const header = all.find((one) => isHeader(one.cells));
    if (!header) continue;
    const table: Table = { header, rows: [], faults: [] };
    const width = header.cells.findLastIndex((cell) => cell !== '') + 1;
    for (const { row, cells, open } of all.slice(header.row)) {
      if (open || cells.slice(width).some((cell) => cell !== ''))
        table.faults.push({ row, what: open ? 'quote' : 'cells', name: separator });
      else if (cells.some((cell) => cell !== '')) table.rows.push({ row, cells });
    }
    return table;
  }
  return undefined;
}

/** The form in which a cell and a name are compared. Case, kinds of spaces and the storage of accents do not count. */
export const nameKey = (name: string) => name.normalize('NFKC').toLowerCase().trim();

export const sameName = (a: string, b: string) => nameKey(a) === nameKey(b);

/** The possible separators, first the one that most lines have outside of quotes. */
function separators(text: string): string[] {
  const lines = text
    .slice(0, 20_000)
    .replace(/"[^"]*"/g, '')
    .split(/[\r\n]/);
  const count = (sign: string) => lines.filter((line) => line.includes(sign)).length;
  return [',', ';', '\t', '|'].sort((a, b) => count(b) - count(a));
}

/** Divides a text into rows. A quotation mark that is not closed costs only its line. */
function split(text: string, separator: string): (Row & { open: boolean })[] {
  const rows: ReturnType<typeof split> = [];
  const ends = (at: number) => at === text.length || `${separator}\r\n`.includes(text[at]!);
  const afterSpaces = (at: number) => {
    while (text[at] === ' ') at += 1;
    return at;
  };
  for (let at = 0; at < text.length; at += text.startsWith('\r\n', at) ? 2 : 1) {
    const row = { row: rows.length + 1, cells: [] as string[], open: false };
    rows.push(row);
    for (; ; at += 1) {
      const from = afterSpaces(at);
      const close = text[from] === '"' ? closingQuote(text, from) : -1;
      if (close >= 0 && ends(afterSpaces(close + 1))) {
        row.cells.push(text.slice(from + 1, close).replaceAll('""', '"'));
        at = afterSpaces(close + 1);
      } else {
        // The marks belong to the text, as in: "Sale" ends today.
        if (text[from] === '"' && (close < 0 || /[\r\n]/.test(text.slice(from, close)))) row.open = true;
        while (!ends(at)) at += 1;
        row.cells.push(text.slice(from, at));
      }
      if (text[at] !== separator) break;
    }
    row.cells = row.cells.map((cell) => unescaped(cell.replaceAll('\0', '')).trim());
  }
  return rows;
}

/** The position of the mark that closes the one at `open`, or -1. Two marks in a row are one of the text. */
function closingQuote(text: string, open: number): number {
  let at = text.indexOf('"', open + 1);
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}

/** A cell as it was before csv() kept a spreadsheet from taking it for a formula. */
const unescaped = (cell: string) => cell.replace(/(^|[,;\t\r\n])'(?=['" ]*[=+\-@])/g, '$1');
