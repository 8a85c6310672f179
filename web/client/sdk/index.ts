/**
 * The npm package @parley/client: the customer's side of a chat, without a user interface. docs/integrate/sdk.md describes it, and
 * ../../pack.mjs builds it.
 */
export type { State } from '../connection';
export { Refusal } from '../errors';
export type { Streamed } from '../streamed';
export type { Availability, Choice, Conv, Event, FileRef, Inbox, Limits, Named, Score, Who } from '../wire';
export { Client, type ClientEvents, type ClientOptions, type FirstMessage } from './client';
export type { Conversation, QueuePlace, Upload } from './conversation';
export type { Message } from './messages';
export type { Storage } from './storage';
