import { type ReactNode, useEffect, useState } from 'react';
import type { components } from '../../client/gen/api';
import { withSeconds } from '../format/clock';
import { number } from '../i18n';
import { useLive, useNow } from '../session/context';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';
import { Icon } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { fullDateTooltip } from '../ui/When';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { RowBoundary } from '../ui/RowBoundary';
import { count, t } from './locales';
import './integrations.css';

type Attempt = components['schemas']['Attempt'];

/** For so long the result of a test stands above the list, which has it too. */
const TEST_SHOWN_MS = 20_000;

/** The latest requests to an integration. `testable` adds the button that sends a test, and `actions` stand beside it. */
export function Attempts({ id, testable = false, actions }: { id: string; testable?: boolean; actions?: ReactNode }) {
  const { connection } = useLive();
  const { value, error, refresh } = useSubscription('attempts', { id });
  const [failedOnly, setFailedOnly] = useState(false);
  const [test, setTest] = useState<Attempt | 'sending' | { refused: string } | null>(null);
  useEffect(() => {
    if (!test || test === 'sending') return;
    const timer = setTimeout(() => setTest(null), TEST_SHOWN_MS);
    return () => clearTimeout(timer);
  }, [test]);
  const status = useScrollIntoView<HTMLParagraphElement>(test);
  const now = useNow(5_000);
  const awaitsNext = (a: Attempt) =>
    (a.next_at ?? 0) > now && !value?.attempts.some((other) => other.id === a.id && other.at > a.at);
  const send = () => {
    if (test === 'sending') return;
    setTest('sending');
    connection.call('test_webhook', { id }).then(
      (result) => (setTest(result), refresh()),
      (refusal: unknown) => setTest({ refused: errorText(refusal) }),
    );
  };
  const shown = value?.attempts.filter((a) => !failedOnly || !a.ok);
  return (
    <section className="integration-part" aria-labelledby="attempts-title">
      <div className="row">
        <h2 id="attempts-title">{t('recentAttempts')}</h2>
        {!!value?.waiting && <span className="chip">{count('deliveriesWaiting', value.waiting)}</span>}
        <span className="grow" />
        <label className="tick">
          <input type="checkbox" checked={failedOnly} onChange={(e) => setFailedOnly(e.target.checked)} />
          {t('failedOnly')}
        </label>
        {testable && (
          <button type="button" className="btn sm" aria-disabled={test === 'sending'} onClick={send}>
            {t('sendTestRequest')}
          </button>
        )}
        {actions}
      </div>
      <p ref={status} role="status" className="integration-test">
        {test === 'sending'
          ? t('testSending')
          : test && ('refused' in test ? <span className="t-bad">{test.refused}</span> : <Result attempt={test} />)}
      </p>
      {error && (
        <p className="fault" role="alert">
          {errorText(error)}
        </p>
      )}
      {!shown ? (
        !error && <Skeleton rows={3} height={32} />
      ) : shown.length === 0 ? (
        <p className="hint">{t(failedOnly ? 'noFailedAttempts' : 'noAttempts')}</p>
      ) : (
        <ol className="attempts">
          {shown.map((a, i) => (
            <RowBoundary as="li" key={`${a.id} ${a.at} ${i}`}>
              <AttemptRow attempt={a} nextAt={awaitsNext(a) ? a.next_at : undefined} />
            </RowBoundary>
          ))}
        </ol>
      )}
      <p className="hint">{t('attemptsHint')}</p>
    </section>
  );
}

function AttemptRow({ attempt: a, nextAt }: { attempt: Attempt; nextAt: number | undefined }) {
  return (
    <li>
      <time className="num meta" dateTime={new Date(a.at).toISOString()} onPointerEnter={fullDateTooltip(a.at)}>
        {withSeconds(a.at)}
      </time>
      <code dir="ltr" title={a.id}>
        {a.type}
      </code>
      <span>
        <Result attempt={a} />
        {nextAt && (
          <span className="meta">
            {' · '}
            {t('nextAttempt')} {withSeconds(nextAt)}
          </span>
        )}
        {a.of && (
          <span className="meta attempt-of">
            <bdi>{a.of}</bdi>
          </span>
        )}
        {a.answer && (
          <samp dir="ltr" className="meta">
            {a.answer}
          </samp>
        )}
      </span>
    </li>
  );
}

/** What has become of one request. */
export function Result({ attempt: a }: { attempt: Attempt }) {
  const values = { status: a.status ?? 0, ms: number(a.took_ms) };
  return (
    <span className={a.ok ? 'attempt-result' : 'attempt-result t-bad'}>
      <Icon name={a.ok ? 'check' : 'warn'} className="sm" />{' '}
      {a.status ? (
        t(a.ok ? 'attemptAccepted' : 'attemptRefused', values)
      ) : (
        <>
          {t('attemptUnanswered')} <bdi>{a.error}</bdi>
        </>
      )}
    </span>
  );
}
