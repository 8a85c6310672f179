import { useState } from 'react';
import { useNavigate } from 'react-router';
import { moment } from '../format/clock';
import { Author, Entries } from '../history/HistoryList';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { AuditChanges } from '../settings/AuditChanges';
import { t as s } from '../settings/locales';
import { changeText, type Entry } from '../settings/model/audit';
import { ARTICLES_PATH, type Form, formOf } from './article';
import { t } from './locales';
import { Preview } from './Preview';
import { useRendering } from './useRendering';

export interface VersionsProps {
  article: string;
  /** Fills the form with the version that was saved at a time. */
  restore: (version: Form, at: number) => void;
}

/** The versions of an article, the newest first. */
export function Versions({ article, restore }: VersionsProps) {
  const { connection } = useLive();
  return (
    <Entries read={(page) => connection.request('article_history', { article, ...page })} none={s('noHistory')}>
      {(entry, index) => {
        const version = entry.article && formOf(entry.article);
        return (
          <>
            <div className="row">
              <Author entry={entry} />
              <span className="chip">{changeText(entry)}</span>
              <span className="grow" />
              {version && index === 0 && <span className="meta">{s('currentVersion')}</span>}
              {version && index > 0 && (
                <button
                  type="button"
                  className="btn sm"
                  aria-label={s('restoreVersionOf', { time: moment(entry.at) })}
                  onClick={() => restore(version, entry.at)}
                >
                  {s('restoreVersion')}
                </button>
              )}
            </div>
            <AuditChanges entry={entry} />
            {version && <VersionText version={version} />}
          </>
        );
      }}
    </Entries>
  );
}

function VersionText({ version }: { version: Form }) {
  const [open, setOpen] = useState(false);
  return (
    <details className="article-version" onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{t('readVersion')}</summary>
      {open && <VersionPreview version={version} />}
    </details>
  );
}

function VersionPreview({ version }: { version: Form }) {
  const rendering = useRendering(version);
  return <Preview form={version} {...rendering} />;
}

/** The deleted articles, the latest deletion first. */
export function Deletions() {
  const { connection } = useLive();
  return (
    <Entries read={(page) => connection.request('deleted_articles', page)} none={s('nothingDeleted')}>
      {(entry) => <Deletion entry={entry} />}
    </Entries>
  );
}

function Deletion({ entry }: { entry: Entry }) {
  const { connection } = useLive();
  const navigate = useNavigate();
  const [error, setError] = useState('');
  const { id: article = '', name = '' } = entry.object!;
  const restore = () =>
    connection.call('restore_article', { article }).then(
      () => navigate(`${ARTICLES_PATH}/${article}`),
      (failure: unknown) => setError(refusal(failure).said),
    );
  return (
    <>
      <div className="row">
        <bdi className="grow article-long">{name}</bdi>
        <Author entry={entry} />
        <button
          type="button"
          className="btn sm"
          aria-label={t('restoreNamedArticle', { name })}
          onClick={() => void restore()}
        >
          {s('restoreVersion')}
        </button>
      </div>
      {error && (
        <p className="t-bad" role="alert">
          {error}
        </p>
      )}
    </>
  );
}
