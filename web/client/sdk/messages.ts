import type { Item } from '../outbox';
import type { Choice, Conv, EventOf, FileRef, Who, WireError } from '../wire';

/** A message of either side, stored or on its way. */
export interface Message {
  /** It stays the same from sending on, so it suits the key of a list. */
  id: string;
  /** The position in the conversation; undefined until the server has stored the message. */
  seq?: number;
  /** Unix milliseconds. */
  at: number;
  /** An app must label a message as a bot's if `from.kind` is `bot`. */
  from: Who;
  mine: boolean;
  /** Empty if the message was deleted, or has only files. */
  text: string;
  files: FileRef[];
  choices: Choice[];
  deleted: boolean;
  /** How far one of the customer's own messages has come. */
  state?: 'sending' | 'failed' | 'sent' | 'delivered' | 'seen';
  /** Why it has failed. */
  error?: WireError;
}

export function storedMessage({ seq, at, body }: EventOf<'message'>, view: Conv): Message {
  const { from, key, deleted = false } = body;
  const mine = from.kind === 'customer';
  return {
    id: key ?? `seq ${seq}`,
    seq,
    at,
    from,
    mine,
    text: deleted ? '' : body.text,
    files: body.files ?? [],
    choices: (!deleted && body.choices) || [],
    deleted,
    ...(mine && { state: view.seen >= seq ? 'seen' : view.delivered >= seq ? 'delivered' : 'sent' }),
  };
}

/** Returns an own message whose event has not arrived. seq is known once the server has answered. */
export function unsentMessage({ key, at, text, files = [], state, error }: Item, from: Who, seq?: number): Message {
  const progress = seq ? 'sent' : state === 'failed' ? 'failed' : 'sending';
  return { id: key, seq, at, from, mine: true, text, files, choices: [], deleted: false, state: progress, error };
}
