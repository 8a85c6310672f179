// The cells that the tables of queues and of inboxes share.
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { percent } from '../format/units';
import { Icon } from '../ui/Icon';
import { UNKNOWN } from '../ui/Placeholders';
import { serviceLevel, type Today } from './alerts';
import { type Goal, goalText, isBelowGoal } from './goal';
import { countedToday, listLink } from './links';
import { t } from './locales';
import type { Status, Tone } from './status';
import type { ThresholdFigure } from './thresholds';

/** The queue, the inbox or both whose conversations a row counts. */
export interface RowScope {
  name: string;
  filters: { queue?: string; inbox?: string };
}

export const NO_CHATS: Today = { within: 0, abandoned: 0, all: 0 };

export function StatusName({ status: { tone, icon, word }, name }: { status: Status; name: string }) {
  return (
    <>
      <Icon name={icon} className={tone ? `t-${tone}` : icon === 'check' ? 't-ok' : ''} />
      <bdi className="cut">{name}</bdi>
      {word && <span className={`chip ${tone}`}>{t(word)}</span>}
    </>
  );
}

export const marked = (value: ReactNode, tone: Tone): ReactNode =>
  tone ? <b className={tone === 'bad' ? 'hot' : 'mid'}>{value}</b> : value;

/** A number that opens what it counts. Screen readers get `about` behind it. */
export function Cell({
  column,
  to,
  about,
  below,
  children,
}: {
  column: string;
  to?: string;
  about: string;
  below?: ReactNode;
  children: ReactNode;
}) {
  return (
    <td className="r" data-of={column}>
      <span>
        {to ? (
          <Link to={to}>
            {children}
            <span className="vh"> {about}</span>
          </Link>
        ) : (
          children
        )}
        {below && <span className="meta num below">{below}</span>}
      </span>
    </td>
  );
}

export function BreachedCell({ n, name, filters }: RowScope & { n: number | undefined }) {
  return (
    <Cell column={t('breachedNow')} to={listLink('breached', filters)} about={t('breachedIn', { queue: name })}>
      {marked(n ?? UNKNOWN, n ? 'bad' : '')}
    </Cell>
  );
}

export function TodayHeadings() {
  return (
    <>
      <th className="r">{t('serviceLevelToday')}</th>
      <th className="r" title={t('answeredMeans')}>
        {t('answeredToday')}
      </th>
      <th className="r" title={t('abandonedMeans')}>
        {t('abandonedToday')}
      </th>
    </>
  );
}

export function TodayCells({
  today,
  goal,
  exceeded = [],
  name,
  filters,
}: RowScope & { today: Today | undefined; goal: Goal | undefined; exceeded?: readonly ThresholdFigure[] }) {
  const below = isBelowGoal(today, goal);
  return (
    <>
      <Cell
        column={t('serviceLevelToday')}
        to={today?.all ? countedToday('service_level', filters, true) : undefined}
        about={[t('serviceLevel'), name, ...(below ? [t('belowGoalOf', { goal: goalText(goal!) })] : [])].join(', ')}
        below={goal?.service_level_goal ? t('goalOf', { goal: goalText(goal) }) : undefined}
      >
        {below && <Icon name="warn" className="sm t-warn" />}
        {today?.all
          ? marked(percent(serviceLevel(today)!), exceeded.includes('service_level') ? 'bad' : below ? 'warn' : '')
          : today
            ? t('noneNow')
            : UNKNOWN}
      </Cell>
      <Cell column={t('answeredToday')} to={countedToday('waiting', filters)} about={t('answeredIn', { queue: name })}>
        {today ? today.all - today.abandoned : UNKNOWN}
      </Cell>
      <Cell
        column={t('abandonedToday')}
        to={countedToday('abandoned', filters)}
        about={t('abandonedIn', { queue: name })}
      >
        {marked(today?.abandoned ?? UNKNOWN, exceeded.includes('abandoned') ? 'bad' : '')}
      </Cell>
    </>
  );
}
