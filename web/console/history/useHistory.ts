import { useEffect, useEffectEvent, useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import type { Entry, Page } from '../settings/model/audit';

const PAGE = 20;

interface History {
  /** Undefined until the first page has arrived. */
  entries?: readonly Entry[];
  partial?: boolean;
  error?: string;
  /** Loads the next page, or the one that has failed. Undefined at the end. */
  more?: (() => void) | undefined;
}

export type ReadPage = (page: { after: string | undefined; limit: number }) => Promise<Page>;

/** Returns the function that reads a history with the command `audit`. */
export function useAuditPages(history: string): ReadPage {
  const { connection } = useLive();
  return (page) => connection.request('audit', { history, ...page });
}

/** Loads a history of the audit log page by page, the newest entry first. Give its component the name as key. */
export function useHistory(read: ReadPage): History {
  const readPage = useEffectEvent(read);
  const [wanted, want] = useState<{ after?: string | undefined }>({});
  const [state, setState] = useState<History>({});
  useEffect(() => {
    let current = true;
    readPage({ after: wanted.after, limit: PAGE }).then(
      ({ entries, more, partial }) =>
        current &&
        setState((before) => ({
          entries: [...(before.entries ?? []), ...entries],
          partial: before.partial || partial,
          more: more ? () => want({ after: entries.at(-1)!.cursor }) : undefined,
        })),
      (error: unknown) =>
        current && setState((before) => ({ ...before, error: errorText(error), more: () => want({ ...wanted }) })),
    );
    return () => void (current = false);
  }, [wanted]);
  return state;
}
