import type { Inbox } from './centre';
import { useLiveState } from './context';
import { inboxName, shownInboxes } from './inboxes';

/** Returns the inboxes by name, or none if the centre has only one. */
export const useInboxes = (): readonly Inbox[] => useLiveState(shownInboxes);

/** Returns the name of an inbox; undefined if the centre has only one. */
export const useInboxName = (id: string | undefined): string | undefined => useLiveState((s) => inboxName(s, id));
