import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { Virtualizer, type VirtualizerHandle } from 'virtua';
import { Skeleton } from '../ui/Placeholders';
import { RowBoundary } from '../ui/RowBoundary';
import { shownCount } from './listing';
import type { ListQuery, ListRow } from './listTypes';
import { t } from './locales';
import { Steps } from './Steps';
import { useListing } from './useListing';
import { useStableRows } from './useStableRows';

/** The next page is requested when this many rows remain below the visible ones. */
const AHEAD = 15;

interface Props {
  query: ListQuery;
  /** As for `useListing`. */
  counted?: boolean;
  /**
   * Conversations that come first, in this order. It takes effect when the list itself changes, so that no row moves
   * under the pointer.
   */
  first?: readonly string[];
  /**
   * Renders a row. gone is true for a row that has left the list and remains only while somebody is about to select
   * one.
   */
  children: (row: ListRow, index: number, gone: boolean) => ReactNode;
  /** Shown when the list contains no conversations. */
  empty: ReactNode;
  /** The conversation that is open beside the list. J and K continue from it, or start at the first row. */
  beside: { current: string | undefined; open: (row: ListRow) => void };
}

/** A list of conversations from the server, in the server's order. */
export function PagedList({ query, counted, first, children, empty, beside }: Props) {
  const [listing, { rows: listed, total, more, partial, failed, gone }] = useListing(query, counted);
  const latest = useRef(first);
  latest.current = first;
  const rows = useMemo(() => listed && headed(listed, latest.current), [listed]);
  const hands = useStableRows(
    listing.hold,
    useMemo(() => (rows ?? []).map((r) => r.conv).join(), [rows]),
  );
  if (rows === null) return failed ? <Failed again={listing.refresh} /> : <Skeleton rows={5} height={60} />;
  const further = more ? listing.further : undefined;
  return (
    <>
      <Steps rows={rows} total={shownCount(total)} further={further} {...beside} />
      <div {...hands}>
        {partial && (
          <p className="meta lnote" role="status">
            {t('partMissing')}
          </p>
        )}
        {rows.length === 0 ? (
          empty
        ) : (
          <Rows rows={rows} current={beside.current} gone={gone} look={listing.look} further={further}>
            {children}
          </Rows>
        )}
      </div>
    </>
  );
}

function headed(rows: readonly ListRow[], first: readonly string[] | undefined): readonly ListRow[] {
  if (!first) return rows;
  const place = (row: ListRow) => first.indexOf(row.conv) + 1 || Infinity;
  return rows.toSorted((a, b) => (place(a) === place(b) ? 0 : place(a) - place(b)));
}

/** Renders only the rows near the visible area. The region around the list scrolls, not the list itself. */
function Rows({
  rows,
  current,
  gone,
  look,
  further,
  children,
}: {
  rows: readonly ListRow[];
  current: string | undefined;
  gone: ReadonlySet<string>;
  look: (first: number, last: number) => void;
  further: (() => void) | undefined;
  children: Props['children'];
}) {
  const scroll = useRef<HTMLElement | null>(null);
  const handle = useRef<VirtualizerHandle>(null);
  const [, ready] = useState(false);
  const ref = useCallback((at: HTMLDivElement | null) => {
    scroll.current = at?.closest<HTMLElement>('[role=region]') ?? null;
    ready(true);
  }, []);
  const near = () => {
    const at = handle.current;
    if (!at) return;
    const last = at.findItemIndex(at.scrollOffset + at.viewportSize);
    look(at.findItemIndex(at.scrollOffset), last);
    if (further && last >= rows.length - AHEAD) further();
  };
  // A page that is shorter than the window causes no scroll event, so this runs after each change too.
  const onRows = useEffectEvent(near);
  useEffect(() => onRows(), [rows, further]);
  const at = rows.findIndex((r) => r.conv === current);
  const last = useRef('');
  useEffect(() => {
    if (at < 0 || !handle.current || last.current === current) return;
    last.current = current!;
    handle.current.scrollToIndex(at, { align: 'nearest' });
  });
  return (
    <div ref={ref}>
      {scroll.current && (
        <Virtualizer
          ref={handle}
          data={rows}
          scrollRef={scroll}
          itemSize={60}
          bufferSize={400}
          onScroll={near}
          as="ol"
          item="li"
        >
          {(row, i) => (
            <div key={row.conv} data-conv={row.conv} className={gone.has(row.conv) ? 'gone' : undefined}>
              <RowBoundary>{children(row, i, gone.has(row.conv))}</RowBoundary>
            </div>
          )}
        </Virtualizer>
      )}
    </div>
  );
}

function Failed({ again }: { again: () => void }) {
  return (
    <div className="empty" role="alert">
      <b>{t('listNotLoaded')}</b>
      <button type="button" className="btn sm" onClick={again}>
        {t('tryAgain')}
      </button>
    </div>
  );
}
