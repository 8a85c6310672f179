import type { BrowseOK, Connection } from '@parley/client';
import { useEffect, useState } from 'preact/hooks';

/** For how long a request is repeated while the server is busy or away. */
export const PATIENCE_MS = 8000;
/** The pause in typing after which the server is asked. */
const DEBOUNCE_MS = 250;
const PAGE = 20;

export interface ArticleFilter {
  query?: string;
  category?: string;
  language: string;
}

export interface ArticleList {
  /** The pages that are loaded. Those of the previous filter stay until the next answer. */
  found?: BrowseOK & { filter: ArticleFilter };
  failed: boolean;
  /** Loads the next page, or repeats the request that has failed. */
  loadMore: () => void;
}

/** Loads the articles for a filter page by page. Each new filter object starts a new list. */
export function useArticleList(connection: Connection, filter: ArticleFilter): ArticleList {
  const [found, setFound] = useState<ArticleList['found']>();
  const [failed, setFailed] = useState(false);
  const [continued, setContinued] = useState<{ from: ArticleList['found'] }>();
  useEffect(() => {
    let current = true;
    const known = continued?.from?.filter === filter ? continued.from.articles : [];
    async function load(): Promise<void> {
      try {
        const request = { ...filter, after: known.at(-1)?.cursor, limit: PAGE };
        const page = await connection.call('browse_articles', request, PATIENCE_MS);
        if (current) setFound({ ...page, filter, articles: [...known, ...page.articles] });
      } catch {
        if (current) setFailed(true);
      }
    }
    setFailed(false);
    const timer = setTimeout(() => void load(), filter.query && known.length === 0 ? DEBOUNCE_MS : 0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, filter, continued]);
  return {
    found: failed && found?.filter !== filter ? undefined : found,
    failed,
    loadMore: () => setContinued({ from: found }),
  };
}
