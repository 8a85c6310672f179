import type { Row } from '@parley/client';
import { t } from '../i18n';
import { type Group, LIVE, resolved } from './groups';

export interface Held {
  /** The displayed groups. */
  shown: Group[];
  /** The number of rows that would be added, removed or moved. */
  changes: number;
  /** By conversation: '' = would move; otherwise why it would be removed. */
  marks: ReadonlyMap<string, string>;
}

const NONE: ReadonlyMap<string, string> = new Map();

/** Why a row is no longer in the list, shown below the faded row. */
export function reason(
  row: Pick<Row, 'status' | 'owner' | 'resolve_at' | 'merged_into'> | undefined,
  self: string,
): string {
  if (!row) return t('goneNow');
  if (row.merged_into) return t('statusMerged');
  if (row.status === 'closed') return t('closedNow');
  if (resolved(row)) return t('resolvedNow');
  if (row.status === 'bot') return t('statusBot');
  if (row.owner && row.owner.id !== self) return t('withName', { name: row.owner.name });
  return LIVE.has(row.status) && row.owner ? t('elsewhere') : t('backInQueueNow');
}

/**
 * The displayed list while somebody points at it: the order of frozen with the current rows. Changes of fresh are
 * counted and marked, but not applied.
 */
export function held(frozen: Group[] | null, fresh: Group[], rows: ReadonlyMap<string, Row>, self: string): Held {
  if (!frozen || !frozen.some((g) => g.rows.length > 0)) return { shown: fresh, changes: 0, marks: NONE };
  const marks = new Map<string, string>();
  const place = new Map<string, [string, number]>();
  let n = 0;
  for (const g of fresh) for (const r of g.rows) place.set(r.conv, [g.name, n++]);
  const old = new Set<string>();
  for (const g of frozen) {
    const stay: [string, number][] = [];
    for (const { conv } of g.rows) {
      old.add(conv);
      const at = place.get(conv);
      if (!at) marks.set(conv, reason(rows.get(conv), self));
      else if (at[0] !== g.name) marks.set(conv, '');
      else stay.push([conv, at[1]]);
    }
    const kept = rising(stay.map(([, at]) => at));
    for (const [conv, at] of stay) if (!kept.has(at)) marks.set(conv, '');
  }
  const come = [...place.keys()].filter((conv) => !old.has(conv)).length;
  const changes = marks.size + come;
  if (changes === 0) return { shown: fresh, changes, marks: NONE };
  return { shown: frozen.map((g) => ({ ...g, rows: g.rows.map((r) => rows.get(r.conv) ?? r) })), changes, marks };
}

/** The longest subsequence that is already in ascending order; all other items move. */
function rising(list: number[]): Set<number> {
  const tails: number[] = [];
  const before = new Map<number, number | undefined>();
  for (const x of list) {
    let at = tails.findIndex((tail) => tail > x);
    if (at < 0) at = tails.length;
    before.set(x, tails[at - 1]);
    tails[at] = x;
  }
  const kept = new Set<number>();
  for (let x: number | undefined = tails.at(-1); x !== undefined; x = before.get(x)) kept.add(x);
  return kept;
}

/** The selected row is never removed automatically. It keeps its place until another row is selected. */
export function withCurrent(
  fresh: Group[],
  last: Group[],
  current: string | undefined,
  rows: ReadonlyMap<string, Row>,
): { groups: Group[]; kept: boolean } {
  const row = current === undefined ? undefined : rows.get(current);
  if (!row || fresh.some((g) => g.rows.some((r) => r.conv === current))) return { groups: fresh, kept: false };
  const from = last.find((g) => g.rows.some((r) => r.conv === current));
  if (!from) return { groups: fresh, kept: false };
  const at = from.rows.findIndex((r) => r.conv === current);
  const insert = (g: Group) => ({ ...g, rows: g.rows.toSpliced(at, 0, row) });
  if (fresh.some((g) => g.name === from.name))
    return { groups: fresh.map((g) => (g.name === from.name ? insert(g) : g)), kept: true };
  const order = last.map((g) => g.name);
  const groups = [...fresh, { ...from, rows: [row] }].sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
  return { groups, kept: true };
}
