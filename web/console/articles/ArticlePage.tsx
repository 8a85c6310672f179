import type { Refusal } from '@parley/client';
import { useEffect, useState } from 'react';
import { Link, useLocation, useParams } from 'react-router';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { t as s } from '../settings/locales';
import { Page } from '../settings/Page';
import { Empty } from '../ui/Placeholders';
import { ARTICLES_PATH, type Form, formOf } from './article';
import { ArticleEditor } from './ArticleEditor';
import { crumbs } from './crumbs';
import { t } from './locales';
import { hasUnsaved } from './useArticleForm';

/** What a link to this page can pass as its state. */
interface LinkState {
  /** The filters of the list to which the page returns. */
  search?: string;
  /** The fields with which a new article begins. */
  title?: string;
  inbox?: string;
  questions?: string[];
}

/** The page of the article that the address names, or of a new one. */
export function ArticlePage() {
  const { id = '' } = useParams();
  const { search = '', title, inbox, questions } = (useLocation().state ?? {}) as LinkState;
  const list = ARTICLES_PATH + search;
  if (id !== 'new') return <SavedArticle key={id} id={id} list={list} />;
  return <ArticleEditor opened={formOf({})} prefilled={formOf({ title, inbox, questions })} list={list} />;
}

function SavedArticle({ id, list }: { id: string; list: string }) {
  const { connection, session } = useLive();
  const agent = session.agent.id;
  const [opened, setOpened] = useState<Form>();
  const [error, setError] = useState('');
  const [recoverable, setRecoverable] = useState(false);
  useEffect(() => {
    connection.call('articles', { article: id }).then(
      ({ articles }) => setOpened(formOf(articles[0]!)),
      (failure: unknown) => {
        const { said, again } = refusal(failure);
        setRecoverable((failure as Refusal).code === 'not_found' && hasUnsaved(agent, id));
        setError(again ? said : t('noSuchArticle'));
      },
    );
  }, [connection, agent, id]);
  if (recoverable) return <ArticleEditor opened={formOf({ article: id })} deleted list={list} />;
  if (opened) return <ArticleEditor opened={opened} list={list} />;
  return (
    <Page crumbs={crumbs(list)} title={s(error ? 'notFound' : 'articles')} loading={!error}>
      <Empty icon="note" title={error}>
        <Link className="btn" to={list}>
          {s('showAllEntries')}
        </Link>
      </Empty>
    </Page>
  );
}
