import { rated } from '../conversation/rows';
import { clock, moment } from '../format/clock';
import { number } from '../i18n';
import { t } from './locales';
import type { Counted } from './report';

interface Props {
  of: Counted;
  /** The figure has a target. */
  target: boolean;
  zone: string;
  className: string;
}

/** The rating of a conversation behind a figure, what was measured of it, and when. */
export function CountedFacts({ of, target, zone, className }: Props) {
  const { score } = of;
  return (
    <span className={className}>
      {score && <span className={score === 'bad' ? 't-bad' : undefined}>{rated(score)}, </span>}
      {measured(of, target)}
      {moment(of.at, zone)}
    </span>
  );
}

/** What was measured of a conversation, with a comma behind it. Of a figure with a target, a duration is a wait. */
function measured({ abandoned, took_ms: took, messages }: Counted, target: boolean): string {
  if (abandoned) return `${t('abandonedAfter', { time: clock(took ?? 0) })}, `;
  if (took) return `${target ? t('answeredAfter', { time: clock(took) }) : clock(took)}, `;
  return messages ? `${t('messagesOfOne', { n: number(messages) })}, ` : '';
}
