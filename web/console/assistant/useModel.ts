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

/** One request to the model at a time. It is cancelled by the next one, and when the component goes. */
export function useModel() {
  const live = useLive();
  const [state, setState] = useState({ busy: false, error: '' });
  const running = useRef<AbortController>(null);
  const cancel = useCallback(() => {
    running.current?.abort();
    setState((old) => (old.busy || old.error ? { busy: false, error: '' } : old));
  }, []);
  useEffect(() => () => running.current?.abort(), []);
  const ask = <C extends Name>(command: C, body: BodyOf<C>, done: (answer: AnswerOf<C>) => void) => {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    setState({ busy: true, error: '' });
    askModel(live, command, body, signal).then(
      (answer) => signal.aborted || (setState({ busy: false, error: '' }), done(answer)),
      (error) => signal.aborted || setState({ busy: false, error: errorText(error) }),
    );
  };
  return { ...state, ask, cancel };
}
