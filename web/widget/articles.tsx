import type { SuggestOK } from '@parley/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { languageAttributes } from '../kit/document';
import { articleText } from './articleTexts';
import { DocumentView } from './documentView';
import { useEffectEvent } from './hooks';
import { t } from './i18n';
import { suggestionLanguages } from './readerLanguages';
import type { Session } from './session';
import './articles.css';

/** The conversation begins without suggestions if there are none by then. */
const WITHIN_MS = 10_000;

const NONE: SuggestOK = { articles: [] };

interface Props {
  session: Session;
  /** The first message. */
  text: string;
  /** Begins the conversation. arrival keeps the place in the line that the customer had before reading. */
  go: (arrival?: string) => void;
  /** Returns to an empty form. */
  done: () => void;
  /** Returns to the form with the message in it. */
  back: () => void;
}

/** Shows articles that may answer the first message, before an agent is asked (F11). */
export function Articles({ session, text, go, done, back }: Props) {
  const [{ articles: found, arrival }, setFound] = useState<SuggestOK>(NONE);
  const [open, setOpen] = useState('');
  const [solved, setSolved] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const suggest = useEffectEvent(() => {
    let waiting = true;
    const answered = (ok: SuggestOK) => {
      if (!waiting) return;
      waiting = false;
      if (ok.articles.length === 0) go();
      else setFound(ok);
    };
    const timer = setTimeout(() => answered(NONE), WITHIN_MS);
    const language = suggestionLanguages(session);
    session.connection.call('suggest', { text, language }).then(answered, () => answered(NONE));
    return () => {
      waiting = false;
      clearTimeout(timer);
    };
  });
  useEffect(() => suggest(), []);
  useEffect(() => box.current?.focus(), [found, solved]);
  const person = (
    <button class="btn pri" type="button" onClick={() => go(arrival)}>
      {t('toAPerson')}
    </button>
  );
  if (found.length === 0) {
    return (
      <div class="pad">
        <p class="meta" role="status">
          {t('lookingUp')}
        </p>
        {person}
      </div>
    );
  }
  if (solved) {
    return (
      <div class="pad" ref={box} tabIndex={-1}>
        <p role="status">{articleText('gladToHelp')}</p>
        <button class="btn" type="button" onClick={done}>
          {articleText('askElse')}
        </button>
        <button class="btn" type="button" onClick={() => go(arrival)}>
          {t('toAPerson')}
        </button>
      </div>
    );
  }
  const finish = () => {
    void session.connection.call('solved', { article: open || found[0]!.article }).catch(() => {}); // it is only counted
    setSolved(true);
  };
  return (
    <div class="pad arts" ref={box} tabIndex={-1}>
      <p class="meta asked" dir="auto">
        {text}
      </p>
      <h2>{articleText('mayHelp')}</h2>
      {found.map((one) => (
        <details key={one.article} name="article" onToggle={(e) => e.currentTarget.open && setOpen(one.article)}>
          <summary {...languageAttributes(one)}>{one.title}</summary>
          <DocumentView article={one} inbox={session.inbox?.id} read={(card) => session.showHelp({ card })} />
        </details>
      ))}
      {person}
      {open && (
        <button class="btn" type="button" onClick={finish}>
          {articleText('thatHelped')}
        </button>
      )}
      <button class="btn" type="button" onClick={back}>
        {articleText('changeQuestion')}
      </button>
    </div>
  );
}
