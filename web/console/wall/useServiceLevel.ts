import { type Answered, answeredOf, type Today, todayByQueue } from './alerts';
import { type Selection, useCentreDay, useFigures } from './useFigures';
import { type Scope, showsQueue } from './useScope';

const LATELY_MS = 30 * 60_000;

export interface ServiceLevel {
  /** Since midnight in the time zone of the centre. */
  today: Today;
  /** The same for each queue that had a chat. */
  queues: ReadonlyMap<string, Today>;
  /** In the last 30 minutes. */
  lately: Answered;
}

/** Returns today's figures of a scope, or of all queues that the reader sees; null while they are not known. */
export function useServiceLevel(scope: Scope | undefined, inbox: string | undefined): ServiceLevel | null {
  const queues = useTodaysFigures(true, { inbox });
  const lately = useFigures('service_level', LATELY_MS, { inbox });
  if (!queues || !lately) return null;
  const today = { within: 0, abandoned: 0, all: 0 };
  for (const [queue, one] of queues)
    if (showsQueue(scope, queue)) for (const of of ['within', 'abandoned', 'all'] as const) today[of] += one[of];
  return { today, queues, lately: answeredOf(lately.filter((row) => showsQueue(scope, row.key!))) };
}

/** Returns today's figures by queue or inbox; undefined while they are not known or not wanted. */
export function useTodaysFigures(wanted: boolean, of?: Selection): ReadonlyMap<string, Today> | undefined {
  const day = useCentreDay();
  const level = useFigures('service_level', wanted ? day : null, of);
  const abandoned = useFigures('abandoned', wanted ? day : null, of);
  return level && abandoned && todayByQueue(level, abandoned);
}
