import type { Row } from '@parley/client';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { threadWithNews } from './threads';

const LOOK = {
  waiting: { icon: 'forward', tone: '', text: 'sideWaiting' },
  answered: { icon: 'mail', tone: 's-open', text: 'sideAnswered' },
  failed: { icon: 'oct', tone: 't-bad', text: 'sideFailed' },
} as const;

/** Shows in a list that a third party has answered, was not reached, or is awaited. */
export function SideMark({ row }: { row: Row }) {
  const thread = threadWithNews(row) ?? row.sides?.findLast(({ state }) => state !== 'answered');
  if (!thread) return null;
  const { icon, tone, text } = LOOK[thread.state];
  return (
    <span title={t(text)}>
      <Icon name={icon} className={`sm ${tone}`} />
      <bdi className="vh">{t(text)}</bdi>{' '}
    </span>
  );
}
