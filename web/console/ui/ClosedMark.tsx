import { moment } from '../format/clock';
import { t } from '../i18n';

/** Marks a queue that is closed, and says when it opens. */
export function ClosedMark({ q }: { q: { closed?: boolean; opens_at?: number } }) {
  return q.closed ? (
    <span className="chip" title={q.opens_at ? t('opensAt', { time: moment(q.opens_at) }) : undefined}>
      {t('statusClosed')}
    </span>
  ) : null;
}
