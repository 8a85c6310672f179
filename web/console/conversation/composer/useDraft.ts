import type { Action, Named } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../i18n';
import { useLive } from '../../session/context';
import type { Live } from '../../session/live';
import { appended, type Mode } from './drafts';

const SAVE_MS = 400;
const MODES = ['reply', 'note'] as const;

export interface Draft {
  text: string;
  /** Set after each pause in typing: whether the draft was stored, or is kept only until the page is closed. */
  saved: string;
  /** Server time at which typing began; 0 if nothing is being typed. */
  since: number;
  /** answer is the canned response that the text comes from. */
  change: (text: string, answer?: string) => void;
  answer: () => string | undefined;
  /** The actions that are sent with the text. They are removed if the text is deleted. */
  actions: readonly Action[];
  setActions: (actions: readonly Action[]) => void;
  clear: () => void;
  quiet: () => void;
  /** The draft of the reply, whichever mode is selected; drop deletes it. */
  reply: string;
  drop: () => void;
  /** The agent for whom alone the note is; undefined: it is for the team. */
  only: Named | undefined;
  choose: (only: Named | undefined) => void;
}

/** Whether there is a note to which the choice of its reader belongs. Its files are kept apart from its text. */
const begun = (live: Live, conv: string, note: string) =>
  note.trim() !== '' || live.trays.of(conv).some((e) => e.mode === 'note');

function storedTexts(live: Live, conv: string) {
  const note = live.drafts.get(conv, 'note');
  return {
    reply: live.drafts.get(conv, 'reply'),
    note,
    only: begun(live, conv, note) ? live.drafts.only(conv) : undefined,
    actions: { reply: live.drafts.actions(conv, 'reply'), note: live.drafts.actions(conv, 'note') },
  };
}

function storedAnswers(live: Live, conv: string) {
  return { reply: live.drafts.answer(conv, 'reply'), note: live.drafts.answer(conv, 'note') };
}

/**
 * The draft for one conversation and mode. It is stored after each pause in typing, and when the conversation or the
 * window is left. A window stores only what was edited in it, because its other texts may be older than the stored ones.
 * Changes from another tab are applied unless this window has the focus and a text that was edited in it.
 * own: the customer can be answered, and sees the typing.
 * wanted: the mode as soon as the customer can be answered; text that was typed ahead is added to its draft.
 */
export function useDraft(conv: string, mode: Mode, own: boolean, wanted: Mode): Draft {
  const live = useLive();
  const [texts, setTexts] = useState(() => storedTexts(live, conv));
  const [saved, setSaved] = useState('');
  const since = useRef(0);
  const text = texts[mode];
  const actions = texts.actions[mode];
  const answers = useRef(storedAnswers(live, conv));
  const edited = useRef({ reply: false, note: false });
  const latest = useRef(texts);
  latest.current = texts;
  const selected = useRef(mode);
  useEffect(() => {
    selected.current = mode;
    live.drafts.setMode(conv, mode);
  }, [conv, mode, live]);
  useEffect(() => {
    const sameActions = JSON.stringify(live.drafts.actions(conv, mode)) === JSON.stringify(actions);
    if (live.drafts.get(conv, mode) === text && sameActions) return;
    const timer = setTimeout(() => {
      const stays =
        mode === 'note' ? live.drafts.setNote(conv, text, latest.current.only) : live.drafts.set(conv, mode, text);
      live.drafts.setCanned(conv, mode, actions, answers.current[mode]);
      live.drafts.setMode(conv, mode);
      setSaved(text.trim() === '' ? '' : stays ? t('draftSaved') : t('draftKept'));
    }, SAVE_MS);
    return () => clearTimeout(timer);
  }, [text, actions, conv, mode, live]);
  useEffect(() => {
    const keep = () => {
      const changed = MODES.filter((m) => edited.current[m]);
      const { reply, note, only } = latest.current;
      for (const m of changed) {
        if (m === 'reply') live.drafts.set(conv, m, reply);
        else live.drafts.setNote(conv, note, begun(live, conv, note) ? only : undefined);
        live.drafts.setCanned(conv, m, latest.current.actions[m], answers.current[m]);
      }
      if (changed.length > 0) live.drafts.setMode(conv, selected.current);
    };
    const handOver = () => {
      keep();
      edited.current = { reply: false, note: false };
    };
    const follows = (m: Mode) => !document.hasFocus() || !edited.current[m] || latest.current[m] === '';
    const other = (e: StorageEvent) => {
      if (e.key === live.drafts.name(conv, 'only') && follows('note'))
        setTexts((old) => ({ ...old, only: live.drafts.only(conv) }));
      for (const m of MODES) {
        const ofText = e.key === live.drafts.name(conv, m);
        // Another tab has sent its own text, which had taken the place of this one's in the store.
        if (ofText && e.newValue === null && !follows(m) && latest.current[m] !== '') keep();
        if (!e.key?.startsWith(live.drafts.name(conv, m)) || !follows(m)) continue;
        edited.current[m] = false;
        answers.current[m] = live.drafts.answer(conv, m);
        const stored = { [m]: ofText ? (e.newValue ?? '') : live.drafts.get(conv, m) };
        setTexts((old) => ({ ...old, ...stored, actions: { ...old.actions, [m]: live.drafts.actions(conv, m) } }));
      }
    };
    const load = () => {
      answers.current = storedAnswers(live, conv);
      latest.current = storedTexts(live, conv);
      setTexts(latest.current);
    };
    const unregister = live.drafts.register(conv, { save: keep, load });
    window.addEventListener('pagehide', keep);
    window.addEventListener('blur', handOver);
    window.addEventListener('storage', other);
    return () => {
      window.removeEventListener('pagehide', keep);
      window.removeEventListener('blur', handOver);
      window.removeEventListener('storage', other);
      unregister();
      keep();
      live.lane.quiet();
    };
  }, [conv, live]);
  useEffect(
    () =>
      live.drafts.onAppend(conv, (more, separator) => {
        edited.current[wanted] = true;
        // The field must have the text before the next key, whose change would replace it.
        flushSync(() => setTexts((old) => ({ ...old, [wanted]: appended(old[wanted], more, separator) })));
      }),
    [conv, live, wanted],
  );
  const setActions = (next: readonly Action[]) => {
    edited.current[mode] = true;
    setTexts((old) => ({ ...old, actions: { ...old.actions, [mode]: next } }));
  };
  const put = (next: string) => {
    if (next === '') setActions([]);
    edited.current[mode] = true;
    setTexts((old) => ({ ...old, [mode]: next }));
  };
  return {
    reply: texts.reply,
    drop: () => {
      setTexts((old) => ({ ...old, reply: '', actions: { ...old.actions, reply: [] } }));
      live.drafts.set(conv, 'reply', '');
    },
    only: texts.only,
    choose: (only) => {
      edited.current.note = true;
      setTexts((old) => ({ ...old, only }));
      live.drafts.setNote(conv, texts.note, only);
    },
    text,
    actions,
    setActions,
    saved,
    since: text === '' ? 0 : since.current,
    quiet: () => live.lane.quiet(),
    answer: () => answers.current[mode],
    change: (next, answer) => {
      if (answer || next === '') answers.current[mode] = answer;
      if (text === '' && mode === 'reply') live.drafts.beginReply(conv);
      if (text === '' || since.current === 0) since.current = live.now();
      put(next);
      setSaved('');
      if (own || mode === 'note') live.lane.typed(conv, next, false, mode === 'note');
    },
    clear: () => {
      since.current = 0;
      answers.current[mode] = undefined;
      put('');
      setSaved('');
      live.drafts.set(conv, mode, '');
      live.lane.quiet();
    },
  };
}
