import type { Refusal } from '@parley/client';
import { createElement, useEffect, useEffectEvent, useState } from 'react';
import { blank } from '../../kit/blank';
import { markup } from '../../kit/markup';
import { number } from '../i18n';
import { useCommand } from '../keyboard/KeyListener';
import { HistoryButton } from '../history/HistoryButton';
import { address } from '../root';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { useHold } from '../shell/Upgrade';
import { t } from '../supervise/locales';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Empty, Skeleton } from '../ui/Placeholders';
import { Unsaved } from '../settings/ConfirmLeave';
import { useEditorState } from '../settings/editorContext';
import { FormBar } from '../settings/FormBar';
import { LanguageInput } from '../settings/LanguageInput';
import { t as s } from '../settings/locales';
import { managed } from '../settings/model/members';
import { Page } from '../settings/Page';
import { ArticleLinks } from './ArticleLinks';
import './articles.css';

/** The states of an article, from the fewest readers to the most. */
const STATES = ['draft', 'internal', 'published'] as const;

type State = (typeof STATES)[number];

const STATE_TEXTS = {
  draft: { name: 'articleDraft', means: 'articleDraftMeans', chip: 'chip' },
  internal: { name: 'articleInternal', means: 'articleInternalMeans', chip: 'chip note' },
  published: { name: 'articlePublished', means: 'articlePublishedMeans', chip: 'chip ok' },
} as const;

interface Article {
  article?: string;
  version?: string;
  title: string;
  text: string;
  language?: string;
  inbox?: string;
  state?: State;
}

interface Row extends Article {
  suggested: number;
  solved: number;
  cursor: string;
}

const FIELDS = ['title', 'text', 'language', 'inbox', 'state'] as const;

const NEW: Article = { title: '', text: '', state: 'draft' };

/** The knowledge base: articles that are suggested to customers before they reach an agent. */
export function ArticlesPage() {
  const live = useLive();
  const { config } = useEditorState();
  const [query, setQuery] = useState('');
  const [filter, setFilter] = useState<State>();
  const search = `${filter ?? ''} ${query}`;
  const [found, setFound] = useState<{ search: string; articles: Row[]; more: boolean } | null>(null);
  const [edited, setEdited] = useState<Article | null>(null);
  const [why, setWhy] = useState('');
  const read = (after?: string) =>
    live.connection.call('articles', { query, states: filter ? [filter] : [...STATES], after });
  const loadFirstPage = useEffectEvent(() => {
    let current = true;
    if (!edited)
      read().then(
        (page) => current && (setFound({ search, ...page }), setWhy('')),
        (error: unknown) => current && setWhy(refusal(error).said),
      );
    return () => void (current = false);
  });
  useEffect(() => loadFirstPage(), [search, edited]);
  const on = (before: NonNullable<typeof found>) =>
    read(before.articles.at(-1)!.cursor).then(
      // Another list may have taken its place since.
      ({ articles, more }) =>
        setFound((current) =>
          current === before ? { search, articles: [...before.articles, ...articles], more } : current,
        ),
      (error: unknown) => live.toast(refusal(error).said, { bad: true }),
    );
  const { shown, pager } = usePaged(found?.articles ?? [], 50, s('articles'), {
    reset: `${found?.search} ${!edited}`,
    more: found?.more ? () => found.search === search && on(found) : undefined,
  });
  return (
    <Page
      crumbs={[[s('settings'), '/settings']]}
      title={s('articles')}
      actions={
        edited ? (
          edited.article && <HistoryButton of={edited.article} />
        ) : (
          <button type="button" className="btn sm" onClick={() => setEdited(NEW)}>
            <Icon name="plus" className="sm" />
            {t('newArticle')}
          </button>
        )
      }
    >
      {edited ? (
        <Editor key={edited.article ?? ''} article={edited} done={() => setEdited(null)} />
      ) : (
        <>
          <p className="hint" style={{ marginBottom: 12 }}>
            {t('articlesMean')}
          </p>
          <ArticleLinks />
          <div className="article-tools">
            <input
              className="in"
              type="search"
              aria-label={t('findArticle')}
              placeholder={t('findArticle')}
              value={query}
              onChange={(e) => setQuery(e.target.value)}
            />
            <div className="seg" role="group" aria-label={t('articleState')}>
              {[undefined, ...STATES].map((state) => (
                <button
                  key={state ?? ''}
                  type="button"
                  aria-pressed={filter === state}
                  onClick={() => setFilter(state)}
                >
                  {t(state ? STATE_TEXTS[state].name : 'allArticles')}
                </button>
              ))}
            </div>
          </div>
          {pager}
          {why && (
            <p className="t-bad" role="alert">
              {why}
            </p>
          )}
          {!found ? (
            !why && <Skeleton rows={4} height={56} />
          ) : found.articles.length === 0 ? (
            <Empty icon="note" title={t(found.search.trim() ? 'noArticleFound' : 'noArticles')} />
          ) : (
            <ul className="articles">
              {shown.map((a) => (
                <li key={a.article}>
                  <button type="button" onClick={() => setEdited(a)}>
                    <b dir="auto">{a.title}</b>
                    <span className="meta num">
                      {[
                        config?.inboxes.find((i) => i.id === a.inbox)?.name,
                        a.language,
                        a.suggested > 0 && t('suggestedSolved', { n: number(a.suggested), m: number(a.solved) }),
                      ]
                        .filter(Boolean)
                        .join(' · ')}
                    </span>
                    <StateChip state={a.state} />
                  </button>
                </li>
              ))}
            </ul>
          )}
        </>
      )}
    </Page>
  );
}

function StateChip({ state = 'published' }: { state: State | undefined }) {
  return <span className={STATE_TEXTS[state].chip}>{t(STATE_TEXTS[state].name)}</span>;
}

/** Returns the label of the button that saves, which says what changes for the readers. */
function saveLabel(from: State | undefined, to: State | undefined) {
  if (to === 'draft') return from === 'draft' ? 'saveAsDraft' : 'unpublishArticle';
  if (to === from) return 'saveArticle';
  return to === 'internal' ? 'saveForAgents' : 'publishArticle';
}

const differ = (a: Article, b: Article, field: (typeof FIELDS)[number]) => (a[field] ?? '') !== (b[field] ?? '');

function Editor({ article: opened, done }: { article: Article; done: () => void }) {
  const [article, setArticle] = useState(opened); // as it is saved, as far as this page knows
  const live = useLive();
  const { config } = useEditorState();
  const [now, setNow] = useState(article);
  const [why, setWhy] = useState('');
  const [asks, setAsks] = useState(false);
  const [busy, setBusy] = useState(false);
  const put = (change: Partial<Article>) => (setNow({ ...now, ...change }), setWhy(''));
  const run = async (act: () => Promise<boolean>) => {
    setBusy(true);
    try {
      const ok = await act();
      if (ok) done();
      else setBusy(false);
      return ok;
    } catch (error) {
      setWhy(refusal(error).said);
      setBusy(false);
      return false;
    }
  };
  const { title, text, language = '', inbox = '' } = now;
  // A supervisor changes an article only if they manage the queue of each inbox that shows it.
  const queues = config && managed(config, live.session.agent.id);
  const manages = (one: string | undefined) =>
    !config || config.inboxes.every((i) => (one && i.id !== one) || queues!.some((q) => q.id === i.queue));
  const foreign = !manages(inbox) || (article.article !== undefined && !manages(article.inbox));
  const mine = FIELDS.filter((field) => differ(now, article, field));
  // What somebody else has saved meanwhile is kept. If both have changed a field, only a second Save replaces it.
  // Another state also takes a second Save, so that changes to a draft do not become public by surprise.
  const saveOver = async (saved: Article): Promise<boolean> => {
    const merged: Article = { ...saved, ...Object.fromEntries(mine.map((field) => [field, now[field]])) };
    if ([...mine, 'state' as const].some((field) => differ(saved, article, field) && differ(saved, now, field))) {
      setArticle(saved);
      setNow(merged);
      setWhy(t('articleChanged'));
      return false;
    }
    try {
      await live.connection.call('put_article', {
        article: saved.article,
        expect: saved.version,
        title: merged.title,
        text: merged.text,
        language: merged.language ?? '',
        inbox: merged.inbox ?? '',
        state: merged.state,
      });
      return true;
    } catch (error) {
      if ((error as Refusal).code !== 'article_changed') throw error;
      return saveOver((await live.connection.call('articles', { article: saved.article })).articles[0]!);
    }
  };
  const save = () => run(() => saveOver(article));
  const remove = () =>
    run(() => live.connection.call('delete_article', { article: article.article! }).then(() => true));
  const changed = mine.length > 0;
  useHold(changed ? s('whenSavedOrDiscarded') : '');
  const ready = !busy && !foreign && !blank(title) && !blank(text);
  useCommand('save', () => void (ready && save()), true);
  const shown = article.inbox || config?.inboxes[0]?.id;
  return (
    <div className="article form-rows">
      <fieldset>
        <legend className="lbl">{t('articleState')}</legend>
        <div className="modes">
          {STATES.map((state) => (
            <label key={state}>
              <input type="radio" name="state" checked={now.state === state} onChange={() => put({ state })} />
              <b>{t(STATE_TEXTS[state].name)}</b>
              <span>{t(STATE_TEXTS[state].means)}</span>
            </label>
          ))}
        </div>
      </fieldset>
      <label className="wide">
        <span className="lbl">{t('articleTitle')}</span>
        <input
          className="in"
          autoFocus={!title}
          dir="auto"
          maxLength={200}
          value={title}
          placeholder={t('articleTitleLike')}
          onChange={(e) => put({ title: e.target.value })}
        />
      </label>
      <label>
        <span className="lbl">{t('articleText')}</span>
        <textarea
          className="in"
          rows={12}
          dir="auto"
          maxLength={20_000}
          value={text}
          onChange={(e) => put({ text: e.target.value })}
        />
      </label>
      {!blank(text) && (
        <div>
          <span className="lbl">{t('articlePreview')}</span>
          <div className="shown" dir="auto" aria-label={t('articlePreview')} role="group">
            {markup(text, createElement)}
          </div>
        </div>
      )}
      <label>
        <span className="lbl">{t('articleLanguage')}</span>
        <LanguageInput value={language} placeholder={t('anyLanguage')} set={(code) => put({ language: code })} />
      </label>
      <label>
        <span className="lbl">{t('articleInbox')}</span>
        <select className="in" value={inbox} onChange={(e) => put({ inbox: e.target.value })}>
          <option value="">{t('allInboxes')}</option>
          {config?.inboxes.map((i) => (
            <option key={i.id} value={i.id} dir="auto">
              {i.name}
            </option>
          ))}
        </select>
      </label>
      {foreign && <p className="hint">{t('articleOfOtherQueues')}</p>}
      <FormBar>
        {article.state === 'published' && shown && (
          <a className="btn" href={`${address()}/articles/${shown}/${article.article}`} target="_blank" rel="noopener">
            {t('publicPage')}
          </a>
        )}
        {article.article && manages(article.inbox) && (
          <button
            type="button"
            className="btn bad"
            disabled={busy}
            onClick={(e) => void (asks ? e.detail < 2 && remove() : setAsks(true))}
          >
            {t(asks ? 'deleteArticleAsk' : 'deleteArticle')}
          </button>
        )}
        <p className="grow t-bad" role="alert">
          {why}
        </p>
        <button type="button" className="btn ghost" onClick={done}>
          {t('cancelArticle')}
        </button>
        <button type="button" className="btn pri" disabled={!ready} onClick={() => void save()}>
          {t(saveLabel(article.state, now.state))}
        </button>
      </FormBar>
      <Unsaved changes={changed ? 1 : 0} save={save} stops={() => true} />
    </div>
  );
}
