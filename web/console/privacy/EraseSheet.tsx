import type { Refusal, Row } from '@parley/client';
import { type ReactNode, Suspense, useState } from 'react';
import { nameOf } from '../conversation/rows';
import { useFilter } from '../lists/FilterButton';
import { RemainingSources } from '../merging/lazyMerging';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { Sheet } from '../ui/Sheet';
import { count, t } from './locales';
import './privacy.css';

interface Ask {
  title: string;
  of: 'customer' | 'conversation';
  /** The sheet closes when it has succeeded, and shows why it has not. */
  erase: () => Promise<unknown>;
  close: () => void;
  warning?: ReactNode;
  /** Whose data it is. */
  children?: ReactNode;
}

/**
 * Says what an erasure removes and what it does not. The box gets the focus, so that a second press of Enter erases
 * nothing.
 */
export function EraseAsk({ title, of, erase, close, warning, children }: Ask) {
  const [understood, setUnderstood] = useState(false);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const run = () => {
    setBusy(true);
    erase().then(close, (error: unknown) => {
      setProblem(
        t('eraseFailed', {
          why:
            of === 'customer' && (error as Refusal).code === 'forbidden' ? t('eraseOtherQueues') : refusal(error).said,
        }),
      );
      setBusy(false);
    });
  };
  return (
    <Sheet label={title} close={close}>
      <div className="privacy">
        <div>
          <h2>{title}</h2>
          {children && (
            <p className="meta" style={{ overflowWrap: 'anywhere' }}>
              <bdi>{children}</bdi>
            </p>
          )}
        </div>
        <div>
          <h3>{t('eraseGoes')}</h3>
          <p>{t(of === 'customer' ? 'eraseCustomerGoes' : 'eraseConvGoes')}</p>
        </div>
        <div>
          <h3>{t('eraseStays')}</h3>
          <p>
            {t(of === 'customer' ? 'eraseBanStays' : 'eraseCardStays')} {t('eraseFiguresStay')}{' '}
            {t('eraseQuotationsStay')}
          </p>
        </div>
        {warning}
        <label className="row">
          <input type="checkbox" checked={understood} onChange={(e) => setUnderstood(e.target.checked)} />
          {t('eraseUnderstood')}
        </label>
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <p className="acts">
          <button type="button" className="btn bad" disabled={!understood || busy} onClick={run}>
            {t('eraseForGood')}
          </button>
          <button type="button" className="btn" onClick={close}>
            {t('eraseCancel')}
          </button>
        </p>
      </div>
    </Sheet>
  );
}

/** Erases the open conversation and returns to its list. */
export function EraseSheet({ row, close }: { row: Row; close: () => void }) {
  const live = useLive();
  const { list } = useFilter();
  const { conv, number } = row;
  const erase = async () => {
    await live.command('erase', { conv });
    if (live.store.state.current === conv) live.go(list);
    live.toast(t('convErased', { number }), { action: { name: t('showReceipt'), run: () => live.go('/erasures') } });
  };
  return (
    <EraseAsk
      title={t('eraseConvAsk', { number })}
      of="conversation"
      erase={erase}
      close={close}
      warning={
        row.merged && (
          <Suspense>
            <RemainingSources rows={[row]} />
          </Suspense>
        )
      }
    >
      {nameOf(row)}
    </EraseAsk>
  );
}

/**
 * Asks before the selected conversations of a list are erased. The list shows the progress and the results; told is its
 * text for the erased ones.
 */
export function EraseSome({
  rows,
  run,
  close,
}: {
  rows: readonly Pick<Row, 'conv'>[];
  run: (told: (n: number) => string) => void;
  close: () => void;
}) {
  return (
    <EraseAsk
      title={count('eraseSomeAsk', rows.length)}
      warning={
        <Suspense>
          <RemainingSources rows={rows} />
        </Suspense>
      }
      of="conversation"
      erase={async () => run((k) => count('someErased', k))}
      close={close}
    />
  );
}
