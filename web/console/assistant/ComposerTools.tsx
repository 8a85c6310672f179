import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { blank } from '../../kit/blank';
import type { Draft } from '../conversation/composer/useDraft';
import { tag } from '../i18n';
import { useCommand } from '../keyboard/KeyListener';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { touch } from '../ui/mediaQuery';
import { t } from './locales';
import { ModelStatus } from './ModelStatus';
import { askModel, type ModelRequest, useModel } from './useModel';

interface Props {
  conv: string;
  draft: Draft;
  box: RefObject<HTMLTextAreaElement | null>;
}

/** A text of the model: a draft from a hint, or a translation of an original. */
interface Result {
  text: string;
  hint?: string;
  original?: string;
  language?: string;
}

/** Requests by conversation, with the text that they replace. They go on while the agent looks at another one. */
const begun = new Map<string, ModelRequest<Result> & { replaces: string }>();

/** Whether one change has replaced most of a text, as typing or pasting over a selection does. */
function replacesMost(before: string, after: string): boolean {
  const most = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < most && before[head] === after[head]) head++;
  while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return head + tail < before.length / 2;
}

/** Lets the assistant write or translate the reply. The result replaces the text of the field, and the agent sends it. */
export function ComposerTools({ conv, draft, box }: Props) {
  const live = useLive();
  const { drafts } = live;
  const model = useModel(true);
  const { cancel } = model;
  const { text } = draft;
  /** What the agent had typed before the assistant drafted a reply. */
  const [hint, setHint] = useState<string>();
  const [language, setLanguage] = useState('');
  const known = useRef(text);
  const [, redraw] = useState({});
  useLayoutEffect(() => {
    // Without the focus, the text comes from another tab, which has stored its original too.
    if (drafts.get(conv, 'original') && document.hasFocus() && replacesMost(known.current, text)) {
      drafts.set(conv, 'original', '');
      redraw({});
    }
    known.current = text;
  }, [text, conv, drafts]);
  const original = text === '' ? '' : drafts.get(conv, 'original');
  // Typing and sending cancel a request, so that its result replaces nothing that the model has not seen.
  useEffect(() => {
    cancel();
    if (text === '') setHint(undefined);
  }, [text, cancel]);

  const focus = () => void (touch() || box.current?.focus());
  const replace = (next: string, translatedFrom = '') => {
    drafts.set(conv, 'original', translatedFrom);
    known.current = next;
    draft.change(next);
  };
  const show = (result: Result) => {
    if (result.hint !== undefined) setHint(result.hint);
    setLanguage(result.language ?? '');
    replace(result.text, result.original);
  };
  useEffect(() => {
    const request = begun.get(conv);
    if (request?.replaces === text) model.follow(request, show);
    else request?.controller.abort();
    // oxlint-disable-next-line react/exhaustive-deps -- only a request from before this component is followed here
  }, [conv]);
  const begin = (ask: (signal: AbortSignal) => Promise<Result>) => {
    focus();
    const controller = new AbortController();
    const request = { controller, answer: ask(controller.signal), replaces: text };
    model.follow(request, show);
    begun.set(conv, request);
    controller.signal.addEventListener('abort', () => begun.delete(conv));
  };
  const write = () =>
    begin(async (signal) => {
      const typed = original || text;
      return { text: (await askModel(live, 'draft_reply', { conv, text: typed }, signal)).text, hint: typed };
    });
  const translate = () =>
    begin(async (signal) => ({ ...(await askModel(live, 'translate', { conv, text }, signal)), original: text }));
  const undo = () => {
    focus();
    if (!original) setHint(undefined);
    replace(original || (hint ?? ''));
  };
  const translates = !model.busy && !blank(text) && !original;
  useCommand('draftReply', model.busy ? null : write);
  useCommand('translateReply', translates ? translate : null);
  return (
    <div className="assist" role="group" aria-label={t('assistant')}>
      <button type="button" className="btn sm" disabled={model.busy} onClick={write}>
        <Icon name="bot" className="sm" />
        {t('cmdDraftReply')}
      </button>
      <button
        type="button"
        className="btn sm"
        disabled={!translates}
        title={t('cmdTranslateReply')}
        onClick={translate}
      >
        <Icon name="globe" className="sm" />
        {t('translate')}
      </button>
      {!model.busy && text !== '' && (original || hint !== undefined) && (
        <>
          <button type="button" className="btn sm" onClick={undo}>
            {t('undo')}
          </button>
          <span className="meta">
            {original && language
              ? t('translatedInto', { language: new Intl.DisplayNames(tag(), { type: 'language' }).of(language) ?? '' })
              : t('checkBeforeSending')}
          </span>
        </>
      )}
      <ModelStatus of={model} />
      {original && (
        <div className="other-language" tabIndex={0} role="note">
          <span className="meta">{t('beforeTranslation')}</span>
          <div dir="auto">{original}</div>
        </div>
      )}
    </div>
  );
}
