import { useState } from 'react';
import { Refusal } from '@parley/client';
import type { components } from '../../client/gen/api';
import { full } from '../format/clock';
import { wallTime } from '../format/snooze';
import { number } from '../i18n';
import { TextField } from '../integrations/IntegrationForm';
import { t as listsText } from '../lists/locales';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';
import { Sheet } from '../ui/Sheet';
import { t } from './locales';

type Run = components['schemas']['WebhookResend'];

const HOUR_MS = 3_600_000;

const STATES = {
  running: 'resendRunning',
  done: 'resendDone',
  cancelled: 'resendCancelled',
  expired: 'resendExpired',
  failed: 'resendFailed',
} as const;

/** Sends the events of a webhook again, and shows how far that is. */
export function Resend({ id, disabled }: { id: string; disabled: boolean }) {
  const live = useLive();
  const [asking, setAsking] = useState(false);
  const { value, refresh } = useSubscription('webhooks', {});
  const run = value?.webhooks.find((w) => w.id === id)?.resend;
  const cancel = () =>
    live.connection
      .call('cancel_webhook_resend', { id })
      .then(refresh, (refusal: unknown) => live.toast(errorText(refusal), { bad: true }));
  return (
    <section className="integration-part" aria-label={t('resendTitle')}>
      <div className="row">
        <h2 className="grow">{t('resendTitle')}</h2>
        <button type="button" className="btn sm" disabled={disabled} onClick={() => setAsking(true)}>
          {t('resendSince')}
        </button>
        {run?.status === 'running' && (
          <button type="button" className="btn sm" onClick={() => void cancel()}>
            {t('resendStop')}
          </button>
        )}
      </div>
      {run && <Progress run={run} />}
      {asking && <ResendSheet id={id} started={refresh} close={() => setAsking(false)} />}
    </section>
  );
}

function Progress({ run: { status, since, until, reached, sent, given_up: givenUp, error } }: { run: Run }) {
  return (
    <>
      {status === 'running' && <progress aria-label={t('resendTitle')} max={until - since} value={reached - since} />}
      <p>
        <span role="status" className={status === 'expired' || status === 'failed' ? 't-bad' : ''}>
          {t(STATES[status], { time: full(since) })}
        </span>{' '}
        {t('resendCount', { n: number(sent) })}
      </p>
      {givenUp > 0 && <p className="t-bad">{t('resendGivenUp', { n: number(givenUp) })}</p>}
      {error && status !== 'cancelled' && <p className="t-bad">{t('resendError', { reason: error })}</p>}
    </>
  );
}

function ResendSheet({ id, started, close }: { id: string; started: () => void; close: () => void }) {
  const { connection } = useLive();
  const local = (at: number) => wallTime(at, Intl.DateTimeFormat().resolvedOptions().timeZone);
  const [since, setSince] = useState(() => local(connection.now() - HOUR_MS));
  const [error, setError] = useState('');
  const refused = (refusal: unknown) => {
    const details = refusal instanceof Refusal ? refusal.details : undefined;
    if (details?.['field'] !== 'since') return setError(errorText(refusal));
    if (typeof details['oldest'] !== 'number') return setError(t('resendNotPast'));
    const oldest = Math.ceil(details['oldest'] / 60_000) * 60_000;
    setSince(local(oldest));
    setError(t('resendTooOld', { time: full(oldest) }));
  };
  const start = () =>
    connection.call('resend_webhook', { id, since: Date.parse(since) || 0 }).then(() => (started(), close()), refused);
  return (
    <Sheet label={t('resendTitle')} close={close}>
      <h2 style={{ marginBottom: 12 }}>{t('resendTitle')}</h2>
      <TextField
        type="datetime-local"
        data-first
        label={t('resendFrom')}
        hint={t('resendHint')}
        value={since}
        change={(value) => (setSince(value), setError(''))}
        onKeyDown={(e) => e.key === 'Enter' && void start()}
      />
      {error && (
        <p className="fault" role="alert">
          {error}
        </p>
      )}
      <div className="row" style={{ gap: 8, marginTop: 16 }}>
        <button type="button" className="btn pri" onClick={() => void start()}>
          {t('resendStart')}
        </button>
        <button type="button" className="btn" onClick={close}>
          {listsText('cancel')}
        </button>
      </div>
    </Sheet>
  );
}
