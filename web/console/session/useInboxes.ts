import type { Inbox } from './centre';
import { useLiveState } from './context';
import type { State } from './store';

const NONE: readonly Inbox[] = [];

/** Returns the inboxes by name, or none if the centre has only one: pages then do not mention it. */
export function shownInboxes({ properties }: Pick<State, 'properties'>): readonly Inbox[] {
  return properties?.inboxes && properties.inboxes.length > 1 ? properties.inboxes : NONE;
}

/** Returns the name of an inbox; undefined if the centre has only one. */
export function inboxName(state: Pick<State, 'properties'>, id: string | undefined): string | undefined {
  return shownInboxes(state).find((inbox) => inbox.id === id)?.name;
}

export const useInboxes = (): readonly Inbox[] => useLiveState(shownInboxes);

export const useInboxName = (id: string | undefined): string | undefined => useLiveState((s) => inboxName(s, id));
