import { useState } from 'react';
import { t } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { restoreFocus } from '../ui/focus';

/** The button that loads more of the conversations that were done today. `n` are not loaded. */
export function MoreDone({ n }: { n: number }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const load = async () => {
    if (busy) return;
    setBusy(true);
    await live.doneToday.more().catch((error) => live.toast(errorText(error), { bad: true }));
    setBusy(false);
    restoreFocus();
  };
  return (
    <p className="rest">
      <button type="button" className="btn sm" aria-busy={busy} onClick={() => void load()}>
        {t('showEarlier', { n })}
      </button>
    </p>
  );
}
