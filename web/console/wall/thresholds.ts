import { clock } from '../format/clock';
import { percent } from '../format/units';
import { number } from '../i18n';
import { type QueueView, unattendable } from '../session/me';
import { type Hint, serviceLevel, type Today } from './alerts';
import { countedToday } from './links';
import { t } from './locales';

export type ThresholdFigure = keyof NonNullable<QueueView['thresholds']>;

/** A figure of a queue that is beyond its threshold (docs/internals/rules.md, F84). */
export interface Exceeded extends Hint {
  queue: string;
  figure: ThresholdFigure;
}

/** With fewer chats, each of them changes a share too much. */
const LEAST_CHATS = 5;

/** The placeholder for the queue's name stays in the text, so that the wall can show the name in its own direction. */
const name = '{name}';

/** Whether a threshold needs today's figures, which are loaded separately. */
export const needsTodaysFigures = ({ thresholds }: QueueView): boolean =>
  Boolean(thresholds?.service_level ?? thresholds?.abandoned);

/** The figures that are beyond their thresholds. Nobody is expected to answer in a closed queue without agents. */
export function findExceeded(
  queues: readonly QueueView[],
  today: ReadonlyMap<string, Today> | undefined,
  now: number,
): Exceeded[] {
  const out: Exceeded[] = [];
  for (const q of queues) {
    if (!q.thresholds || unattendable(q)) continue;
    const { waiting, wait_ms: longest, accepting, service_level: level, abandoned } = q.thresholds;
    const add = (figure: ThresholdFigure, words: string, to = `/queues/${q.id}`, act = t('showQueue')) =>
      out.push({
        key: `${figure}-${q.id}`,
        queue: q.id,
        figure,
        tone: 'bad',
        icon: 'bell',
        about: q.name,
        words,
        to,
        act,
      });
    const wait = now - (q.oldest_since ?? now);
    if (waiting && q.waiting >= waiting) add('waiting', t('alertWaiting', { name, value: q.waiting, limit: waiting }));
    if (longest && wait >= longest) add('wait_ms', t('alertWait', { name, value: clock(wait), limit: clock(longest) }));
    if (accepting && !q.closed && q.accepting < accepting)
      add('accepting', t('alertAccepting', { name, value: q.accepting, limit: accepting }));
    const day = today?.get(q.id);
    if (!day || day.all < LEAST_CHATS) continue;
    if (level && day.within * 100 < level * day.all) {
      const words = t('alertLevel', { name, value: percent(serviceLevel(day)!, 1), limit: percent(level / 100, 1) });
      add('service_level', words, countedToday('service_level', { queue: q.id }, true), t('showChats'));
    }
    if (abandoned && day.abandoned * 100 >= abandoned * day.all) {
      const words = t('alertAbandoned', {
        name,
        value: percent(day.abandoned / day.all, 1),
        limit: percent(abandoned / 100, 1),
      });
      add('abandoned', words, countedToday('abandoned', { queue: q.id }), t('showChats'));
    }
  }
  return out;
}

/** The number of exceeded thresholds that a message names. */
const MOST_NAMED = 3;

/** Returns the text of a message about exceeded thresholds. It names the first ones and counts the others. */
export function exceededText(all: readonly Exceeded[]): string {
  const named = all.slice(0, MOST_NAMED).map((b) => b.words.replace(name, () => b.about));
  const others = all.length - named.length;
  return [...named, ...(others > 0 ? [t('moreAlerts', { n: number(others) })] : [])].join(' ');
}
