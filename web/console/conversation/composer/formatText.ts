/** The ways in which the composer formats a text; docs/internals/rules.md 1.1 has the marks. */
export type Style = 'bold' | 'italic' | 'struck' | 'code' | 'link' | 'bullets' | 'numbers' | 'quote';

/** Replaces the text between two positions and selects a part of the new one; select counts from `from`. */
export interface Edit {
  from: number;
  to: number;
  text: string;
  select: [from: number, to: number];
}

const MARKS: Partial<Record<Style, string>> = { bold: '**', italic: '_', struck: '~~', code: '`' };
const STARTS: Partial<Record<Style, (i: number) => string>> = {
  bullets: () => '- ',
  numbers: (i) => `${i + 1}. `,
  quote: () => '> ',
};
/** The mark at the start of a line of a list or quotation. */
const START = /^(?:[-*] |\d{1,3}\. |> )/;

/** Returns how to format the selected text. A selection that has the format already loses it. */
export function formatText(text: string, from: number, to: number, style: Style): Edit {
  const chosen = text.slice(from, to);
  const start = STARTS[style];
  if (start)
    return wholeLines(text, from, to, (lines) => {
      const has = lines.every((line, i) => line.startsWith(start(i)));
      return lines.map((line, i) => (has ? '' : start(i)) + line.replace(START, ''));
    });
  if (style === 'link') {
    const address = /^\s*(?:https?:\/\/|mailto:|tel:)\S+\s*$/.test(chosen);
    const [shown, href] = address ? ['', chosen.trim()] : [chosen.trim(), 'https://'];
    const at = shown === '' ? 1 : shown.length + 3;
    return { from, to, text: `[${shown}](${href})`, select: [at, shown === '' ? at : at + href.length] };
  }
  if (style === 'code' && chosen.includes('\n')) return wholeLines(text, from, to, (lines) => ['```', ...lines, '```']);
  const mark = MARKS[style]!;
  const n = mark.length;
  if (text.slice(from - n, from) === mark && text.slice(to, to + n) === mark)
    return { from: from - n, to: to + n, text: chosen, select: [0, chosen.length] };
  if (chosen.trim() === '') return { from, to, text: mark + mark, select: [n, n] };
  // Marks touch the words, and each line has its own.
  const lines = chosen
    .split('\n')
    .map((line) => /^(\s*(?:(?:[-*]|\d{1,3}\.|>) )?)(.*?)(\s*)$/.exec(line)!.slice(1) as [string, string, string]);
  const has = lines.every(
    ([, words]) => words === '' || (words.length > 2 * n && words.startsWith(mark) && words.endsWith(mark)),
  );
  const changed = lines
    .map(
      ([before, words, after]) => before + (words === '' ? '' : has ? words.slice(n, -n) : mark + words + mark) + after,
    )
    .join('\n');
  // A single word is selected without its marks, so that the next format goes inside.
  const [before, , after] = lines[0]!;
  const inner: [number, number] =
    lines.length === 1 && !has ? [before.length + n, changed.length - after.length - n] : [0, changed.length];
  return { from, to, text: changed, select: inner };
}

/** Returns the edit that changes all lines which a selection touches. */
export function wholeLines(text: string, from: number, to: number, change: (lines: string[]) => string[]): Edit {
  const start = text.slice(0, from).lastIndexOf('\n') + 1;
  const end = text.indexOf('\n', Math.max(from, to - 1));
  const stop = end < 0 ? text.length : end;
  const changed = change(text.slice(start, stop).split('\n')).join('\n');
  return {
    from: start,
    to: stop,
    text: changed,
    select: from === to ? [changed.length, changed.length] : [0, changed.length],
  };
}
