import { type Connection, type Event, type Refusal, Thread } from '@parley/client';

/**
 * Loads all events of a conversation for a view outside its timeline, and reports them again when a message is
 * deleted. It reports null when the reader has lost the conversation: it was deleted or erased, or the session has
 * ended. failed gets errors after which it tries again with the next connection. Returns a function that stops it.
 */
export function followEvents(
  connection: Connection,
  conv: string,
  report: (events: readonly Event[] | null) => void,
  failed: (refusal: Refusal) => void = () => {},
): () => void {
  let thread: Thread | null = null;

  function load(): void {
    const own = new Thread(connection, conv);
    thread = own;
    own.whole().then(
      (events) => thread === own && report(events),
      (refusal: Refusal) => thread === own && (refusal.do === 'retry' ? failed(refusal) : gone()),
    );
  }

  function gone(): void {
    thread = null;
    report(null);
  }

  const stops = [
    connection.on('event', (event) => {
      if (!thread || event.conv !== conv) return;
      thread.add(event);
      if (event.ev === 'message_deleted' && !thread.more) report(thread.events);
    }),
    connection.on('push', (push) => push.ev === 'hidden' && push.conv === conv && gone()),
    connection.on('state', ({ kind }) => (kind === 'stopped' || kind === 'idle') && gone()),
    // Nothing tells of an erasure during an outage.
    connection.on('hello', load),
  ];
  load();
  return () => {
    thread = null;
    for (const stop of stops) stop();
  };
}
