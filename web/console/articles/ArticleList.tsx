import { useEffect, useEffectEvent, useState } from 'react';
import { Link, useLocation } from 'react-router';
import { number } from '../i18n';
import { languageName } from '../offers/Offers';
import { address } from '../root';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { useEditorState } from '../settings/editorContext';
import { t as s } from '../settings/locales';
import { usePaged } from '../ui/Pager';
import { Empty, Skeleton } from '../ui/Placeholders';
import { type ArticleRow, ARTICLES_PATH, type State, STATE_TEXTS, STATES } from './article';
import { t } from './locales';
import type { Category } from './useCategories';

interface Props {
  query: string;
  state: State | undefined;
  inbox: string;
  category: string;
  categories: readonly Category[];
}

interface Found {
  filters: string;
  articles: ArticleRow[];
  more: boolean;
}

/** The articles that match the filters, read page by page. */
export function ArticleList({ query, state, inbox, category, categories }: Props) {
  const live = useLive();
  const filters = [state, inbox, category, query].join(' ').trim();
  const [found, setFound] = useState<Found>();
  const [error, setError] = useState('');
  const states = state ? [state] : [...STATES];
  const read = (after?: string) =>
    live.connection.call('articles', { query, states, after, ...(inbox && { inbox }), ...(category && { category }) });

  const loadFirstPage = useEffectEvent(() => {
    let current = true;
    setError('');
    read().then(
      (page) => current && setFound({ filters, ...page }),
      (failure: unknown) => current && setError(refusal(failure).said),
    );
    return () => void (current = false);
  });
  useEffect(() => loadFirstPage(), [filters]);

  async function loadNextPage(before: Found) {
    try {
      const { articles, more } = await read(before.articles.at(-1)!.cursor);
      const longer = { filters, articles: [...before.articles, ...articles], more };
      // Another list may have taken its place since.
      setFound((current) => (current === before ? longer : current));
    } catch (failure) {
      live.toast(refusal(failure).said, { bad: true });
    }
  }

  const { shown, pager } = usePaged(found?.articles ?? [], 50, s('articles'), {
    reset: found?.filters,
    more: found?.more ? () => found.filters === filters && loadNextPage(found) : undefined,
  });
  if (error) {
    return (
      <p className="t-bad" role="alert">
        {error}
      </p>
    );
  }
  if (!found) return <Skeleton rows={4} height={56} />;
  if (found.articles.length === 0) {
    if (found.filters) return <Empty icon="note" title={t('noArticleFound')} />;
    return (
      <Empty icon="note" title={t('noArticles')}>
        <a href={`${address()}/help/guides/articles#import-a-folder`} target="_blank" rel="noopener">
          {t('importArticles')}
        </a>
      </Empty>
    );
  }
  return (
    <>
      {pager}
      <ul className="articles">
        {shown.map((row) => (
          <Item key={row.article} row={row} categories={categories} />
        ))}
      </ul>
    </>
  );
}

function Item({ row, categories }: { row: ArticleRow; categories: readonly Category[] }) {
  const { config } = useEditorState();
  const { search } = useLocation();
  const { suggested, solved, helpful = 0, unhelpful = 0 } = row;
  const votes = helpful + unhelpful;
  const facts = [
    categories.find((one) => one.category === row.category)?.name,
    config?.inboxes.find((one) => one.id === row.inbox)?.name,
    row.language && languageName(row.language),
    suggested > 0 && t('suggestedSolved', { n: number(suggested), m: number(solved) }),
    votes > 0 && t('foundHelpful', { n: number(helpful), all: number(votes) }),
  ];
  const { chip, name } = STATE_TEXTS[row.state ?? 'published'];
  return (
    <li>
      <Link to={`${ARTICLES_PATH}/${row.article}`} state={{ search }}>
        <b dir="auto">{row.title}</b>
        <span className="meta num">{facts.filter(Boolean).join(' · ')}</span>
        <span className={chip}>{t(name)}</span>
      </Link>
    </li>
  );
}
