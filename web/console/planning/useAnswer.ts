import type { AnswerOf, BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive, useLiveState } from '../session/context';

/**
 * Sends a query, and again after a reconnect or when `version` changes. The last answer to it stays meanwhile, and also
 * if that attempt fails.
 */
export function useAnswer<C extends 'intraday' | 'report'>(command: C, body: BodyOf<C>, version: number) {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [attempt, setAttempt] = useState(0);
  const question = JSON.stringify([body, attempt]);
  const [last, setLast] = useState<{ question: string; answer?: AnswerOf<C>; error?: unknown }>();
  useEffect(() => {
    if (!online) return undefined;
    let outdated = false;
    live.connection.call(command, (JSON.parse(question) as [BodyOf<C>])[0]).then(
      (answer) => outdated || setLast({ question, answer }),
      (error: unknown) =>
        outdated || setLast((before) => ({ ...(before?.question === question && before), question, error })),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, command, question, version]);
  const { answer, error } = (last?.question === question && last) || {};
  return { answer, error, again: () => setAttempt(attempt + 1) };
}
