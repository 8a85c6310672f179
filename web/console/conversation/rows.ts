import type { LastLine, Row } from '@parley/client';
import { t } from '../i18n';
import { firstName } from './firstName';

/** The customer's name, or else their e-mail address: the form of a ticket may ask only for that. */
export function nameOf(of: Pick<Row, 'name' | 'email'> | undefined): string {
  return of?.name || of?.email || t('anonymous');
}

/** Who gets the e-mails of a conversation. After a merge of records, the row names the one that remains. */
export function recipientOf(row: Pick<Row, 'name' | 'email' | 'recipient'>): Pick<Row, 'name' | 'email'> {
  return row.recipient ?? row;
}

/** `Greta Holm #371`: a conversation within a sentence. The direction of the name is isolated. */
export function conversationLabel({ number, ...of }: Pick<Row, 'name' | 'email' | 'number'>): string {
  return `\u2068${nameOf(of)}\u2069 #${number}`;
}

/** Whether the customer wrote this message. */
export function byCustomer(last: LastLine | undefined): boolean {
  return last?.from === 'customer';
}

/** The author, as shown before the text in a list; empty for the customer. */
export function writer(last: LastLine, self: string): string {
  if (last.note) return `${t('noteSays')} `;
  if (last.from === 'bot') return last.by ? `${t('nameSays', { name: t('botNamed', { name: last.by.name }) })} ` : '';
  if (last.program) return `${t('nameSays', { name: last.program.name })} `;
  if (byCustomer(last) || !last.by) return '';
  return last.by.id === self ? `${t('youSay')} ` : `${t('nameSays', { name: firstName(last.by.name) })} `;
}

/** `Rated bad`: the customer's rating. */
export function rated(score: string): string {
  return t(score === 'bad' ? 'ratedBad' : score === 'fine' ? 'ratedFine' : 'ratedGood');
}

/** Whether the customer is on the page; undefined for tickets and messaging channels, where that does not count. */
export function online(row: Pick<Row, 'kind' | 'messaging' | 'customer_online'> | undefined): boolean | undefined {
  return !row || row.kind === 'ticket' || row.messaging ? undefined : row.customer_online;
}

/** The mark on the customer's picture. */
export function onlineGlyph(row: Parameters<typeof online>[0]): 'on' | 'off' | undefined {
  const there = online(row);
  return there === undefined ? undefined : there ? 'on' : 'off';
}
