import type { Refusal } from '@parley/client';
import { type KeyboardEvent, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { articleAddress, type Link, linkEdit, linkMarkdown } from '../articles/links';
import { available, perform } from '../keyboard/KeyListener';
import type { Entry } from '../keyboard/paletteSearch';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { allows } from '../session/role';
import { DocumentView } from '../ui/DocumentView';
import { Icon } from '../ui/Icon';
import { Keys, MAC } from '../ui/Keys';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { replaceText } from './composer/replaceText';
import { useReplyTarget } from './composer/replyTarget';
import { type Article, useArticleSearch } from './useArticleSearch';
import { useOpenInbox } from './useOpenInbox';

const PATIENCE_MS = 5000;

/** Returns entries of the palette for the articles that match the typed words. */
export function useArticles(query: string, read: (article: Article) => void): Entry[] {
  const { articles: found } = useArticleSearch(query || null, 30);
  return useMemo(
    () =>
      found.map((a) => ({
        id: `article:${a.article}`,
        group: t('foundArticles'),
        name: a.title,
        also: a.text,
        icon: a.state === 'internal' ? 'lock' : 'note',
        hint: a.state === 'internal' ? t('agentsOnly') : undefined,
        run: () => read(a),
      })),
    [found, read],
  );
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

/** Loads the document of an article, and its state, which may have changed since the search. */
function useArticle(id: string): { loaded?: Article; error?: Refusal } {
  const { connection } = useLive();
  const [result, setResult] = useState<ReturnType<typeof useArticle>>({});
  useEffect(() => {
    connection.call('articles', { article: id }, PATIENCE_MS).then(
      (ok) => setResult({ loaded: ok.articles[0] }),
      (error: Refusal) => setResult({ error }),
    );
  }, [connection, id]);
  return result;
}

type Action = 'reply' | 'note' | 'link' | 'send';

interface Props {
  article: Article;
  /** The field that the agent writes in, if any. */
  field?: 'reply' | 'note';
  /** Replaces the slash and the words that found the article, and says if they were still there. */
  replaceQuery?: (text: string) => boolean;
  close: () => void;
}

/**
 * Shows an article, to insert its text or its link, or to send it as a card. One that is not
 * published can only be inserted in a note.
 */
export function ArticleSheet({ article, field, replaceQuery, close }: Props) {
  const live = useLive();
  const [conv] = useState(live.store.state.current);
  const { loaded, error } = useArticle(article.article);
  const { title, state = 'published' } = loaded ?? article;
  const internal = state !== 'published';
  const mode = internal ? 'note' : field;
  const allowed = mode === 'note' ? allows('conversation.note') && available('note') : mode === 'reply';
  const usable = conv !== null && allowed && !error;
  const reply = useReplyTarget(conv);
  const sends = usable && mode === 'reply' && reply !== undefined;
  const [inbox] = useState(useOpenInbox());
  const links = usable && mode === 'reply' && inbox !== undefined;

  const insert = (into: string, target: 'reply' | 'note', text: string) =>
    // Waits until the sheet has restored the focus.
    afterPaint(() => {
      // The field must be that of the mode before it gets the text.
      const switched = live.store.state.current === into && flushSync(() => perform(target));
      if (!switched && target === 'note') return;
      live.drafts.append(into, text, '\n');
    });

  /** A link is part of a sentence, so it is inserted at the caret. */
  const insertLink = (into: string, link: Link) =>
    afterPaint(() => {
      const switched = live.store.state.current === into && flushSync(() => perform('reply'));
      const box = document.activeElement;
      if (switched && box instanceof HTMLTextAreaElement) replaceText(box, linkEdit(box, link));
      else live.drafts.append(into, linkMarkdown(link), ' ');
    });

  // A key can be faster than the server. Its action then waits for the article.
  const [action, setAction] = useState<Action>();
  const run = useEffectEvent(() => {
    if (!action || !loaded) return;
    setAction(undefined);
    // The field or the article's state may have changed while the action waited.
    const offered = { send: sends, link: links, reply: mode === 'reply', note: mode === 'note' };
    if (!usable || !offered[action]) return;
    const link = action === 'link' && { title, url: articleAddress(inbox!, loaded.article) };
    const replaced = replaceQuery?.(link ? linkMarkdown(link) : '');
    close();
    if (action === 'send') live.outbox.post(conv, { text: title, article: loaded.article, cc: reply?.cc });
    else if (action !== 'link') insert(conv, action, loaded.message ?? loaded.text);
    else if (link && !replaced) insertLink(conv, link);
  });
  useEffect(() => run(), [action, loaded]);

  const onKeyDown = (e: KeyboardEvent) => {
    if (e.key !== 'Enter' || e.target instanceof HTMLAnchorElement) return;
    if (MAC ? e.metaKey : e.ctrlKey) {
      e.preventDefault();
      if (sends) setAction('send');
    } else if (e.shiftKey) {
      e.preventDefault();
      if (links) setAction('link');
    }
  };
  return (
    <Sheet label={title} close={close} className="reading">
      <div onKeyDown={onKeyDown}>
        <SheetTitle text={title} close={close} />
        {internal && <AgentsOnly />}
        {/* Without a button the text has the focus, so that a second Enter opens none of its links. */}
        <div className="content" tabIndex={-1} aria-busy={!loaded && !error} data-first={usable ? undefined : true}>
          {loaded && <DocumentView article={loaded} />}
          {error && (
            <p className="t-bad" role="alert">
              {refusal(error).said}
            </p>
          )}
        </div>
        {usable && (
          <div className="use">
            {sends && reply.cc && (
              <p className="meta">
                {t('replyToAll')} <bdi>{reply.cc.join(', ')}</bdi>
              </p>
            )}
            {/* This button has the focus, so that a second Enter sends nothing to the customer. */}
            <button type="button" className={sends ? 'btn' : 'btn pri'} data-first onClick={() => setAction(mode)}>
              {t(mode === 'note' ? 'insertInNote' : 'insertInReply')}
            </button>
            {links && (
              <button type="button" className="btn" onClick={() => setAction('link')}>
                {t('insertArticleLink')} <Keys keys={['⇧', '↵']} />
              </button>
            )}
            {sends && (
              <button type="button" className="btn pri" onClick={() => setAction('send')}>
                {t('sendArticle')} <Keys keys={[MAC ? '⌘' : 'Ctrl', '↵']} />
              </button>
            )}
          </div>
        )}
      </div>
    </Sheet>
  );
}

const afterPaint = (run: () => void) => requestAnimationFrame(() => requestAnimationFrame(run));
