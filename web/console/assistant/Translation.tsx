import { createElement, Fragment, type ReactElement, useEffect, useState } from 'react';
import { markup } from '../../kit/markup';
import { locale } from '../i18n';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { askModel } from './useModel';
import './assistant.css';

interface Props {
  conv: string;
  seq: number;
}

/** Translations by the event of their message, so that they leave the memory with it. */
const translated = new WeakMap<object, string>();
/** The messages of a conversation are translated one after the other, because a browser has few connections to a server. */
const queues = new Map<string, Promise<unknown>>();

/** Translates the messages of a conversation from a seq on; undefined ends that. */
function translateFrom(live: Live, conv: string, seq: number | undefined): void {
  live.store.set({ translating: { ...live.store.state.translating, [conv]: seq } });
}

/** The action of a message that begins the translation there. */
export function TranslateButton({ conv, seq }: Props) {
  const live = useLive();
  return (
    <button
      type="button"
      className="ib"
      aria-label={t('translateFromHere')}
      title={t('translateFromHere')}
      onClick={() => translateFrom(live, conv, seq)}
    >
      <Icon name="globe" className="sm" />
    </button>
  );
}

/** A message in the language of the console. It is shown below the original. */
export function Translation({ conv, seq }: Props) {
  const live = useLive();
  const event = live.thread(conv).events.findLast((e) => e.seq === seq);
  const [text, setText] = useState(() => event && translated.get(event));
  const [error, setError] = useState('');
  useEffect(() => {
    if (!event || text !== undefined || error) return;
    let shown = true;
    const queue = (queues.get(conv) ?? Promise.resolve())
      .then(async () => {
        // A request that has begun is finished, so that scrolling does not make the model repeat it.
        if (shown && !translated.has(event))
          translated.set(event, (await askModel(live, 'translate', { conv, seq, language: locale() })).text);
        if (shown) setText(translated.get(event));
      })
      .catch((e: unknown) => shown && setError(refusal(e).said))
      .then((): unknown => queues.get(conv) === queue && queues.delete(conv));
    queues.set(conv, queue);
    return () => void (shown = false);
  }, [live, conv, seq, event, text, error]);
  return (
    <div className="other-language">
      <span className="meta">
        {text === undefined && !error ? t('translating') : t('machineTranslation')}
        <button type="button" onClick={() => translateFrom(live, conv, undefined)}>
          {t('stopTranslating')}
        </button>
        {error && (
          <button type="button" onClick={() => setError('')}>
            {t('tryAgain')}
          </button>
        )}
      </span>
      <div dir="auto" className={error ? 't-bad' : undefined}>
        {error || createElement(Fragment, null, ...markup<ReactElement>(text ?? '', createElement))}
      </div>
    </div>
  );
}
