import type { AnswerOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';

export type CardOK = AnswerOf<'card'>;

export function useCard(contact: string, stamp: string) {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [card, setCard] = useState<CardOK | null>(null);
  const [asked, setAsked] = useState('');
  const [problem, setProblem] = useState('');
  const [missing, setMissing] = useState('');
  const [reads, setReads] = useState(0);
  useEffect(() => {
    if (!online) return;
    let gone = false;
    live.connection.request('card', { contact }).then(
      (ok) => gone || (setCard(ok), setAsked(contact), setProblem(''), setMissing('')),
      (e: unknown) =>
        gone ||
        (setProblem(errorText(e)),
        (e as { code?: string }).code === 'not_found' && (setCard(null), setMissing(contact))),
    );
    return () => {
      gone = true;
    };
  }, [contact, stamp, reads, online, live]);
  // Until the response arrives, do not show the previous customer.
  return {
    card: asked === contact ? card : null,
    problem,
    missing: missing === contact,
    again: () => setReads((n) => n + 1),
  };
}
