import { useEffect, useState } from 'react';
import { blank } from '../../kit/blank';
import { type ArticleDocument, languageAttributes } from '../../kit/document';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { DocumentView } from '../ui/DocumentView';
import { codePoints, type Form, MAX_TEXT } from './article';
import { t } from './locales';

/** The time after the last key until the server renders the text. */
const PAUSE_MS = 250;

/** Shows an article as its readers see it. The server renders it, as it does for them. */
export function Preview({ title, text, language }: Pick<Form, 'title' | 'text' | 'language'>) {
  const { connection } = useLive();
  const [rendered, setRendered] = useState<ArticleDocument>();
  const [error, setError] = useState('');
  useEffect(() => {
    if (blank(text) || codePoints(text) > MAX_TEXT) return undefined;
    let current = true;
    async function render() {
      try {
        const answer = await connection.call('preview_article', { text, language });
        if (!current) return;
        setRendered({ ...answer, text, language });
        setError('');
      } catch (failure) {
        if (current) setError(refusal(failure).said);
      }
    }
    const timer = setTimeout(() => void render(), PAUSE_MS);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, text, language]);
  return (
    <div className="article-preview">
      <span className="lbl">{t('articlePreview')}</span>
      <div className="article-paper" role="group" aria-label={t('articlePreview')} tabIndex={0}>
        {error && <p className="t-bad">{t('previewOutdated', { why: error })}</p>}
        {!blank(title) && (
          <h2 dir={languageAttributes(rendered ?? {}).dir} translate="no">
            {title}
          </h2>
        )}
        {blank(text) && <p className="hint">{t('previewEmpty')}</p>}
        {!blank(text) && rendered && <DocumentView article={rendered} />}
      </div>
    </div>
  );
}
