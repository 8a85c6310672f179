import type { Row } from '@parley/client';
import { useEffect, useState } from 'react';
import { grouped } from '../lists/groups';
import type { ListRow } from '../lists/listTypes';
import { useLive, useLiveState, useNow, useToday } from '../session/context';

/**
 * A customer who comes back to a resolved conversation changes nothing that this page follows, so the list is read this
 * often.
 */
const AGAIN_MS = 30_000;

/** Whether a conversation is in no queue, because it waits for this agent alone. */
export const waitsForAgent = (row: ListRow, self: string): boolean =>
  row.returns_to?.id === self && row.route === 'idle';

/**
 * Returns the agent for the end of whose break a conversation waits: '' if its loaded events do not name them,
 * undefined if it waits for no break.
 */
export function useAwaited({ conv, status, route }: Row): string | undefined {
  const live = useLive();
  return useLiveState(() => {
    if (status !== 'new' || route !== 'idle') return undefined;
    const { events } = live.thread(conv);
    if (
      events.findLast(({ ev }) => ev === 'return_waits' || ev === 'queued' || ev === 'assigned')?.ev !== 'return_waits'
    )
      return undefined;
    return events.findLast((e) => e.ev === 'assigned')?.body.agent.id ?? '';
  });
}

/**
 * How many customers wait for the end of this agent's break. Their conversations have no owner meanwhile, so no push
 * tells of them.
 */
export function useReturning(): number {
  const live = useLive();
  const self = live.session.agent.id;
  const today = useToday();
  const onBreak = useLiveState((s) => s.net.kind === 'online' && s.me?.presence === 'break');
  const parked = useLiveState((s) =>
    onBreak ? grouped(s.rows, self, s.me, today).find((g) => g.name === 'parked')?.rows.length : 0,
  );
  const work = useLiveState((s) => s.me?.work?.length);
  const now = useNow(AGAIN_MS);
  const [n, set] = useState(0);
  useEffect(() => {
    if (!onBreak) return set(0);
    let gone = false;
    void live.connection.request('list', { status: 'new', sort: 'activity', limit: 200 }).then(
      ({ rows }) => gone || set(rows.filter((r) => waitsForAgent(r, self)).length),
      () => {},
    );
    return () => {
      gone = true;
    };
  }, [live, self, onBreak, parked, work, now]);
  return n;
}
