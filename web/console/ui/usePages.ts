import type { AnswerOf, BodyOf } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { useLive } from '../session/context';
import { subscribePages } from '../session/subscribePages';
import type { Result, Subscription } from '../session/subscriptions';

/** The commands whose answers have the cursor `after`, and the field with their entries. */
const ENTRIES = { erasures: 'erasures', set_aside_mails: 'mails', accepted_senders: 'senders' } as const;

const next = (page: unknown) => (page as { after?: string }).after;

/** Returns the first pages of a list, which the server keeps current. `more` is undefined after the last page. */
export function usePages<C extends keyof typeof ENTRIES>(cmd: C, body: BodyOf<C>) {
  const { subscriptions } = useLive();
  const key = JSON.stringify(body);
  const [wanted, setWanted] = useState(1);
  const [{ value: pages, error }, setResult] = useState<Result<AnswerOf<C>[]>>({});
  const current = useRef<Subscription>(null);
  useEffect(() => {
    const all = (current.current = subscribePages(subscriptions, cmd, JSON.parse(key) as BodyOf<C>, setResult, {
      count: wanted,
      next,
      isEmpty: (page) => (Reflect.get(page as object, ENTRIES[cmd]) as unknown[]).length === 0,
    }));
    return () => all.close();
  }, [subscriptions, cmd, key, wanted]);
  return {
    pages,
    error,
    refresh: () => current.current?.refresh(),
    more: pages && next(pages.at(-1)) ? () => setWanted(wanted + 1) : undefined,
  };
}
