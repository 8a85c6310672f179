import type { Canned, Row } from '@parley/client';
import {
  type KeyboardEvent,
  type RefObject,
  useEffect,
  useEffectEvent,
  useId,
  useImperativeHandle,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import type { Emoji } from '../../../kit/emojilist';
import { ActionChips } from '../../canned/ActionEditor';
import { withActions } from '../../canned/actions';
import { asksForFirst, CannedList, slashWord } from '../../canned/cannedList';
import { t } from '../../canned/locales';
import { useScope } from '../../canned/useScope';
import { filled, unfilled } from '../../canned/variables';
import { fold } from '../../format/text';
import { usePrefs } from '../../keyboard/KeyListener';
import { useLive, useLiveState, useOwnName } from '../../session/context';
import type { Live } from '../../session/live';
import { masksContacts } from '../../session/role';
import { Icon } from '../../ui/Icon';
import { lazySheet } from '../../ui/lazyComponent';
import { touch } from '../../ui/mediaQuery';
import { useDrawn } from '../../ui/useDrawn';
import { MentionedReaders, MentionHints } from '../NewReaders';
import { firstName, fullName, givenName } from '../firstName';
import { type Article, useArticleSearch } from '../useArticleSearch';
import { enterSends } from './enterSends';
import type { Draft } from './useDraft';
import { useEmoji } from './useEmoji';
import { Colleagues, useMention } from './useMention';
import { useListbox } from './useSuggestions';
import '../../canned/canned.css';

const Sheet = lazySheet(
  'canned',
  () => import('../../canned/CannedSheet'),
  (m) => m.CannedSheet,
);

const ArticleSheet = lazySheet(
  'lists',
  () => import('../ArticleSheet'),
  (m) => m.ArticleSheet,
);

/** The interface between the text field and the lists that open while somebody types. */
export interface Inserts {
  /** Returns true if a list has handled the key. */
  keys: (e: KeyboardEvent) => boolean;
  look: () => void;
  close: () => void;
}

interface Props {
  row: Row;
  note: boolean;
  box: RefObject<HTMLTextAreaElement | null>;
  draft: Draft;
  ref: RefObject<Inserts | null>;
  /**
   * Whether Enter was pressed after a slash and a word before this module was loaded. It is a ref, because the key
   * does not render the composer again.
   */
  early: RefObject<boolean>;
  /** Whether the sheet with all canned responses is open. */
  sheet: boolean;
  setSheet: (open: boolean) => void;
}

/** The lists that open after ":" and "/", and after "@" in a note. */
export function InsertLists({ row, note, box, draft, ref, early, sheet, setSheet }: Props) {
  const emoji = useEmoji(box, draft);
  const mention = useMention(box, draft, note);
  const canned = useCanned(row, box, draft, early);
  useImperativeHandle(ref, () => ({
    keys: (e) => emoji.keys(e) || mention.keys(e) || canned.keys(e),
    look: () => void (emoji.look(), mention.look(), canned.look()),
    close: () => void (emoji.close(), mention.close(), canned.close()),
  }));
  const open = emoji.list.length > 0 ? emoji : mention.list.length > 0 ? mention : canned.open ? canned : undefined;
  const field = note ? 'note' : 'reply';
  useListbox(box, canned.id, canned.at, open === canned);
  return (
    <>
      {emoji.list.length > 0 && <EmojiList id={emoji.id} list={emoji.list} at={emoji.at} pick={emoji.pick} />}
      {open === mention && <Colleagues {...mention} />}
      {open === canned && <CannedOptions canned={canned} />}
      {!open && canned.unmatched && (
        <div className="pop emolist unmatched" role="alert">
          <div>{t('noneMatch')}</div>
          {canned.sends && <div className="meta">{t('noneMatchMeans')}</div>}
        </div>
      )}
      {note && draft.text.includes('@') && <MentionedReaders row={row} note={draft.text} />}
      {note && open !== mention && <MentionHints note={draft.text} />}
      <ActionChips actions={draft.actions} set={(rest) => (draft.setActions(rest), box.current?.focus())} />
      {canned.reading && <ArticleSheet {...canned.reading} field={field} />}
      {sheet && (
        <Sheet
          list={canned.source}
          text={draft.text}
          field={field}
          values={canned.values}
          close={() => setSheet(false)}
          insert={(answer) => (setSheet(false), requestAnimationFrame(() => canned.insert(answer)))}
        />
      )}
    </>
  );
}

/** The emojis that match the word after a colon. The text field handles the keys. */
function EmojiList({
  id,
  list,
  at,
  pick,
}: {
  id: string;
  list: readonly Emoji[];
  at: number;
  pick: (e: Emoji) => void;
}) {
  return (
    <ul className="pop emolist" role="listbox" id={id} aria-label={t('emojis')}>
      {list.map((e, i) => (
        // Prevents the press from taking the focus from the text field.
        <li
          key={e[0]}
          role="option"
          id={`${id}-${i}`}
          aria-selected={i === at}
          onPointerDown={(p) => (p.preventDefault(), pick(e))}
        >
          <span aria-hidden="true">{e[0]}</span>
          {e[1]}
        </li>
      ))}
    </ul>
  );
}

function CannedOptions({ canned }: { canned: ReturnType<typeof useCanned> }) {
  const { id, list, articles, at, pick, read, values, scope, sends } = canned;
  const box = useRef<HTMLUListElement>(null);
  const drawn = Math.max(useDrawn(list.length, 10), at + 1);
  useEffect(
    () => void box.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' }),
    [at, list],
  );
  return (
    <ul ref={box} className="pop emolist canned" role="listbox" id={id} aria-label={t('cannedResponses')}>
      {list.slice(0, drawn).map((a, i) => (
        <li
          key={a.answer}
          role="option"
          id={`${id}-${i}`}
          aria-selected={i === at}
          onPointerDown={(p) => (p.preventDefault(), pick(a))}
        >
          <b className="cut" dir="auto" translate="no">
            /{a.short}
          </b>
          <bdi className="grow cut meta" translate="no">
            {filled(a.text, values)}
          </bdi>
          <bdi className="meta cut scope">{scope(a)}</bdi>
        </li>
      ))}
      {articles.map((a, i) => (
        <li
          key={a.article}
          role="option"
          id={`${id}-${list.length + i}`}
          aria-selected={list.length + i === at}
          onMouseDown={(e) => e.preventDefault()}
          onClick={() => read(a)}
        >
          <Icon name={a.state === 'internal' ? 'lock' : 'file'} />
          <bdi className="grow cut">{a.title}</bdi>
          <bdi className="meta cut scope">{t(a.state === 'internal' ? 'internalArticleOption' : 'articleOption')}</bdi>
        </li>
      ))}
      {at < 0 && sends && (
        <li role="option" aria-selected={false} aria-disabled className="meta as-typed">
          {t('noneMatchMeans')}
        </li>
      )}
    </ul>
  );
}

/** A slash in the text field and the word after it. */
type Typed = { from: number; word: string };

/** A draft that is only a slash and a few words, such as "/return boots", is a search too. */
const SLASH_PHRASE = /^\/\p{L}[\p{L}\p{M}\p{N} '’-]{0,49}$/u;

/** One list of canned responses for each session, shared by all its conversations. */
const lists = new WeakMap<Live, CannedList>();

function listOf(live: Live): CannedList {
  let list = lists.get(live);
  if (!list) lists.set(live, (list = new CannedList(live.connection, live.subscriptions)));
  return list;
}

/** Maximum number of responses shown; a longer word finds the others. */
const SHOWN = 50;

const ARTICLES_SHOWN = 5;
/** The number of characters from which articles are searched. */
const ARTICLES_FROM = 2;

/** The canned responses that match a slash and a word, followed by the articles. */
function useCanned(row: Row, box: RefObject<HTMLTextAreaElement | null>, draft: Draft, early: RefObject<boolean>) {
  const live = useLive();
  const id = useId();
  const scope = useScope();
  const source = listOf(live);
  const [typed, setTyped] = useState<Typed | null>(null);
  /** The entry that the agent has chosen with the arrow keys. */
  const [chosen, setChosen] = useState<number>();
  /** The responses that match; null until that is known. */
  const [matches, setMatches] = useState<readonly Canned[] | null>(null);
  const list = matches ?? [];
  const sends = enterSends(usePrefs(), row) && !touch();
  /** The entry that Enter takes; -1 if there is none. */
  const at = chosen ?? (typed && asksForFirst(typed, list[0], sends) ? 0 : -1);
  /** Position of the slash at which Escape was pressed; it stays ordinary text. */
  const [gone, setGone] = useState(-1);
  /** The word at which Enter was pressed before its articles had arrived. */
  const [awaited, setAwaited] = useState<string>();
  // A response may be inserted after a request, when the draft has changed.
  const actions = useRef(draft.actions);
  actions.current = draft.actions;
  const brand = useLiveState((s) => s.properties?.inboxes?.find((i) => i.id === row.inbox)?.public_name);
  const ownName = useOwnName();
  const agent = useLiveState((s) => s.properties?.aliases?.[live.session.agent.id]) ?? ownName;
  const customer = fullName(row.name);
  const values = {
    'customer.name': customer,
    'customer.first_name': givenName(row.name),
    'customer.email': masksContacts() ? undefined : row.email,
    customer,
    name: customer,
    'agent.name': agent,
    'agent.first_name': firstName(agent),
    agent,
    'queue.name': row.queue.name,
    queue: row.queue.name,
    'inbox.name': brand,
  };

  const word = (): Typed | null => {
    const field = box.current;
    if (!field || field.selectionStart !== field.selectionEnd) return null;
    const { value, selectionStart: caret } = field;
    if (caret === value.length && SLASH_PHRASE.test(value)) return { from: 0, word: value.slice(1) };
    return slashWord(value, caret) ?? null;
  };
  const look = () => {
    const next = word();
    if (next?.from === typed?.from && next?.word === typed?.word) return;
    setTyped(next);
    setChosen(undefined);
    if (next?.word !== awaited) setAwaited(undefined);
    if (next?.from !== typed?.from) setMatches(null);
    if (!next) setGone(-1);
  };
  const onText = useEffectEvent(look);
  useEffect(() => onText(), [draft.text]);
  useEffect(() => {
    if (!typed) return;
    let shown = true;
    const show = (found: readonly Canned[]) => shown && setMatches(found.slice(0, SHOWN));
    const update = () => {
      const known = source.known(typed.word);
      if (known) show(known);
      else source.find(typed.word).then(show, () => {});
    };
    const unwatch = source.watch(update);
    update();
    return () => ((shown = false), unwatch());
  }, [source, typed]);

  const put = (a: Canned, from: number, to: number) => {
    const field = box.current;
    if (!field) return;
    const text = filled(a.text, values);
    // If the agent has typed on after the word, the cursor stays where it is.
    field.setRangeText(text, from, to, field.selectionStart > to ? 'preserve' : 'end');
    // After a request, the draft must have the text before the next Enter, which would send the short name.
    flushSync(() => {
      draft.change(field.value, a.answer);
      draft.setActions(withActions(actions.current, a.actions ?? []));
    });
    const left = unfilled(text);
    if (left) field.setSelectionRange(from + left.from, from + left.to);
    setTyped(null);
  };
  const pick = (a: Canned, of = typed) => of && put(a, of.from, of.from + 1 + of.word.length);
  /** Handles a key that was pressed before the server has answered. */
  const hurry = (of: Typed) => {
    source.find(of.word).then(
      (found) => {
        const field = box.current;
        if (!field?.value.startsWith(`/${of.word}`, of.from)) return;
        if (found[0] && asksForFirst(of, found[0], sends)) pick(found[0], of);
        else setAwaited(of.word);
      },
      () => setGone(of.from),
    ); // the next Enter sends the text as typed
  };
  const handleEarlyEnter = useEffectEvent(() => {
    const of = early.current && word();
    if (of) hurry(of);
  });
  useEffect(() => handleEarlyEnter(), []);

  const active = typed !== null && typed.from !== gone;
  const exact = active && list.some(({ short }) => fold(short) === fold(typed.word));
  const searches = active && matches !== null && !exact && typed.word.length >= ARTICLES_FROM;
  const { articles, pending } = useArticleSearch(searches ? typed.word : null, ARTICLES_SHOWN);
  const [reading, setReading] = useState<{
    article: Article;
    replaceQuery: (text: string) => boolean;
    close: () => void;
  }>();
  /** Opens an article. The slash and its word stay in the draft unless the article is used. */
  const read = (article: Article) => {
    const replaceQuery = (text: string) => {
      const field = box.current;
      if (!typed || !field?.value.startsWith(`/${typed.word}`, typed.from)) return false;
      field.setRangeText(text, typed.from, typed.from + 1 + typed.word.length, 'end');
      draft.change(field.value);
      return true;
    };
    setReading({ article, replaceQuery, close: () => setReading(undefined) });
  };
  const arrived = searches && !pending && typed.word === awaited;
  const readFirst = useEffectEvent(() => {
    setAwaited(undefined);
    if (articles[0] && at === 0) read(articles[0]);
  });
  useEffect(() => {
    if (arrived) readFirst();
  }, [arrived]);
  const options = list.length + articles.length;
  const open = active && options > 0;
  const unmatched = active && matches !== null && !pending && options === 0;
  const keys = (e: KeyboardEvent): boolean => {
    const modEnter = e.key === 'Enter' && (e.ctrlKey || e.metaKey);
    const chooses = modEnter || ((e.key === 'Enter' || e.key === 'Tab') && !e.shiftKey);
    // When somebody types fast, the text field is ahead of the rendered state.
    const now = chooses ? word() : null;
    const known = now && source.known(now.word);
    const left =
      e.key === 'Tab' && !e.shiftKey && box.current ? unfilled(box.current.value, box.current.selectionEnd) : undefined;
    const shown = now !== null && now.word === typed?.word;
    const article = shown && articles[at - list.length];
    const response =
      now && known?.[shown && chosen !== undefined ? chosen : asksForFirst(now, known[0], sends) ? 0 : -1];
    // The agent has seen that nothing matches, or a list that her sentence has opened by chance.
    const isText = unmatched || (open && typed.from > 0);
    if (article) read(article);
    else if (now && now.from !== gone && !known) {
      // Enter inserts a line break here and does not choose a response.
      if (e.key === 'Enter' && !sends && !modEnter) return false;
      hurry(now);
    } else if (now && now.from !== gone && response) pick(response, now);
    // A mistyped short name must not reach the customer.
    else if (now && now.from !== gone && e.key === 'Enter' && (sends || (modEnter && !isText))) {
      look();
      setAwaited(now.word);
    } else if (open && (e.key === 'ArrowDown' || e.key === 'ArrowUp'))
      setChosen(e.key === 'ArrowDown' ? (at + 1) % options : (at > 0 ? at : options) - 1);
    else if (active && e.key === 'Escape') setGone(typed.from);
    else if (left) box.current!.setSelectionRange(left.from, left.to);
    else return false;
    e.preventDefault();
    e.stopPropagation();
    return true;
  };
  /** Inserts a response from the sheet at the cursor. */
  const insert = (a: Canned) => {
    const field = box.current;
    const of = word();
    field?.focus();
    if (of) pick(a, of);
    else if (field) put(a, field.selectionStart, field.selectionEnd);
  };
  const close = () => setTyped(null);
  return {
    id,
    list,
    articles,
    reading,
    read,
    at,
    open,
    unmatched,
    sends,
    look,
    keys,
    pick,
    insert,
    values,
    scope,
    source,
    close,
  };
}
