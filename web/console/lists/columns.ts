import { masksContacts } from '../session/role';
import type { Attribute } from '../settings/model/config';
import type { Key } from './locales';

/** A column of the list of all conversations. */
export interface Column<Name = Key | Attribute> {
  /** Its name in commands and addresses. */
  id: string;
  /** The key of its heading, or the attribute that it shows. */
  name: Name;
  /** The part of a row that shows it (lists/all.css). */
  area: string;
  width: string;
}

const BUILT_IN: readonly Column<Key>[] = [
  { id: 'name', name: 'colCustomer', area: 'name', width: 'minmax(180px, 1fr)' },
  { id: 'subject', name: 'colSubject', area: 'sj', width: 'minmax(160px, 1.5fr)' },
  { id: 'due', name: 'colDue', area: 'due', width: 'minmax(0, 148px)' },
  { id: 'email', name: 'colEmail', area: 'em', width: 'minmax(0, 190px)' },
  { id: 'served', name: 'colServed', area: 'who', width: 'minmax(0, 190px)' },
  { id: 'started', name: 'colStarted', area: 'su', width: '96px' },
  { id: 'duration', name: 'colDuration', area: 'du', width: '84px' },
  { id: 'idle', name: 'colIdle', area: 'id', width: '84px' },
  { id: 'rating', name: 'rating', area: 'ra', width: '132px' },
  { id: 'comment', name: 'colComment', area: 'cm', width: 'minmax(0, 1.5fr)' },
];

const DEFAULT_COLUMNS = ['name', 'email', 'served', 'started', 'duration', 'idle'];
const TICKET_COLUMNS = ['name', 'subject', 'due', 'served', 'idle'];

/** The columns that can be chosen. attributes are those of the centre. */
export function availableColumns(attributes: readonly Attribute[]): Column[] {
  const ofAttributes = attributes
    .filter(({ subject, archived }) => subject === 'conversation' && !archived)
    .map((name, i) => ({ id: `attribute.${name.key}`, name, area: `a${i}`, width: 'minmax(0, 140px)' }));
  return [...BUILT_IN.filter(({ id }) => id !== 'email' || !masksContacts()), ...ofAttributes];
}

/** The columns by which a list can be sorted in both directions. */
export const SORTABLE = BUILT_IN.filter(({ id }) => id !== 'subject' && id !== 'due');

export const isSortable = ({ id }: Column): boolean => id === 'due' || SORTABLE.some((c) => c.id === id);

/** Whether an address filters its list by ratings or their comments. */
export const isByRating = (at: URLSearchParams): boolean =>
  at.has('score') || at.has('comment') || at.get('status') === 'rated';

/** The columns that an address asks for, in place of the agent's own; null if it asks for none. */
export function columnsIn(at: URLSearchParams): string | null {
  return at.get('columns') ?? (isByRating(at) ? 'name,rating,comment,served,started' : null);
}

/**
 * The columns of a list: those of its address, else those that the agent has chosen, else the usual ones for its kind
 * of conversation. The customer is always among them.
 */
export function columnsOf(at: URLSearchParams, chosen: readonly string[], attributes: readonly Attribute[]): Column[] {
  const available = availableColumns(attributes);
  const find = (ids: readonly string[]) => [...new Set(ids)].flatMap((id) => available.find((c) => c.id === id) ?? []);
  const found = find(columnsIn(at)?.split(',') ?? chosen);
  if (found.length === 0) return find(at.get('kind') === 'ticket' ? TICKET_COLUMNS : DEFAULT_COLUMNS);
  return found.some(({ id }) => id === 'name') ? found : [BUILT_IN[0]!, ...found];
}

/** The grid of a row with these columns. The customer has two lines, and the status comes last. */
export function gridOf(columns: readonly Column[]): string {
  const line = (name: string) => `"av ${columns.map((c) => (c.id === 'name' ? name : c.area)).join(' ')} st" auto`;
  return `${line('name')} ${line('last')} / 32px ${columns.map((c) => c.width).join(' ')} 110px`;
}
