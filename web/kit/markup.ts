import { links } from './links';

/** Creates an element: `h` of Preact, `createElement` of React. */
export type Create<N> = (tag: string, props: Record<string, unknown> | null, ...content: (N | string)[]) => N;

const TAGS: Record<string, string> = { '**': 'strong', '*': 'em', _: 'em', '~~': 'del' };
/** Code, and links with a text of their own: [text](address). The address may contain pairs of brackets. */
const ATOM = /(`{1,3})([^`]+)\1|\[([^\][]+)\]\(((?:[^\s()]|\([^\s()]*\))+)\)/gu;
const SCHEME = /^(?:https?:\/\/|mailto:|tel:)[+\w]/i;
/** Looks like an address. A link with such a text could lead to another one. */
export const ADDRESS = /[\p{L}\d]\.\p{L}{2}|\/\/|@/u;
/**
 * What may stand before a mark that opens and after one that closes. Digits and letters may not, nor do the signs of
 * formulas, paths and patterns: 2*3*4, snake_case_name and src/*.ts are plain text. Chinese, Japanese and Korean have
 * no spaces there.
 */
const BEFORE = /[\s\p{Ps}\p{Pi}\p{Pf}\p{Pd}"'*_~:¿¡\u3000-\udfff]/u;
const AFTER = /[\s\p{Pe}\p{Pi}\p{Pf}\p{Pd}"'*_~:.,;!?…\u3000-\udfff]/u;
/** What cannot follow a mark that opens. */
const NOT_FIRST = /[\s\p{Pe}.,;:!?/\\|=]/u;

/** Consecutive lines: plain ones, or the content of an element without the marks in front. */
interface Block {
  tag: '' | 'pre' | 'ul' | 'ol' | 'blockquote';
  lines: string[];
  /** The number of the first line of an ordered list. */
  start?: number;
}

/**
 * Returns the content of a message as text and elements. All text outside of marks stays as it was typed. The rules are
 * in docs/internals/rules.md, F41.
 */
export function markup<N>(text: string, create: Create<N>): (N | string)[] {
  return blocks(text).flatMap(({ tag, lines, start }) => {
    if (tag === 'pre') return create(tag, null, lines.join('\n'));
    const content = lines.map((line) => inline(line, create));
    if (tag === 'ul' || tag === 'ol')
      return create(tag, { start }, ...content.map((item) => create('li', null, ...item)));
    const joined = content.flatMap((line, i) => (i > 0 ? ['\n', ...line] : line));
    return tag ? create(tag, null, ...joined) : joined;
  });
}

/** Returns a message without marks, for lists, notifications and files. Links show their address. */
export function unmarked(text: string): string {
  const create: Create<string> = (_, props, ...content) => {
    const [shown, href] = [content.join(''), props?.href as string | undefined];
    return !href || href.endsWith(shown) ? shown : `${shown} (${href})`;
  };
  return blocks(text)
    .map(({ tag, lines, start }) =>
      lines
        .map((line, i) => {
          const mark = tag === 'ul' ? '- ' : start ? `${start + i}. ` : '';
          return mark + (tag === 'pre' ? line : inline(line, create).join(''));
        })
        .join('\n'),
    )
    .join('\n');
}

function blocks(text: string): Block[] {
  const out: Block[] = [];
  const lines = text.split('\n');
  const lastFence = lines.lastIndexOf('```');
  for (let i = 0; i < lines.length;) {
    const line = lines[i]!;
    /** Takes this line and those after it for which `content` returns a text. */
    const take = (
      tag: Block['tag'],
      least: number,
      content: (line: string, n: number) => string | undefined,
      start?: number,
    ) => {
      const taken: string[] = [];
      for (
        let one;
        i + taken.length < lines.length && (one = content(lines[i + taken.length]!, taken.length)) !== undefined;
      )
        taken.push(one);
      if (taken.length < least) return false;
      out.push({ tag, lines: taken, start });
      i += taken.length;
      return true;
    };
    if (/^```\w*$/.test(line) && i + 1 < lastFence) {
      const end = lines.indexOf('```', i + 1);
      out.push({ tag: 'pre', lines: lines.slice(i + 1, end) });
      i = end + 1;
      continue;
    }
    const first = Number(/^\d{1,3}(?=\. )/.exec(line)?.[0]);
    if (take('ul', 2, (l) => /^[-*] (\S.*)/.exec(l)?.[1])) continue;
    if (
      first &&
      take('ol', 2, (l, n) => (l.startsWith(`${first + n}. `) ? l.slice(l.indexOf(' ') + 1) : undefined), first)
    )
      continue;
    // "> 5 kg" is a comparison.
    if (/^> [^\d\s]/.test(line) && take('blockquote', 1, (l) => (/^>( |$)/.test(l) ? l.slice(2) : undefined))) continue;
    const before = out.at(-1);
    if (before?.tag === '') before.lines.push(line);
    else out.push({ tag: '', lines: [line] });
    i++;
  }
  // The empty lines around a list, a quote or code are replaced by its margin.
  return out.filter((block, i) => {
    if (block.tag) return true;
    if (i > 0) while (block.lines[0] === '') block.lines.shift();
    if (i < out.length - 1) while (block.lines.at(-1) === '') block.lines.pop();
    return block.lines.length > 0;
  });
}

/** Returns the content of one line. Marks without a counterpart on the same line are text. */
function inline<N>(line: string, create: Create<N>): (N | string)[] {
  /** The marks that are open, the innermost last. The first entry is the line itself. */
  const open: { mark: string; from: number; content: (N | string)[] }[] = [{ mark: '', from: 0, content: [] }];
  const put = (...content: (N | string)[]) => void open.at(-1)!.content.push(...content.filter((one) => one !== ''));
  /** Ends the innermost mark, as an element or as text. */
  const close = (tag = '') => {
    const { mark, content } = open.pop()!;
    if (tag) put(create(tag, null, ...content));
    else put(mark, ...content);
  };
  const words = (text: string, start: number) => {
    let done = start;
    for (const { 0: mark, index } of text.matchAll(/\*+|_+|~+/g)) {
      const [at, end] = [start + index, start + index + mark.length];
      const depth = open.findIndex((one) => one.mark === mark);
      const closes =
        depth > 0 &&
        !/\s/.test(line[at - 1]!) &&
        AFTER.test(line[end] ?? ' ') &&
        /[\p{L}\p{N}]/u.test(line.slice(open[depth]!.from, at));
      const opens = depth < 0 && BEFORE.test(line[at - 1] ?? ' ') && !NOT_FIRST.test(line[end] ?? ' ');
      if (!TAGS[mark] || !(closes || opens)) continue;
      put(line.slice(done, at));
      done = end;
      if (opens) open.push({ mark, from: end, content: [] });
      else {
        while (open.length > depth + 1) close();
        close(TAGS[mark]);
      }
    }
    put(line.slice(done, start + text.length));
  };
  const link = (href: string, ...content: (N | string)[]) =>
    put(create('a', { href, title: href, target: '_blank', rel: 'noopener noreferrer nofollow' }, ...content));
  let at = 0;
  const plain = (to: number) => {
    for (const { text, href } of links(line.slice(at, to))) {
      if (href) link(href, text);
      else words(text, at);
      at += text.length;
    }
  };
  for (const { 0: all, 2: code, 3: text, 4: href, index } of line.matchAll(ATOM)) {
    if (!code && (!SCHEME.test(href!) || ADDRESS.test(text!) || line[index - 1] === '!')) continue;
    plain(index);
    if (code) put(create('code', null, code));
    else link(href!, ...inline(text!, create));
    at += all.length;
  }
  plain(line.length);
  while (open.length > 1) close();
  return open[0]!.content;
}
