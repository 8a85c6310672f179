import { Refusal } from '@parley/client';
import { useEffect, useState } from 'react';
import { count, t } from '../i18n';
import { useLive, useLiveState, useNow } from '../session/context';
import { refusal } from '../session/errorText';
import { SetBy } from '../supervise/lazyState';
import { Icon } from '../ui/Icon';
import { AutomaticPresence } from './Presence';
import { Upgrade } from './Upgrade';

/**
 * Messages that concern the whole pane: the connection, a presence set by the server, and a newer version of the
 * console. writing is set if the pane has a text field.
 */
export function Strips({ writing = false }: { writing?: boolean }) {
  return (
    <div className="strips">
      <Connection writing={writing} />
      <AutomaticPresence work={writing} />
      <SetBy />
      <Upgrade />
    </div>
  );
}

/** Reports a lost connection after 2 s. Most outages are shorter and would only cause flicker. */
function Connection({ writing }: { writing: boolean }) {
  const live = useLive();
  const net = useLiveState((s) => s.net);
  const back = useLiveState((s) => s.back);
  const now = useNow(1_000);
  const [late, setLate] = useState(false);
  const away = net.kind === 'waiting' || net.kind === 'connecting' ? net : null;
  const lost = away?.since ?? 0;
  useEffect(() => {
    setLate(false);
    if (lost === 0) return;
    const timer = setTimeout(() => setLate(true), 2_000);
    return () => clearTimeout(timer);
  }, [lost]);

  if (net.kind === 'stopped') {
    return (
      <div className="bar bad" role="alert">
        <Icon name="oct" />
        {net.error.message ? refusal(net.error).said : t('serverClosed')}
        <button type="button" className="btn sm" onClick={() => live.connection.start()}>
          {t('tryAgain')}
        </button>
      </div>
    );
  }
  if (away && late) {
    // retryAt is in the device's time, whereas now is in the server's.
    const left =
      net.kind === 'waiting' ? Math.max(0, Math.ceil((net.retryAt - (now - live.connection.offset)) / 1000)) : 0;
    return (
      <div className="bar warn" role="status">
        <Icon name="cutoff" />
        <span>
          {away.why && `${refusal(new Refusal(away.why)).said.replace(/\.$/, '')}. `}
          {t('reconnecting')}
          {left > 0 ? (
            <span aria-hidden="true" className="num">
              , {left} s
            </span>
          ) : (
            ''
          )}
          .{writing && ` ${t('canGoOn')}`}
        </span>
        <button
          type="button"
          className="ib sm"
          aria-label={t('now')}
          title={t('tryNow')}
          onClick={() => live.connection.retry()}
        >
          <Icon name="refresh" className="sm" />
        </button>
      </div>
    );
  }
  if (back) {
    return (
      <div className="bar ok" role="status">
        <Icon name="check" />
        {back.lines === 0 ? t('backNothing') : count('backCaughtUp', back.lines)}
      </div>
    );
  }
  return <Slow />;
}

/** How long the message stays after the last slow response, so that it does not flicker with each message. */
const STAY_MS = 5_000;

/** Reports that the server has not accepted a message within 3 s although the connection is open. */
function Slow() {
  const oldest = useLiveState((s) =>
    s.net.kind === 'online' && navigator.onLine
      ? [...s.outbox, ...s.notes].find((i) => i.state !== 'failed')?.key
      : undefined,
  );
  const [late, setLate] = useState(false);
  const [shown, show] = useState(false);
  useEffect(() => {
    setLate(false);
    if (oldest === undefined) return;
    const timer = setTimeout(() => setLate(true), 3_000);
    return () => clearTimeout(timer);
  }, [oldest]);
  useEffect(() => {
    const timer = setTimeout(() => show(late), late ? 0 : STAY_MS);
    return () => clearTimeout(timer);
  }, [late]);
  if (!shown) return null;
  return (
    <div className="bar bad" role="status">
      <Icon name="oct" />
      {t('serverSlow')}
    </div>
  );
}
