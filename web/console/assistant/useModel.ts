import type { AnswerOf, BodyOf } from '@parley/client';
import { useCallback, useEffect, useRef, useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';
import { post } from '../session/rest';

type Name = 'draft_reply' | 'summarize' | 'translate' | 'test_assistant';

/** Sends a command that waits for a model. It uses REST, because the socket gives up after 15 s. Errors: Refusal. */
export async function askModel<C extends Name>(live: Live, command: C, body: BodyOf<C>, signal?: AbortSignal) {
  const answer = await post(command, body, { Authorization: live.access.authorization() }, signal);
  return (await answer.json()) as AnswerOf<C>;
}

/** A request to the model that has begun. */
export interface ModelRequest<T> {
  controller: AbortController;
  answer: Promise<T>;
}

/**
 * One request to the model at a time. It is cancelled by the next one, and when the component goes, unless it outlives
 * that: another component can then follow it.
 */
export function useModel(outlives = false) {
  const live = useLive();
  const [state, setState] = useState({ busy: false, error: '' });
  const running = useRef<AbortController>(null);
  const cancel = useCallback(() => {
    running.current?.abort();
    setState((old) => (old.busy || old.error ? { busy: false, error: '' } : old));
  }, []);
  useEffect(
    () => () => {
      if (!outlives) running.current?.abort();
      running.current = null;
    },
    [outlives],
  );
  const follow = <T>({ controller, answer }: ModelRequest<T>, done: (answer: T) => void) => {
    running.current?.abort();
    running.current = controller;
    setState({ busy: true, error: '' });
    const end = (error: string) => {
      if (running.current !== controller || controller.signal.aborted) return false;
      controller.abort(); // nobody else is to follow it
      setState({ busy: false, error });
      return true;
    };
    answer.then(
      (ok) => end('') && done(ok),
      (error) => end(errorText(error)),
    );
  };
  const ask = <C extends Name>(command: C, body: BodyOf<C>, done: (answer: AnswerOf<C>) => void) => {
    const controller = new AbortController();
    follow({ controller, answer: askModel(live, command, body, controller.signal) }, done);
  };
  return { ...state, ask, follow, cancel };
}
