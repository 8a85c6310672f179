import { Link } from 'react-router';
import { moment } from '../format/clock';
import { useNow } from '../session/context';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import './signin.css';

/** Says above every page that the agent's second factor ends, because the operator has replaced the key for secrets. */
export function EnrolBar({ until }: { until: number }) {
  const now = useNow();
  return (
    <div className="bar warn enrolbar" role="status">
      <Icon name="warn" />
      <span>{until > now ? t('factorEnds', { time: moment(until) }) : t('factorEnded')}</span>
      <Link className="btn sm" to="/me#security">
        {t('setUpFactor')}
      </Link>
    </div>
  );
}
