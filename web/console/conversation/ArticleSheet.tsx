import { createElement, useEffect, useState } from 'react';
import { markup } from '../../kit/markup';
import { perform } from '../keyboard/KeyListener';
import type { Entry } from '../keyboard/paletteSearch';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { useOpenInbox } from './useOpenInbox';

export interface Article {
  article: string;
  title: string;
  text: string;
}

/** The pause in typing after which the server is asked. */
const PAUSE_MS = 200;

const NONE: Entry[] = [];

/**
 * Returns entries of the palette for the articles that contain the typed words. The server does not rank them, so it is
 * asked for more than are shown. While a conversation is open, only the articles of its inbox are found.
 */
export function useArticles(query: string, read: (article: Article) => void): Entry[] {
  const { connection } = useLive();
  const inbox = useOpenInbox();
  const [found, setFound] = useState({ query: '', entries: NONE });
  useEffect(() => {
    if (query === '') return;
    let current = true;
    const entry = (a: Article): Entry => ({
      id: `article:${a.article}`,
      group: t('foundArticles'),
      name: a.title,
      icon: 'note',
      run: () => read(a),
    });
    const ask = () =>
      connection.request('articles', { query, inbox, limit: 30 }).then(
        (ok) => current && setFound({ query, entries: ok.articles.map(entry) }),
        () => {},
      );
    const timer = setTimeout(() => void ask(), PAUSE_MS);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [connection, query, inbox, read]);
  return found.query === query ? found.entries : NONE;
}

/** Shows an article. inserts: the agent can reply in the open conversation. */
export function ArticleSheet({
  article: { title, text },
  inserts,
  close,
}: {
  article: Article;
  inserts: boolean;
  close: () => void;
}) {
  const live = useLive();
  const [conv] = useState(live.store.state.current);
  const usable = inserts && conv !== null;
  const insert = (into: string) => {
    close();
    // The first step waits until the sheet has restored the focus, the second until the field is that of the reply.
    afterPaint(() => {
      if (live.store.state.current === into) perform('reply');
      afterPaint(() => live.drafts.append(into, live.drafts.get(into, 'reply') === '' ? text : `\n${text}`));
    });
  };
  return (
    <Sheet label={title} close={close} className="reading">
      <SheetTitle text={title} close={close} />
      {/* Without the button the text has the focus, so that a second Enter opens none of its links. */}
      <div className="txt" dir="auto" tabIndex={-1} data-first={usable ? undefined : true}>
        {markup(text, createElement)}
      </div>
      {usable && (
        <div className="use">
          <button type="button" className="btn pri" data-first onClick={() => insert(conv)}>
            {t('insertInReply')}
          </button>
        </div>
      )}
    </Sheet>
  );
}

const afterPaint = (run: () => void) => requestAnimationFrame(() => requestAnimationFrame(run));
