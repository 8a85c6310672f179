import { useRef, useState } from 'react';
import { type Article, useMatchingArticles } from '../conversation/useArticleSearch';
import { languageName } from '../offers/Offers';
import { refusal } from '../session/errorText';
import { useEditorState } from '../settings/editorContext';
import { t } from '../settings/locales';
import { Skeleton } from '../ui/Placeholders';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { onEnter } from './onEnter';
import './chooseArticle.css';

interface Props {
  title: string;
  /** Undefined for the articles of all inboxes. */
  inbox: string | undefined;
  choose: (article: Article) => void;
  close: () => void;
}

const STATES = ['published', 'internal', 'draft'];

/** Lets an editor search for an article and choose it. */
export function ChooseArticle({ title, inbox, choose, close }: Props) {
  const [query, setQuery] = useState('');
  const { articles, error, pending } = useMatchingArticles({ query, inbox, states: STATES, limit: 8 });
  const inboxes = useEditorState().config?.inboxes ?? [];
  const list = useRef<HTMLUListElement>(null);
  const empty = articles.length === 0;
  const pick = (article: Article) => {
    close();
    choose(article);
  };
  return (
    <Sheet label={title} close={close} className="choose-article">
      <SheetTitle text={title} close={close} />
      <input
        className="in"
        type="search"
        data-first
        aria-label={t('searchArticles')}
        placeholder={t('searchArticles')}
        value={query}
        onChange={(e) => setQuery(e.target.value)}
        onKeyDown={onEnter(() => list.current!.querySelector('button')?.focus())}
      />
      {empty && pending && <Skeleton rows={3} height={40} />}
      <p role="status" className={error ? 't-bad' : 'meta'}>
        {empty && !pending && (error ? refusal(error).said : t('noArticleMatches'))}
      </p>
      <ul ref={list}>
        {articles.map((a) => (
          <li key={a.article}>
            <button type="button" onClick={() => pick(a)}>
              <bdi>{a.title}</bdi>
              <span className="meta">{a.language && languageName(a.language)}</span>
              {!inbox && <bdi className="meta">{inboxes.find(({ id }) => id === a.inbox)?.name}</bdi>}
              {a.state !== 'published' && <span className="chip">{t('articleNotPublished')}</span>}
            </button>
          </li>
        ))}
      </ul>
    </Sheet>
  );
}
