import type { Canned } from '@parley/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { usePaged } from '../ui/Pager';
import { t } from './locales';

/** Searches the responses on the server, a page at a time. Another revision reads them again. */
export function useResponses(query: string, revision = 0) {
  const live = useLive();
  const [found, setFound] = useState<{ answers: readonly Canned[]; more: boolean } | null>(null);
  const [problem, setProblem] = useState('');
  const page = (after?: string) => live.connection.call('answers', { query, after });
  const loadFirstPage = useEffectEvent(() => {
    let current = true;
    page().then(
      (next) => current && (setFound(next), setProblem('')),
      (error: unknown) => current && setProblem(errorText(error)),
    );
    return () => void (current = false);
  });
  useEffect(() => loadFirstPage(), [query, revision]);
  const on = () =>
    page(found?.answers.at(-1)?.cursor).then(
      // Another list may have taken its place since.
      (next) =>
        setFound((old) => (old && old === found ? { ...next, answers: [...old.answers, ...next.answers] } : old)),
      (error: unknown) => setProblem(errorText(error)),
    );
  const { shown, pager } = usePaged(found?.answers ?? [], 50, t('cannedResponses'), {
    reset: query,
    more: found?.more ? on : undefined,
  });
  return { shown, pager, problem, loaded: found !== null };
}
