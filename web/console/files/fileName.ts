import { inboxName } from '../session/inboxes';
import type { State } from '../session/store';

export type Names = Pick<State, 'centre' | 'properties'>;

/** The filters that the name of a file shows, as ids. */
export interface Scope {
  inbox?: string;
  queue?: string;
  team?: string;
  agent?: string;
}

const MAX_PART_LENGTH = 40;
/** The audit log refuses a name of more than 200 characters, and the period needs some of them. */
const MAX_SUBJECT_LENGTH = 170;

const cut = (text: string, most: number) => [...text].slice(0, most).join('').trimEnd();

/** Returns the names of the filters. One that is not set, or not known, has none. */
export function scopeNames(known: Names, { inbox, queue, team, agent }: Scope): (string | undefined)[] {
  return [
    inboxName(known, inbox),
    known.centre?.queues.find(({ id }) => id === queue)?.name,
    known.properties?.teams.find(({ id }) => id === team)?.name,
    known.centre?.agents.find(({ id }) => id === agent)?.name,
  ];
}

/** Returns the name of a CSV file. Long parts are shortened, and the period never is. */
export function csvName(parts: readonly (string | undefined)[], period: string): string {
  const subject = parts.flatMap((part) => (part ? [cut(part, MAX_PART_LENGTH)] : [])).join(' ');
  return `${cut(subject, MAX_SUBJECT_LENGTH)} ${period}.csv`;
}
