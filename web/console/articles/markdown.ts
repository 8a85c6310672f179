// The edits that articles need beyond those of messages.
import { type Edit, wholeLines } from '../conversation/composer/formatText';

/** Makes headings of the selected lines, or plain lines if they are headings of this level. */
export function heading(text: string, from: number, to: number, level: number): Edit {
  const mark = `${'#'.repeat(level)} `;
  return wholeLines(text, from, to, (lines) => {
    const has = lines[0]!.startsWith(mark);
    return lines.map((line) => {
      if (line === '' && lines.length > 1) return line;
      return (has ? '' : mark) + line.replace(/^#{1,6} /, '');
    });
  });
}

/** Replaces a range by a block with an empty line on each side, and puts the caret below it. */
export function block(text: string, from: number, to: number, content: string): Edit {
  const before = from === 0 ? 2 : /\n*$/.exec(text.slice(0, from).slice(-2))![0].length;
  const after = /^\n{0,2}/.exec(text.slice(to))![0].length;
  const padded = '\n'.repeat(2 - before) + content + '\n'.repeat(2 - after);
  const caret = padded.length + after;
  return { from, to, text: padded, select: [caret, caret] };
}

/** Inserts an empty table below the line at a position, and selects its first heading. */
export function table(text: string, at: number, columns: readonly string[]): Edit {
  const end = `${text}\n`.indexOf('\n', at);
  const empty = columns.map(() => ' ');
  const rows = [columns, columns.map(() => '---'), empty, empty];
  const edit = block(text, end, end, rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n'));
  const first = edit.text.indexOf('| ') + 2;
  return { ...edit, select: [first, first + columns[0]!.length] };
}

/** Returns the Markdown of a stored picture. Marks in the description stay text. */
export function picture(name: string, description: string): string {
  return `![${description.trim().replace(/[\\[\]*_~`<&|]/g, '\\$&')}](picture:${name})`;
}

/** Replaces pasted plain text by its Markdown. A part of a sentence stays within its line. */
export function pasted(text: string, from: number, to: number, markdown: string): Edit {
  const content = markdown.trim();
  if (/\n|^(#+|[-*>]|\d+\.) /.test(content)) return block(text, from, to, content);
  const plain = text.slice(from, to);
  const spaced = plain.replace(plain.trim(), () => content);
  return { from, to, text: spaced, select: [spaced.length, spaced.length] };
}

/** Returns where a range of `before` begins in `now`, or -1 if the range may have been edited. */
export function movedTo(before: string, now: string, from: number, to: number): number {
  if (now.startsWith(before.slice(0, to))) return from;
  return now.endsWith(before.slice(from)) ? from + now.length - before.length : -1;
}

export function inCodeBlock(text: string, at: number): boolean {
  const fences = text.slice(0, at).match(/^ *```[^`\n]*$/gm) ?? [];
  return fences.length % 2 === 1;
}

export function hasRemotePicture(text: string): boolean {
  const found = [...text.matchAll(/!\[[^\]\n]*\]\(<?(https?:)?\/\//g)];
  return found.some(({ index }) => !inCodeBlock(text, index));
}
