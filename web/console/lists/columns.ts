import { masksContacts } from '../session/role';
import type { Key } from './locales';

/** A column of the list of all conversations. */
export interface Column {
  /** Its name in commands and addresses. */
  id: string;
  name: Key;
  /** The part of a row that shows it (lists/all.css). */
  area: string;
  width: string;
}

export const COLUMNS: readonly Column[] = [
  { id: 'name', name: 'colCustomer', area: 'name', width: 'minmax(160px, 1fr)' },
  { id: 'email', name: 'colEmail', area: 'em', width: 'minmax(0, 190px)' },
  { id: 'served', name: 'colServed', area: 'who', width: 'minmax(0, 190px)' },
  { id: 'started', name: 'colStarted', area: 'su', width: '96px' },
  { id: 'duration', name: 'colDuration', area: 'du', width: '84px' },
  { id: 'idle', name: 'colIdle', area: 'id', width: '84px' },
  { id: 'rating', name: 'rating', area: 'ra', width: '132px' },
  { id: 'comment', name: 'colComment', area: 'cm', width: 'minmax(0, 1.5fr)' },
];

const USUAL = COLUMNS.filter((c) => c.id !== 'rating' && c.id !== 'comment');

/** Whether an address filters its list by ratings or their comments. */
export const isByRating = (at: URLSearchParams): boolean =>
  at.has('score') || at.has('comment') || at.get('status') === 'rated';

/** The columns that an address asks for, in place of the agent's own; null if it asks for none. */
export function columnsIn(at: URLSearchParams): string | null {
  return at.get('columns') ?? (isByRating(at) ? 'name,rating,comment,served,started' : null);
}

/**
 * The columns of a list: those of its address, or those that the agent has chosen. The customer is always among them.
 */
export function columnsOf(address: string | null, chosen: readonly string[]): readonly Column[] {
  const ids = address === null ? chosen : address.split(',');
  const found = [...new Set(ids)].flatMap((id) => COLUMNS.find((c) => c.id === id) ?? []);
  const all = found.length === 0 ? USUAL : found.some((c) => c.id === 'name') ? found : [COLUMNS[0]!, ...found];
  return masksContacts() ? all.filter((c) => c.id !== 'email') : all;
}

/** The grid of a row with these columns. The customer has two lines, and the status comes last. */
export function gridOf(columns: readonly Column[]): string {
  const line = (name: string) => `"av ${columns.map((c) => (c.id === 'name' ? name : c.area)).join(' ')} st" auto`;
  return `${line('name')} ${line('last')} / 32px ${columns.map((c) => c.width).join(' ')} 110px`;
}
