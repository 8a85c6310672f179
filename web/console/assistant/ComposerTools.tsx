import { type RefObject, useEffect, useState } from 'react';
import { blank } from '../../kit/blank';
import type { Draft } from '../conversation/composer/useDraft';
import { tag } from '../i18n';
import { useCommand } from '../keyboard/KeyListener';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { touch } from '../ui/mediaQuery';
import { t } from './locales';
import { ModelStatus } from './ModelStatus';
import { useModel } from './useModel';

interface Props {
  conv: string;
  draft: Draft;
  box: RefObject<HTMLTextAreaElement | null>;
}

/** Lets the assistant write or translate the reply. The result replaces the text of the field, and the agent sends it. */
export function ComposerTools({ conv, draft, box }: Props) {
  const { drafts } = useLive();
  const model = useModel();
  const { cancel } = model;
  const { text } = draft;
  /** What the agent had typed before the assistant drafted a reply. */
  const [hint, setHint] = useState<string>();
  const [language, setLanguage] = useState('');
  const original = text === '' ? '' : drafts.get(conv, 'original');
  // Typing and sending cancel a request, so that its result replaces nothing that the model has not seen.
  useEffect(() => {
    cancel();
    if (text !== '') return;
    setHint(undefined);
    drafts.set(conv, 'original', '');
  }, [text, cancel, drafts, conv]);

  const focus = () => void (touch() || box.current?.focus());
  const replace = (next: string, translatedFrom = '') => {
    drafts.set(conv, 'original', translatedFrom);
    draft.change(next);
  };
  const write = () => {
    focus();
    model.ask('draft_reply', { conv, text: original || text }, (ok) => (setHint(original || text), replace(ok.text)));
  };
  const translate = () => {
    focus();
    model.ask('translate', { conv, text }, (ok) => (setLanguage(ok.language), replace(ok.text, text)));
  };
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
