import type { ArticleCard, Choice, Event, EventOf, FileRef, Named, Who } from '@parley/client';
import type { Addition } from '../../channels/additions';
import type { Delivery } from '../../channels/delivery';

export type ToolNote = NonNullable<EventOf<'message'>['body']['tool']>;

/**
 * The state of an own message. With `stored` it is on its way to a connected customer, and with `waiting` the customer is not
 * connected and no e-mail has it yet. `mailed` means that the mail server has accepted it.
 */
export type SendState = 'sending' | 'stored' | 'waiting' | 'mailed' | 'undeliverable' | 'delivered' | 'seen' | 'failed';

export interface Line {
  kind: 'line';
  key: string;
  /** 0 until the server has numbered it. */
  seq: number;
  at: number;
  side: 'in' | 'out' | 'note';
  who: Who;
  own: boolean;
  text: string;
  /** What the channel has added to the text. */
  additions?: Addition[];
  files: FileRef[];
  article?: ArticleCard;
  /** The buttons that the customer gets. */
  choices?: Choice[];
  deleted?: boolean;
  /** Of a note: the only agent who reads it. */
  to?: Named;
  /** How the customer has written, if not in the chat. */
  via?: 'email';
  /** What an agent has written before it was translated. */
  originalText?: string;
  /** What the e-mail repeats. */
  quoted?: string;
  /** Why the e-mail is not part of the conversation to whose address it went. */
  doubt?: 'other_sender' | 'forged';
  /** The addresses of an e-mail, or of a reply with copies. */
  people?: Extract<Event, { ev: 'message' }>['body']['people'];
  /** Of a note that is an e-mail to or from a third party: its side conversation. */
  thread?: EventOf<'message'>['body']['side'];
  /** Of a note that is a step in the call of a tool. */
  tool?: ToolNote;
  /** What has become of an e-mail to a third party; undefined for an imported one. */
  mailReports?: EventOf<'mail'>['body'][];
  /** It is the first message of an e-mail whose original is stored. */
  original?: boolean;
  /** It follows a message of the same author within two minutes. */
  cont: boolean;
  /** The last message of such a group, which has avatar and time. */
  tail: boolean;
  /** Only for own messages, and only if it is worth showing. */
  state?: SendState;
  /** Of a stored reply in a messaging channel; it replaces `state`. */
  delivery?: Delivery;
  /** A reply that did not reach the customer. Its state is always shown. */
  undelivered?: boolean;
  /** It is in a messaging channel, whose customer keeps it when it is deleted. */
  inChannel?: boolean;
  /** When the customer has written it, if it arrived much later. */
  writtenAt?: number;
  /** The number of the merged conversation to which the customer has sent it; 0 if it is unknown. */
  mergedFrom?: number;
  /** The id of that conversation. */
  mergedFromConv?: string;
  /** It is shown inside another conversation, where it cannot be changed. */
  readOnly?: boolean;
  /** Why it failed. */
  error?: string;
  /** It is not sent yet, and has actions. */
  hasActions?: boolean;
}
