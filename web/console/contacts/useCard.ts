import type { AnswerOf } from '@parley/client';
import { useEffect, useRef } from 'react';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';

export type CardOK = AnswerOf<'card'>;

/**
 * Returns the current card of a customer. stamp stands for the state of their conversations, which the subscription
 * does not follow: the card is read again when it changes.
 */
export function useCard(contact: string, stamp = '') {
  const { value, error, refresh } = useSubscription('card', { contact });
  const last = useRef({ contact, stamp });
  useEffect(() => {
    if (last.current.contact === contact && last.current.stamp !== stamp) refresh();
    last.current = { contact, stamp };
  }, [contact, stamp, refresh]);
  return {
    card: value ?? null,
    problem: error ? errorText(error) : '',
    missing: error?.code === 'not_found',
    again: refresh,
  };
}
