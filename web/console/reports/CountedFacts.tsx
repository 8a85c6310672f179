import { rated } from '../conversation/rows';
import { moment } from '../format/clock';
import { number } from '../i18n';
import { t } from './locales';
import type { Counted } from './report';
import { elapsed } from './valueText';

interface Props {
  of: Counted;
  /** The figure has a target. */
  target: boolean;
  /** The longest duration of the list. */
  longest: number;
  zone: string;
  className: string;
}

/** The rating of a conversation behind a figure, what was measured of it, and when. */
export function CountedFacts({ of, target, longest, zone, className }: Props) {
  const { score } = of;
  return (
    <span className={className}>
      {score && <span className={score === 'bad' ? 't-bad' : undefined}>{rated(score)}, </span>}
      {measured(of, target, longest)}
      {moment(of.at, zone)}
    </span>
  );
}

/** What was measured of a conversation, with a comma behind it. Of a figure with a target, a duration is a wait. */
export function measured({ abandoned, took_ms: took, messages }: Counted, target: boolean, longest: number): string {
  const time = elapsed(took ?? 0, longest);
  if (abandoned) return `${t('abandonedAfter', { time })}, `;
  if (took) return `${target ? t('answeredAfter', { time }) : time}, `;
  return messages ? `${t('messagesOfOne', { n: number(messages) })}, ` : '';
}
