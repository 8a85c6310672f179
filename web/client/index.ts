/**
 * @parley/client: protocol v1 for browsers and Node, independent of a page. Widget and console use it; see
 * ../DESIGN.md.
 */
export { backoff } from './backoff';
export { ANSWER_MS, Connection, type Options, PROTOCOL, type State } from './connection';
export { Emitter } from './emitter';
export { type Env, memory, type Socket, type Store, system } from './env';
export { DISCONNECTED, NO_ANSWER, OFFLINE, Refusal } from './errors';
export { download, type FileAccess, post, upload } from './files';
export { makeKey, makeSecret } from './key';
export { Lane } from './lane';
export { type Draft, type Item, NEW, Outbox, type Sent, settled } from './outbox';
export { Streams } from './streams';
export { PAGE, Thread } from './thread';
export { ended, lineText, take } from './view';
export type * from './wire';
