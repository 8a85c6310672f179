import type { Row } from '@parley/client';
import { useLive } from '../session/context';
import { useSubscription } from '../session/useSubscription';
import { Icon } from '../ui/Icon';
import { continueIn } from './actions';
import { t } from './locales';
import { UndoButton } from './UndoButton';
import './merging.css';

/** Says where a merged conversation continues. */
export function MergedBanner({ row, into }: { row: Row; into: string }) {
  const live = useLive();
  const { value, error } = useSubscription('view', { conv: into });
  const hidden = error?.code === 'not_found';
  const target = hidden ? undefined : value?.row;
  const number = row.merged_into_number ?? 0;
  return (
    <div className="bar info ro merged-banner">
      <Icon name="merge" className="sm" />
      <span role="status">{t(hidden ? 'mergedIntoHidden' : 'mergedIntoMeans', { number })}</span>
      {target && (
        <div className="row">
          <UndoButton source={row} target={target} />
          <button type="button" className="btn sm" onClick={() => continueIn(live, row.conv, target)}>
            {t('openNumber', { number })}
          </button>
        </div>
      )}
    </div>
  );
}
