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

interface Filter {
  /** Nothing is requested for null. */
  query: string | null;
  inbox: string | undefined;
  /** A constant: another array starts another request. */
  states: string[];
  limit: number;
}

interface Search {
  articles: readonly Article[];
  error?: unknown;
  /** Whether the server has yet to answer. */
  pending: boolean;
}

/** Searches while somebody types. The previous result stays until the server has answered. */
export function useMatchingArticles({ query, inbox, states, limit }: Filter): Search {
  const { connection } = useLive();
  const [found, setFound] = useState<Partial<Filter & Search>>({});
  useEffect(() => {
    if (query === null) return;
    let current = true;
    const ask = () =>
      connection.call('articles', { query, inbox, states, limit }, PATIENCE_MS).then(
        ({ articles }) => current && setFound({ query, inbox, articles }),
        (error: unknown) => current && setFound({ query, inbox, error }),
      );
    const timer = setTimeout(() => void ask(), query ? PAUSE_MS : 0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, query, inbox, states, limit]);
  if (query === null) return { articles: NONE, pending: false };
  const pending = found.query !== query || found.inbox !== inbox;
  return { articles: found.articles ?? NONE, error: found.error, pending };
}

/**
 * Returns the articles that an agent can use, and none until the server has answered.
 * While a conversation is open, only the articles of its inbox are found.
 */
export function useArticleSearch(typed: string | null, limit: number): Search {
  const inbox = useOpenInbox();
  const query = allows('article.read') ? typed : null;
  const search = useMatchingArticles({ query, inbox, states: FOR_AGENTS, limit });
  return search.pending ? { articles: NONE, pending: true } : search;
}
