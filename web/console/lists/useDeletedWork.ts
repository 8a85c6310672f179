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
  const listed = useRef({ total: 0, convs: new Set<string>() });
  const compare = useEffectEvent(async (total?: number) => {
    const unlisted = () => done.filter(({ conv }) => !listed.current.convs.has(conv));
    if (since === undefined || total === listed.current.total + unlisted().length) return;
    const list = await live.command('list', { owner, ended: true, since, limit: 200 });
    listed.current = { total: list.total, convs: new Set(list.rows.map((r) => r.conv)) };
    for (const { conv } of unlisted()) await live.view(conv).catch(() => {});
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
