import type { VisitedPage, Who } from '@parley/client';
import type { Store } from './store';

/** After this time without an update, typing and peek have ended. */
const SILENCE_MS = 10_000;

/** A colleague's page that shows a conversation is reported again before this time. */
const VIEW_MS = 60_000;

/**
 * Applies pushes without a number to the store: typing, peek, visited pages, viewing, the customer's connection, and
 * marks. Returns whether a colleague has opened the conversation.
 */
export function volatile(
  store: Store,
  self: string,
  now: number,
  conv: string,
  ev: string,
  body: Record<string, unknown>,
): boolean {
  const who = body.who as Who | undefined;
  if (who?.kind !== 'agent') {
    others(store, self, now, conv, ev, body);
    return false;
  }
  if (who.id === self) return false;
  const typing = ev === 'typing';
  const tab = typing ? 'typing' : (body.tab as string);
  const before = store.state.viewers.get(conv) ?? [];
  const rest = before.filter((v) => v.id !== who.id || v.tab !== tab);
  const does = !typing ? 'isViewing' : body.note ? 'writesNote' : 'writesReply';
  store.put(
    'viewers',
    conv,
    body.on ? [...rest, { id: who.id, name: who.name, tab, does, until: now + (typing ? SILENCE_MS : VIEW_MS) }] : rest,
  );
  return !typing && body.on === true && rest.length === before.length;
}

/** Removes the typing indicators, previews and viewers that were not renewed in time. */
export function expireVolatile(store: Store, now: number): void {
  for (const name of ['typing', 'peek'] as const) {
    for (const [conv, { until }] of store.state[name]) if (until < now) store.put(name, conv, undefined);
  }
  for (const [conv, viewers] of store.state.viewers) {
    const current = viewers.filter((v) => v.until >= now);
    if (current.length < viewers.length) store.put('viewers', conv, current);
  }
}

function others(
  store: Store,
  self: string,
  now: number,
  conv: string,
  ev: string,
  body: Record<string, unknown>,
): void {
  const until = now + SILENCE_MS;
  if (ev === 'typing') return store.put('typing', conv, body.on ? { until } : undefined);
  if (ev === 'peek') {
    const text = (body.text as string) ?? '';
    return store.put('peek', conv, text === '' ? undefined : { text, until });
  }
  if (ev === 'visits') return store.put('visits', conv, body.pages as VisitedPage[]);
  const row = store.state.rows.get(conv);
  if (!row) return;
  if (ev === 'online') return store.put('rows', conv, { ...row, customer_online: body.on === true });
  if (ev !== 'marks') return;
  const { of, delivered = 0, seen = 0 } = body as { of: string; delivered?: number; seen?: number };
  if (of === 'customer') {
    store.put('rows', conv, {
      ...row,
      delivered: Math.max(row.delivered ?? 0, delivered, seen),
      seen: Math.max(row.seen ?? 0, seen),
    });
  } else if (of === self) {
    store.put('rows', conv, { ...row, my_seen: Math.max(row.my_seen ?? 0, seen) });
  }
}
