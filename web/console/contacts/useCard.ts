import type { AnswerOf } from '@parley/client';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';

export type CardOK = AnswerOf<'card'>;

/** Returns the current card of a customer. again shows the agent's own change at once. */
export function useCard(contact: string) {
  const { value, error, refresh } = useSubscription('card', { contact });
  return {
    card: value ?? null,
    problem: error ? errorText(error) : '',
    missing: error?.code === 'not_found',
    again: refresh,
  };
}
