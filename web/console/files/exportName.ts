import { wallTime } from '../format/snooze';
import type { Source } from './conversationTables';
import { csvName, type Names, type Scope, scopeNames } from './fileName';

function filtersOf(source: Source): Scope & { since?: number; until?: number } {
  if ('search' in source) return {};
  if ('list' in source) return { ...source.list, agent: source.list.owner };
  const { by, key } = source.report;
  return { ...source.report, ...(by && key && { [by]: key }) };
}

/** Returns the name of a file of conversations, with its filters and its days. A list without days has the time. */
export function exportName(source: Source, known: Names, now: number, zone: string): string {
  const { since, until = now + 1, ...scope } = filtersOf(source);
  const day = (at: number) => wallTime(at, zone).slice(0, 10);
  const period = since ? `${day(since)} ${day(until - 1)}` : wallTime(now, zone).replace('T', ' ').replace(':', '');
  return csvName(['conversations', ...scopeNames(known, scope)], period);
}
