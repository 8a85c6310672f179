import { useEffect, useRef, useState } from 'react';
import { useLive } from '../session/context';
import { Confirm } from '../ui/Confirm';
import { Icon } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { failure } from './failure';
import { t } from './locales';
import { type Button, type Content, PanelContent } from './PanelContent';

/** Somebody who pages through conversations with the keyboard causes no requests for those in between. */
const SETTLE_MS = 150;

/**
 * The presses without an answer, by panel and conversation. A panel that is shown again meanwhile loads after the answer,
 * because the company's system would still offer the button.
 */
const pressing = new Map<string, Promise<unknown>>();

interface State {
  content?: Content | undefined;
  busy?: 'loading' | 'pressing';
  error?: string;
  reason?: string;
}

/** A panel beside a conversation (F88). It needs a key that changes with the conversation and its customer. */
export function Panel({ id, name, conv, number }: { id: string; name: string; conv: string; number: number }) {
  const live = useLive();
  const [{ content, busy, error, reason }, set] = useState<State>({ busy: 'loading' });
  const [round, setRound] = useState(0);
  const [asking, setAsking] = useState<Button | null>(null);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let current = true;
    const load = async () => {
      await pressing.get(id + conv);
      if (!current) return;
      await live.connection.call('panel', { id, conv }).then(
        (answer) => current && set({ content: answer }),
        (refusal: unknown) => current && set(failure(refusal)),
      );
    };
    const timer = setTimeout(() => void load(), SETTLE_MS);
    return () => ((current = false), clearTimeout(timer));
  }, [live, id, conv, round]);
  const reload = () => {
    if (busy) return;
    set({ content, busy: 'loading' });
    setRound(round + 1);
  };
  const press = ({ id: button, value, token = '' }: Button) => {
    set({ content, busy: 'pressing' });
    box.current?.focus({ preventScroll: true }); // the answer replaces the button
    // The agent may have gone on to another conversation, and must still learn what has become of the press.
    const tell = (text: string | undefined, bad: boolean) =>
      box.current || !text || live.toast(`#${number}, ${name}: ${text}`, { bad });
    const answered = live.connection.call('press_panel_button', { id, conv, button, value, token }).then(
      (answer) => {
        const doubt = answer.repeated ? t('panelPressUnknown') : undefined;
        set({ content: answer, ...(doubt && { error: doubt }) });
        tell(doubt ?? answer.message, doubt !== undefined);
      },
      (refusal: unknown) => {
        const failed = failure(refusal);
        const text = `${failed.error} ${t('panelPressUnknown')}`;
        set({ ...failed, error: text });
        tell(text, true);
      },
    );
    pressing.set(
      id + conv,
      answered.finally(() => pressing.delete(id + conv)),
    );
  };
  return (
    <div ref={box} className="company-panel" role="group" aria-label={name} aria-busy={Boolean(busy)} tabIndex={-1}>
      {error && (
        <p className="meta t-bad" role="alert">
          {error}
        </p>
      )}
      {reason && (
        <details className="meta">
          <summary>{t('panelDetails')}</summary>
          {reason}
        </details>
      )}
      <p role="status" dir="auto">
        {busy === 'pressing' ? t('panelWaiting') : content?.message}
      </p>
      {content ? (
        <PanelContent content={content} press={busy ? undefined : (b) => (b.confirm ? setAsking(b) : press(b))} />
      ) : (
        busy && <Skeleton rows={3} height={20} />
      )}
      {(content || error || round > 0) && (
        <button type="button" className="btn sm ghost" aria-disabled={Boolean(busy)} onClick={reload}>
          <Icon name="refresh" className="sm" />
          {t('panelReload')}
        </button>
      )}
      {asking && (
        <Confirm title={name} action={asking.label} run={() => press(asking)} close={() => setAsking(null)}>
          <p dir="auto">{asking.confirm}</p>
        </Confirm>
      )}
    </div>
  );
}
