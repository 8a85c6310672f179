import type { WireError } from '@parley/client';
import { check, cutoff, refresh } from '../kit/icons';
import { Icon } from './icon';
import { useClock } from './hooks';
import { Notice } from './notice';
import { OUTAGE_MS } from './outages';
import type { Session } from './session';
import { count, t, errorText } from './i18n';

/** What stands below the head on every screen: problems with the connection, and the notice of the inbox. */
export function Strip({ session }: { session: Session }) {
  return (
    <>
      <State session={session} />
      <Notice session={session} />
    </>
  );
}

/** The text of `busy` asks the customer to try again, which the connection does by itself. */
function why(error?: WireError): string {
  if (!error) return t('offline');
  return errorText(error.code === 'busy' ? 'too_many_connections' : error.code, error.message);
}

/**
 * The state of the connection, shown if there is a problem. Screen readers announce the problem once, but not the
 * countdown.
 */
function State({ session }: { session: Session }) {
  const { state } = session;
  const { caughtUp } = session.outages;
  const away = state.kind === 'waiting' || state.kind === 'connecting';
  const now = useClock(250, away);
  if (away && (state.why || now - state.since >= OUTAGE_MS)) {
    const seconds = state.kind === 'waiting' ? Math.max(1, Math.ceil((state.retryAt - now) / 1000)) : 0;
    return (
      <div class="strip">
        <Icon of={cutoff} />
        <span>
          <span role="status">{why(state.why)}</span> {seconds > 0 ? count('tryingIn', seconds) : t('tryingNow')}
        </span>
        {state.kind === 'waiting' && (
          <button type="button" onClick={() => session.connection.retry()}>
            {t('now')}
          </button>
        )}
      </div>
    );
  }
  if (caughtUp !== null) {
    return (
      <div class="strip ok" role="status">
        <Icon of={check} />
        {caughtUp > 0 ? count('backWith', caughtUp) : t('back')}
      </div>
    );
  }
  if (session.newer) {
    return (
      <div class="strip info">
        <Icon of={refresh} />
        <span role="status">{t('newer')}</span>
        <button type="button" onClick={() => session.reload()}>
          {t('load')}
        </button>
      </div>
    );
  }
  return null;
}
