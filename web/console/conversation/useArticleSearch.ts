import { useEffect, useState } from 'react';
import type { components } from '../../client/gen/api';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { useOpenInbox } from './useOpenInbox';

export type Article = components['schemas']['ArticleRow'];

/** The states of the articles that are found for agents. Drafts are only in the settings. */
const FOR_AGENTS = ['published', 'internal'];

/** The pause in typing after which the server is asked. */
const PAUSE_MS = 200;

const PATIENCE_MS = 5000;

const NONE: readonly Article[] = [];

interface Search {
  articles: readonly Article[];
  /** Whether the server has yet to answer. */
  pending: boolean;
}

/**
 * Returns the articles for a query, and none until the server has answered or if query is null.
 * While a conversation is open, only the articles of its inbox are found.
 */
export function useArticleSearch(query: string | null, limit: number): Search {
  const { connection } = useLive();
  const inbox = useOpenInbox();
  const [found, setFound] = useState({ query: null as string | null, inbox, articles: NONE });
  useEffect(() => {
    if (query === null || !allows('article.read')) return;
    let current = true;
    const show = (articles: readonly Article[]) => current && setFound({ query, inbox, articles });
    const ask = () =>
      connection.call('articles', { query, inbox, states: FOR_AGENTS, limit }, PATIENCE_MS).then(
        (ok) => show(ok.articles),
        () => show(NONE),
      );
    const timer = setTimeout(() => void ask(), PAUSE_MS);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, query, inbox, limit]);
  if (found.query === query && found.inbox === inbox) return { articles: found.articles, pending: false };
  return { articles: NONE, pending: query !== null && allows('article.read') };
}
