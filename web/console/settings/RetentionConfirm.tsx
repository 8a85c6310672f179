import { useEffect, useState } from 'react';
import { number, tag } from '../i18n';
import { useLive } from '../session/context';
import { rich } from '../ui/rich';
import { Sheet } from '../ui/Sheet';
import { t } from './locales';
import type { Shortened } from './model/retention';

const DAY_MS = 86_400_000;

/**
 * Asks before retention periods are saved that erase conversations sooner. Cancel has the focus, so that Enter erases
 * nothing.
 */
export function RetentionConfirm({ periods, answer }: { periods: Shortened[]; answer: (save: boolean) => void }) {
  return (
    <Sheet label={t('retentionAsk')} close={() => answer(false)}>
      <h2>{t('retentionAsk')}</h2>
      {periods.map((p) => (
        <Period key={p.inbox} {...p} />
      ))}
      <p className="meta" style={{ margin: '12px 0 16px' }}>
        {t('retentionBegins')}
      </p>
      <div className="row" style={{ flexWrap: 'wrap' }}>
        <button type="button" className="btn bad" onClick={() => answer(true)}>
          {t('retentionSave')}
        </button>
        <button type="button" className="btn" data-first onClick={() => answer(false)}>
          {t('retentionCancel')}
        </button>
      </div>
    </Sheet>
  );
}

/** The number is an estimate: lists filter by the start of a conversation, whereas the period counts from its end. */
function Period({ inbox, name, days }: Shortened) {
  const live = useLive();
  const [total, setTotal] = useState<number>();
  useEffect(() => {
    const until = Math.max(1, Math.round(live.now() - days * DAY_MS));
    live.connection.request('list', { inbox, status: 'closed', until, limit: 1 }).then(
      (ok) => ok.partial || setTotal(ok.total),
      () => {},
    );
  }, [live, inbox, days]);
  const period = (
    <b>{new Intl.NumberFormat(tag(), { style: 'unit', unit: 'day', unitDisplay: 'long' }).format(days)}</b>
  );
  return (
    <p style={{ marginTop: 12, overflowWrap: 'anywhere' }}>
      {rich(t('retentionErases'), { inbox: <b dir="auto">{name}</b>, days: period })}
      <br />
      <b role="status">{total === undefined ? '\u00a0' : t('retentionCount', { n: number(total) })}</b>
    </p>
  );
}
