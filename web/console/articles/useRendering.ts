import { useEffect, useState } from 'react';
import { blank } from '../../kit/blank';
import type { ArticleDocument } from '../../kit/document';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { codePoints, type Form, MAX_TEXT } from './article';
import { withoutTitle } from './withoutTitle';

/** The time after the last key until the server renders the text. */
const PAUSE_MS = 250;

export interface Rendering {
  /** The last text that was rendered, which may be older than the form. */
  rendered: ArticleDocument | undefined;
  error: string;
}

/** Has the server render a text, as it does for readers. */
export function useRendering({ title, text: typed, language }: Form): Rendering {
  const text = withoutTitle(typed, title);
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
  return { rendered, error };
}
