import type { Event, Row } from '@parley/client';
import { messages } from '../../kit/files';
import { unmarked } from '../../kit/markup';
import { authorName } from '../format/author';
import { full } from '../format/clock';
import { nameOf } from './rows';

/**
 * Returns what customer and agents wrote to each other as text: one paragraph for each message, with its time and
 * author. Notes, side conversations and deleted messages are left out, and files are listed by name. Replies of rules
 * have the name of the centre, as for the customer.
 */
export function transcript(
  title: string,
  customer: Pick<Row, 'name' | 'email'>,
  events: readonly Event[],
  centre = '',
): string {
  const said = messages(events)
    .filter((e) => !e.body.note)
    .map(({ at, body: { from, text, files = [], choices = [] } }) => {
      const who =
        from.kind === 'customer'
          ? nameOf(customer)
          : from.rule
            ? centre
            : from.kind === 'bot'
              ? authorName(from)
              : from.name;
      const words = [unmarked(text), ...files.map((f) => `[${f.name}]`)].filter(Boolean).join(' ');
      return [full(at), `${who}: ${words}`, ...choices.map((c) => `• ${c.label}`)].join('\n');
    });
  return `${[title, ...said].join('\n\n')}\n`;
}
