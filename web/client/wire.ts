/**
 * The frames of protocol v1 for browsers: short names for the types that `make gen` generates from the gateway's types.
 * gateway/protocol/PROTOCOL.md describes them. Times are unix milliseconds UTC, durations end in `_ms`.
 */
import type { components, operations, paths } from './gen/api';

type Server = components['schemas'];

/**
 * What a client does about an error: correct the request, send it again with the same key, sign in again, or give up.
 */
export type Do = 'fix' | 'retry' | 'sign_in' | 'stop';

export type Named = Server['Named'];
export type Who = Server['Who'];
/** A stored file; hash identifies it within its conversation. */
export type FileRef = Server['File'];
/** A button below a message. */
export type MessageLink = Server['MessageLink'];
export type Choice = Server['Choice'];
export type LastLine = Server['Line'];
/** A conversation as its customer sees it. */
export type Conv = Server['Conv'];
/** A conversation as agents see it. */
export type Row = Server['Row'];
export type Inbox = Server['Inbox'];
export type Start = Server['Start'];
/** A message that is answered by e-mail. */
export type Ticket = Server['Ticket'];
/** Whether somebody answers a new conversation. */
export type Availability = Server['Availability'];
/** A page of the site that a customer visited. */
export type VisitedPage = Server['VisitedPage'];
export type Limits = Server['Limits'];
export type HelloBody = Server['Hello'];
export type HelloOK = Server['HelloOK'];
export type Centre = Server['Centre'];
export type WireError = Server['Error'];

/** An agent's own state. */
export type Me = Server['Me'];
export type QueueView = Server['QueueRow'];
export type AgentView = Server['AgentRow'];

/** Articles that may answer a question. */
export type SuggestOK = Server['SuggestOK'];
/** An article with its document, as customers read it. */
export type PublicArticle = Server['Suggested'];
export type BrowseOK = Server['BrowseOK'];
export type ArticleSummary = Server['ArticleSummary'];
export type ArticleCategory = Server['Category'];
/** An article that was sent in a message. */
export type ArticleCard = Server['ArticleCard'];
/** A canned response. */
export type Canned = Server['Canned'];
export type Ban = Server['Ban'];
/** The receipt of an erasure. */
export type Erasure = Server['Erasure'];
/** A received e-mail that is in no conversation. */
export type SetAsideMail = Server['SetAsideMail'];
export type ContactRow = Server['ContactRow'];
export type DisplayOK = Server['DisplayOK'];
export type SearchOK = Server['SearchOK'];
/** A conversation that contains what was searched for. */
export type Hit = Server['Hit'];
/** What is done to a conversation when a canned response is sent. */
export type Action = Server['Action'];

export type Status = Row['status'];
export type Route = Row['route'];
export type Presence = Me['presence'];
export type Score = NonNullable<Row['score']>;
export type Role = Server['Self']['role'];

/**
 * One numbered event of a conversation, distinguished by `ev`. Unknown kinds stay in the stream. set: the changed
 * fields of the receiver's view (Row or Conv); null removes one. by: the person who caused it, only for agents.
 */
export type Event = Server['Event'];

/** An event of one kind. */
export type EventOf<Kind extends Event['ev']> = Extract<Event, { ev: Kind }>;

/** Frames without a number: volatile ones, and the newest state of a view. */
export type Push = Server['Push'];

export type HistoryOK = Server['HistoryOK'];

type Json<T> = T extends { content: { 'application/json': infer Value } } ? Value : never;

type RestCommands = {
  [C in keyof operations as `/api/v1/${C}` extends keyof paths ? C : never]: {
    body: Json<operations[C]['requestBody']>;
    answer: operations[C]['responses'] extends { 200: infer Done } ? Json<Done> : never;
  };
};

/** The body and the answer of each command. The OpenAPI document lacks those that only a socket accepts. */
interface Commands extends RestCommands {
  open: { body: Server['OfConv']; answer: Server['RowOK'] };
  close: { body: Server['OfConv']; answer: Server['Empty'] };
  watch: {
    body: { view: 'queues' | 'agents'; agents?: string[]; wall?: Server['WallQuery']; waiting_only?: boolean };
    answer: Server['Empty'];
  };
  unwatch: Commands['watch'];
  subscribe: {
    body: {
      sub: number;
      cmd: string;
      body: object;
      fields?: string[];
      window_ms?: number;
      pause_ms?: number;
      only_removals?: boolean;
    };
    answer: Server['Empty'];
  };
  unsubscribe: { body: { sub: number }; answer: Server['Empty'] };
}

export type CommandName = keyof Commands;
export type BodyOf<C extends CommandName> = Commands[C]['body'];
export type AnswerOf<C extends CommandName> = Commands[C]['answer'];

/** Sends a command and returns its answer. Errors: Refusal. */
export type SendCommand<Names extends CommandName = CommandName> = <C extends Names>(
  cmd: C,
  body: BodyOf<C>,
) => Promise<AnswerOf<C>>;
