import type { Refusal } from '@parley/client';
import { useState } from 'preact/hooks';
import { errorText, t } from './i18n';
import type { Session } from './session';

/** The button that takes a conversation from its bot. The server decides, so the bot cannot intercept it. */
export function AskPerson({ session, conv, pressed }: { session: Session; conv: string; pressed: () => void }) {
  const [busy, setBusy] = useState(false);
  const [fault, setFault] = useState('');
  function ask(): void {
    if (busy) return;
    setBusy(true);
    setFault('');
    pressed();
    session.connection
      .call('request_agent', { conv })
      .catch((error: Refusal) => setFault(errorText(error.code)))
      .finally(() => setBusy(false));
  }
  return (
    <div class="person">
      {fault && (
        <p class="err" role="alert">
          {fault}
        </p>
      )}
      <button type="button" class="btn" aria-disabled={busy} onClick={ask}>
        {t('askPerson')}
      </button>
    </div>
  );
}
