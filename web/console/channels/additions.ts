import type { Event } from '@parley/client';

export type Addition = NonNullable<Extract<Event, { ev: 'message' }>['body']['additions']>[number];

/** The customer's words, which have no kind, or an addition without its label. */
export interface MessagePart {
  kind?: Addition['kind'];
  text: string;
  /** Of an answer in a form: its field. */
  name?: string;
  excerpt?: string;
}

/** Divides a message into its parts. They are cut from its text, because only that is masked while the page is open. */
export function partsOf(text: string, additions: readonly Addition[]): MessagePart[] {
  const all = [...text];
  const cut = (start: number, end?: number) => all.slice(start, end).join('').trim();
  const parts: MessagePart[] = [];
  let at = 0;
  for (const { kind, start, end, text: content = '', excerpt } of additions) {
    const whole = [...cut(start, end)];
    const label = whole.splice(0, whole.length - [...content].length).join('');
    const name = kind === 'form' ? label.replace(/:\s*$/, '') : undefined;
    parts.push({ text: cut(at, start) }, { kind, text: whole.join(''), name, excerpt });
    at = end;
  }
  return [...parts, { text: cut(at) }].filter((part) => part.kind || part.text);
}
