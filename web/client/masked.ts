import type { Event } from './wire';

/** Stands for a character that was masked. */
export const BLOCK = '▇';

export type TextRange = Extract<Event, { ev: 'message_redacted' }>['body']['ranges'][number];
export type MessageTexts = { text: string; quoted?: string; original_text?: string };

/** Returns a copy of a message with ranges masked as the server does it. Positions count code points. */
export function masked<M extends MessageTexts>(message: M, ranges: readonly TextRange[]): M {
  for (const { field = 'text', start, end } of ranges) {
    const characters = [...(message[field] ?? '')];
    const text = characters.map((c, i) => (i < start || i >= end || ' \n'.includes(c) ? c : BLOCK)).join('');
    message = { ...message, [field]: text };
  }
  return message;
}
