import { useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { Skeleton } from '../ui/Placeholders';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { t } from './locales';

export interface ArticleName {
  article: string;
  title: string;
}

interface Props {
  inbox: string;
  choose: (article: ArticleName) => void;
  close: () => void;
}

interface Result {
  articles?: (ArticleName & { state?: string; language?: string })[];
  failure?: string;
}

const STATES = ['published', 'internal', 'draft'];

/** The pause in typing after which the server is asked. */
const PAUSE_MS = 200;

/** Searches the articles of an inbox for the one that answers a question. */
export function ChooseArticle({ inbox, choose, close }: Props) {
  const { connection } = useLive();
  const [query, setQuery] = useState('');
  const [{ articles, failure }, setResult] = useState<Result>({});
  useEffect(() => {
    let current = true;
    const ask = () =>
      connection.call('articles', { query, inbox, states: STATES, limit: 8 }).then(
        (found) => current && setResult(found),
        (error: unknown) => current && setResult({ failure: refusal(error).said }),
      );
    const timer = setTimeout(() => void ask(), query ? PAUSE_MS : 0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, query, inbox]);
  const pick = (article: ArticleName) => {
    close();
    choose(article);
  };
  return (
    <Sheet label={t('addToArticle')} close={close} className="choose-article">
      <SheetTitle text={t('addToArticle')} close={close} />
      <input
        className="in"
        type="search"
        data-first
        aria-label={t('searchForAnswer')}
        placeholder={t('searchForAnswer')}
        value={query}
        onChange={(e) => setQuery(e.target.value)}
      />
      {!articles && !failure && <Skeleton rows={3} height={40} />}
      <p role="status" className={failure ? 't-bad' : 'meta'}>
        {articles?.length === 0 ? t('noAnswerFound') : failure}
      </p>
      <ul>
        {articles?.map((a) => (
          <li key={a.article}>
            <button type="button" onClick={() => pick(a)}>
              <bdi>{a.title}</bdi>
              <span className="meta">{a.language}</span>
              {a.state !== 'published' && <span className="chip">{t('answerNotPublished')}</span>}
            </button>
          </li>
        ))}
      </ul>
    </Sheet>
  );
}
