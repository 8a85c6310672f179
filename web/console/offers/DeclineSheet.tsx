import type { Named } from '@parley/client';
import { type FormEvent, useEffect, useState } from 'react';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';
import { rich } from '../ui/rich';
import { Sheet } from '../ui/Sheet';

/** Asks why a colleague's transfer is declined. It closes when the offer ends. */
export function DeclineSheet({ offer, by, close }: { offer: string; by: Named; close: () => void }) {
  const live = useLive();
  const card = useLiveState((s) => s.offers.find((c) => c.offer === offer && c.state === 'open'));
  const [reason, setReason] = useState('');
  useEffect(() => {
    if (!card) close();
  }, [card, close]);
  if (!card) return null;
  const decline = (e: FormEvent) => {
    e.preventDefault();
    close();
    void live.answer(card, 'decline', reason.trim());
  };
  return (
    <Sheet label={t('declineTransfer')} close={close}>
      <h2>{t('declineTransfer')}</h2>
      <form onSubmit={decline} style={{ display: 'grid', gap: 12, marginTop: 12 }}>
        <label>
          {rich(t('declineReason'), { name: <bdi>{by.name}</bdi> })}
          <input
            className="in"
            data-first
            dir="auto"
            maxLength={200}
            autoComplete="off"
            style={{ width: '100%' }}
            value={reason}
            onChange={(e) => setReason(e.target.value)}
          />
        </label>
        <div className="row" style={{ gap: 8 }}>
          <button type="submit" className="btn pri">
            {t('decline')}
          </button>
          <button type="button" className="btn" onClick={close}>
            {t('cancel')}
          </button>
        </div>
      </form>
    </Sheet>
  );
}
