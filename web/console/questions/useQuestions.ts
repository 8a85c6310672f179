import type { AnswerOf, BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';

export type QuestionFilter = BodyOf<'customer_questions'>;

type Found = AnswerOf<'customer_questions'>;

export type Question = Found['questions'][number];

interface Result {
  found?: Found;
  failure?: string;
}

/** Reads the questions once, and again on request, because the server reads many conversations for them. */
export function useQuestions({ kind, days, inbox, article }: QuestionFilter): Result & { reload: () => void } {
  const { connection } = useLive();
  const [result, setResult] = useState<Result>();
  useEffect(() => {
    if (result) return;
    let current = true;
    connection.call('customer_questions', { kind, days, inbox, article }).then(
      (found) => current && setResult({ found }),
      (error: unknown) => current && setResult({ failure: refusal(error).said }),
    );
    return () => void (current = false);
  }, [connection, kind, days, inbox, article, result]);
  return { ...result, reload: () => setResult(undefined) };
}
