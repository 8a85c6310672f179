import { Suspense } from 'react';
import { t as main } from '../../i18n';
import { RemainingSources } from '../../merging/lazyMerging';
import { Confirm } from '../../ui/Confirm';
import type { ListRow } from '../listTypes';
import { count, t } from '../locales';

interface Props {
  rows: readonly ListRow[];
  run: () => void;
  close: () => void;
}

/**
 * Asks before the selected conversations are resolved, and says how many of their customers wait for an answer. ended:
 * how many are left out.
 */
export function ResolveSome({ rows, ended, run, close }: Props & { ended: number }) {
  const n = rows.filter((r) => r.status === 'new' || (r.status === 'open' && r.unanswered_since !== undefined)).length;
  return (
    <Confirm title={count('resolveSomeAsk', rows.length)} action={main('resolve')} run={run} close={close}>
      {n > 0 && <p className="t-bad">{t('someUnanswered', { n })}</p>}
      <p>{t('resolveSomeMeans')}</p>
      {ended > 0 && <p>{t('someEndedAlready', { n: ended })}</p>}
    </Confirm>
  );
}

/** Asks before the selected conversations are deleted, and says how many of them have not ended. */
export function DeleteSome({ rows, run, close }: Props) {
  const n = rows.filter((r) => r.status !== 'resolved' && r.status !== 'closed').length;
  return (
    <Confirm title={count('deleteSomeAsk', rows.length)} action={t('deleteConvs')} run={run} close={close}>
      {n > 0 && <p className="t-bad">{t('someNotEnded', { n })}</p>}
      <p>{t('deleteSomeMeans')}</p>
      <Suspense>
        <RemainingSources rows={rows} />
      </Suspense>
    </Confirm>
  );
}
