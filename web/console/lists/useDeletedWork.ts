import { ended, type Row } from '@parley/client';
import { useEffect, useEffectEvent, useMemo, useRef } from 'react';
import { useLive } from '../session/context';
import type { Group } from './groups';

const DAY_MS = 86_400_000;

/**
 * Removes the agent's completed conversations when they are deleted or erased. They are not followed, so no event tells
 * of it. The subscription is only for their number, because all consoles renew it together after an outage. The rows are
 * compared when that number does not fit, and when the agent has opened their list.
 */
export function useDeletedWork(groups: readonly Group[], opened: boolean): void {
  const live = useLive();
  const owner = live.session.agent.id;
  const done = useMemo(
    () => groups.find((g) => g.name === 'done')?.rows.filter((r) => r.owner?.id === owner && ended(r)) ?? [],
    [groups, owner],
  );
  const since = firstDay(done);
  /** How many conversations the server has counted beyond those of `done`. */
  const surplus = useRef(0);
  const compare = useEffectEvent(async (total?: number) => {
    if (since === undefined || total === done.length + surplus.current) return;
    const list = await live.command('list', { owner, ended: true, since, limit: 200 });
    const missing = done.filter(({ conv }) => !list.rows.some((r) => r.conv === conv));
    surplus.current = list.total - (done.length - missing.length);
    for (const { conv } of missing) await live.view(conv).catch(() => {});
  });
  useEffect(() => {
    if (since === undefined) return;
    return live.subscriptions.subscribe(
      'list',
      { owner, ended: true, since, limit: 1 },
      ({ value }) => value && !value.partial && compare(value.total).catch(() => {}),
      { fields: ['total'], onlyRemovals: true },
    ).close;
  }, [live, owner, since]);
  useEffect(() => {
    if (opened) compare().catch(() => {});
  }, [opened]);
}

/** Returns the start of the day, in UTC, on which the first of the conversations began. */
function firstDay(rows: readonly Row[]): number | undefined {
  const first = rows.reduce((at, r) => Math.min(at, r.started_at), Infinity);
  return rows.length === 0 ? undefined : first - (first % DAY_MS);
}
