import type { BodyOf, Event, EventOf, FileRef, Limits, Refusal, Row } from '@parley/client';
import { blank, trimmed } from '../../kit/blank';
import { size } from '../format/clock';
import { length } from '../format/text';
import { errorText } from '../session/errorText';
import { readRecipients } from './addresses';
import { t } from './locales';
import type { Forwarding } from './threads';

type Message = EventOf<'message'>;

/** What an e-mail includes of the conversation. */
export interface Selection {
  messages: number[];
  files: { seq: number; hash: string }[];
}

export interface ForwardForm extends Selection {
  to: string;
  cc: string;
  bcc: string;
  subject: string;
  text: string;
  hold: boolean;
  /** What is selected in merged conversations, by their ids. */
  sources: Record<string, Selection>;
  /** A command whose answer has not arrived. The same body is sent with the same key, so it makes one e-mail. */
  attempt?: { key: string; body: string };
}

const FIELDS = ['to', 'cc', 'bcc', 'subject', 'text', 'messages', 'files'] as const;
export type Errors = Partial<Record<(typeof FIELDS)[number] | 'form', string>>;

const MAX_SUBJECT = 200;
const MAX_MESSAGES = 100;
const MAX_FILE_BYTES = 10 << 20;

export const NOTHING: Selection = { messages: [], files: [] };

/** Returns the seqs of the messages of which something is selected. */
export const seqsOf = ({ messages, files }: Selection) => [...messages, ...files.map(({ seq }) => seq)];

export const filesOf = ({ seq, body }: Message) => (body.files ?? []).map(({ hash }) => ({ seq, hash }));

/** Whether a message is internal. What a customer has written in a merged conversation is not, even as a note. */
export function isInternal({ body }: Message): boolean {
  const relayed = body.merged_from_conv !== undefined && body.from.kind === 'customer';
  const maybeOtherSender = body.side || body.people?.in_copy || body.doubt;
  return Boolean(body.note && (!relayed || maybeOtherSender));
}

/** Adds messages and their files to a selection. Internal ones can only be ticked one by one. */
export function withMessages({ messages, files }: Selection, more: readonly Message[]): Selection {
  const added = more.filter((message) => !isInternal(message));
  const withText = added.filter(({ body }) => body.text !== '');
  return {
    messages: [...new Set([...messages, ...withText.map(({ seq }) => seq)])],
    files: [...files.filter((file) => !added.some(({ seq }) => seq === file.seq)), ...added.flatMap(filesOf)],
  };
}

/**
 * Returns a message with the rest of its e-mail. The files of a ticket's first e-mail, and those beyond the limit of a
 * message, follow in messages without text. An automatic reply can come in between.
 */
export function wholeMessage(messages: readonly Message[], seq: number | undefined): Message[] {
  const first = messages.find((message) => message.seq === seq);
  if (first?.body.via !== 'email') return first ? [first] : [];
  const whole = [first];
  for (const message of messages.slice(messages.indexOf(first) + 1)) {
    const { from, via, text, people } = message.body;
    if (from.kind !== 'customer' && from.kind !== 'agent') continue;
    if (via !== 'email' || text !== '' || people?.to?.length || isInternal(message) !== isInternal(first)) break;
    whole.push(message);
  }
  return whole;
}

/** Returns the form before the agent has changed it. */
export function initialForm(row: Row, { side, again, quote }: Forwarding, events: readonly Event[]): ForwardForm {
  const messages = events.filter((e) => e.ev === 'message');
  const thread = row.sides?.find(({ id }) => id === side);
  const failed = messages.find(({ seq }) => seq === again);
  const people = failed?.body.people ?? { to: thread?.to, cc: thread?.cc, bcc: [] };
  const earlier = { messages: failed?.body.side?.messages ?? [], files: failed ? filesOf(failed) : [] };
  const sources: ForwardForm['sources'] = {};
  for (const { conv, seq } of failed?.body.side?.merged_messages ?? [])
    sources[conv] = { messages: [...(sources[conv]?.messages ?? []), seq], files: [] };
  return {
    to: people.to?.join(', ') ?? '',
    cc: people.cc?.join(', ') ?? '',
    bcc: people.bcc?.join(', ') ?? '',
    subject: (thread ?? row).subject ?? '',
    text: failed?.body.text ?? '',
    hold: false,
    sources,
    ...withMessages(earlier, wholeMessage(messages, quote)),
  };
}

/** Returns the selected messages and files that are in `available`. */
export function selected(selection: Selection, available: readonly Message[]) {
  const files = selection.files.flatMap(({ seq, hash }) => {
    const message = available.find((one) => one.seq === seq);
    return message?.body.files?.find((file) => file.hash === hash) ?? [];
  });
  return { messages: available.filter(({ seq }) => selection.messages.includes(seq)), files };
}

/** What is selected in a merged conversation. */
export type SourceChoice = ReturnType<typeof selected> & { conv: string };

/** Returns the command for a form, and what has to be corrected first. */
export function readForm(
  form: ForwardForm,
  row: Row,
  available: readonly Message[],
  uploads: readonly FileRef[],
  limits: Pick<Limits, 'text' | 'files'>,
  sources: readonly SourceChoice[] = [],
): { body: BodyOf<'forward'>; errors: Errors } {
  const { recipients, errors: ofAddresses } = readRecipients(form, row);
  const chosen = selected(form, available);
  const messages = chosen.messages.map(({ seq }) => seq);
  const merged = sources.flatMap((source) => source.messages.map(({ seq }) => ({ conv: source.conv, seq })));
  const named = [...chosen.files, ...sources.flatMap((source) => source.files), ...uploads];
  const files = [...new Map(named.map((file) => [file.hash, file])).values()];
  const subject = form.subject.replace(/\s+/g, ' ').trim();
  const text = blank(form.text) ? '' : trimmed(form.text);

  const errors: Errors = { ...ofAddresses };
  if (recipients.to.length === 0) errors.to ??= t('sideEnterAddress');
  if (blank(subject)) errors.subject = t('sideEnterSubject');
  if (length(subject) > MAX_SUBJECT) errors.subject = t('sideTooLong', { n: MAX_SUBJECT });
  if (text === '' && files.length === 0) errors.text = t('sideEnterText');
  if (length(text) > limits.text) errors.text = t('sideTooLong', { n: limits.text });
  if (messages.length + merged.length > MAX_MESSAGES) errors.messages = t('sideTooManyMessages', { n: MAX_MESSAGES });
  if (files.length > limits.files || files.reduce((sum, file) => sum + file.size, 0) > MAX_FILE_BYTES)
    errors.files = t('sideTooManyFiles', { n: limits.files, size: size(MAX_FILE_BYTES) });
  return { body: { conv: row.conv, ...recipients, subject, text, messages, merged_messages: merged, files }, errors };
}

/** Puts a refusal of the server at the field that it names. */
export function errorsOf(refusal: Refusal): Errors {
  const { field, address } = refusal.details ?? {};
  const text = errorText(refusal);
  return {
    [FIELDS.find((name) => name === field) ?? 'form']: typeof address === 'string' ? `${address}: ${text}` : text,
  };
}
