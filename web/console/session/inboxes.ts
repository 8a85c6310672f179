import type { Row } from '@parley/client';
import type { Inbox } from './centre';
import type { State } from './store';

type Known = Pick<State, 'properties'>;

const NONE: readonly Inbox[] = [];

/** Returns the inboxes by name, or none if the centre has only one: pages then do not mention it. */
export function shownInboxes({ properties }: Known): readonly Inbox[] {
  return properties?.inboxes && properties.inboxes.length > 1 ? properties.inboxes : NONE;
}

/** Returns the name of an inbox; undefined if the centre has only one. */
export function inboxName(state: Known, id: string | undefined): string | undefined {
  const shown = shownInboxes(state);
  if (shown.length === 0) return undefined;
  const matches = (inbox: Inbox) => inbox.id === id;
  return (shown.find(matches) ?? state.properties?.archivedInboxes?.find(matches))?.name;
}

/** Returns where an offer comes from: `Shop · Sales`, or only the queue if the centre has one inbox. */
export function sourceOf(state: Known, row: Pick<Row, 'inbox' | 'queue'>): string {
  const inbox = inboxName(state, row.inbox);
  return inbox === undefined ? row.queue.name : `${inbox} · ${row.queue.name}`;
}
