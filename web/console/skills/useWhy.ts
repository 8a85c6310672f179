import type { AnswerOf, Row } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { useLive, useLiveState, useNow } from '../session/context';
import { errorText } from '../session/errorText';
import { activeRequirements } from './skills';

/** The least time between two requests, because the server searches the logs of several agents for each. */
const PAUSE_MS = 2_000;

/** The time after which the explanation of a waiting conversation is loaded again. A rise in priority is not pushed. */
const WAITING_MS = 10_000;

/**
 * Loads the explanation of a conversation's routing, and again when the routing changes or a rule acts.
 * While the conversation waits,
 * the figures of its queue stand for the states of the members, which are not pushed with the conversation.
 */
export function useWhy(row: Row): { why?: AnswerOf<'why'>; problem: string; again: () => void } {
  const live = useLive();
  const { conv } = row;
  const now = useNow();
  const skills = activeRequirements(row.skills, now);
  const lastRule = useLiveState(() => live.thread(conv).events.findLast((e) => e.ev === 'rule_acted')?.seq);
  const members = useLiveState((s) => {
    const q = row.route === 'queued' && s.queues?.find((one) => one.id === row.queue.id);
    return q ? JSON.stringify([q.accepting, q.free, q.lacks]) : '';
  });
  const routing = JSON.stringify([
    row.status,
    row.route,
    row.queue.id,
    row.offer,
    row.owner?.id,
    row.invited,
    skills,
    members,
    row.priority,
    lastRule,
    row.route === 'queued' && Math.floor(now / WAITING_MS),
  ]);
  const [state, setState] = useState<{ why?: AnswerOf<'why'>; problem: string; at: number }>({ problem: '', at: 0 });
  const [attempt, setAttempt] = useState(0);
  const asked = useRef(-Infinity);
  useEffect(() => {
    const ask = async () => {
      const at = (asked.current = performance.now());
      const result = await live.connection.call('why', { conv }).then(
        (why) => ({ why, problem: '', at }),
        (error: unknown) => ({ problem: errorText(error), at }),
      );
      setState((shown) => (shown.at > at ? shown : result));
    };
    const timer = setTimeout(() => void ask(), Math.max(0, asked.current + PAUSE_MS - performance.now()));
    return () => clearTimeout(timer);
  }, [live, conv, routing, attempt]);
  return { ...state, again: () => setAttempt(attempt + 1) };
}
