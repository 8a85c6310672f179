import { createElement, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { markup } from '../../kit/markup';
import { available, perform } from '../keyboard/KeyListener';
import type { Entry } from '../keyboard/paletteSearch';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { Icon } from '../ui/Icon';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { useOpenInbox } from './useOpenInbox';

export interface Article {
  article: string;
  title: string;
  text: string;
  state?: string;
}

/** The states of the articles that are found for agents. Drafts are only in the settings. */
export const FOR_AGENTS = ['published', 'internal'];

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
      also: a.text,
      icon: a.state === 'internal' ? 'lock' : 'note',
      hint: a.state === 'internal' ? t('agentsOnly') : undefined,
      run: () => read(a),
    });
    const ask = () =>
      connection.request('articles', { query, inbox, states: FOR_AGENTS, limit: 30 }).then(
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

/** Marks an article that customers cannot read. */
export function AgentsOnly() {
  return (
    <span className="chip note">
      <Icon name="lock" />
      {t('agentsOnly')}
    </span>
  );
}

/**
 * Shows an article. inserts: the agent can reply in the open conversation. An internal article is inserted in a note,
 * and never in the reply.
 */
export function ArticleSheet({
  article: { title, text, state },
  inserts,
  close,
}: {
  article: Article;
  inserts: boolean;
  close: () => void;
}) {
  const live = useLive();
  const [conv] = useState(live.store.state.current);
  const internal = state === 'internal';
  const mode = internal ? 'note' : 'reply';
  const usable = conv !== null && (internal ? allows('conversation.note') && available('note') : inserts);
  const insert = (into: string) => {
    close();
    // Waits until the sheet has restored the focus.
    afterPaint(() => {
      // The field must be that of the mode before it gets the text.
      const switched = live.store.state.current === into && flushSync(() => perform(mode));
      if (switched || !internal) live.drafts.append(into, live.drafts.get(into, mode) === '' ? text : `\n${text}`);
    });
  };
  return (
    <Sheet label={title} close={close} className="reading">
      <SheetTitle text={title} close={close} />
      {internal && <AgentsOnly />}
      {/* Without the button the text has the focus, so that a second Enter opens none of its links. */}
      <div className="txt" dir="auto" tabIndex={-1} data-first={usable ? undefined : true}>
        {markup(text, createElement)}
      </div>
      {usable && (
        <div className="use">
          <button type="button" className="btn pri" data-first onClick={() => insert(conv)}>
            {t(internal ? 'insertInNote' : 'insertInReply')}
          </button>
        </div>
      )}
    </Sheet>
  );
}

const afterPaint = (run: () => void) => requestAnimationFrame(() => requestAnimationFrame(run));
