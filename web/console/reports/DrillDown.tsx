import type { BodyOf } from '@parley/client';
import { Link, useLocation } from 'react-router';
import { Export } from '../files/lazyExport';
import { number } from '../i18n';
import { Skeleton } from '../ui/Placeholders';
import { CountedFacts } from './CountedFacts';
import { drillDownPath, keyOf, lastOpened } from './drillDownPath';
import { t } from './locales';
import { useDrillDown } from './useDrillDown';

function resume(link: HTMLAnchorElement | null): void {
  if (!link) return;
  lastOpened.key = '';
  link.focus();
}

interface Props {
  /** Of the command `report`, as JSON. */
  body: string;
  /** Which conversations these are, if the row has two lists. */
  title: string | undefined;
  /** How many the figure has counted. */
  all: number;
  zone: string;
  pages: number;
  show: (pages: number) => void;
}

/** The conversations behind a figure: the longest first, then the newest. */
export function DrillDown({ body, title, all, zone, pages, show }: Props) {
  const { loaded, found, longest, loading, why, hasMore, more } = useDrillDown(body, pages, show);
  const { search } = useLocation();
  const list = { body, title, all, pages: loaded.length, from: search.slice(1) };
  return (
    <div className="rep-opened">
      {title && <h3>{title}</h3>}
      {loading && loaded.length === 0 && <Skeleton rows={1} height={24} />}
      {found.length > 0 && (
        <ul className="rep-behind">
          {found.map((c) => (
            <li key={keyOf(c)}>
              <Link
                to={drillDownPath(list, c)}
                ref={lastOpened.key === body + keyOf(c) ? resume : undefined}
                onClick={() => (lastOpened.key = body + keyOf(c))}
              >
                #{c.number} <bdi>{c.name || t('anonymous')}</bdi>
              </Link>{' '}
              <CountedFacts of={c} target={title !== undefined} longest={longest} zone={zone} className="meta num" />
              {c.comment && <div dir="auto">{c.comment}</div>}
            </li>
          ))}
        </ul>
      )}
      {why && (
        <p className="t-bad" role="alert">
          {why}
        </p>
      )}
      {(why || loaded.length > 0) && (
        <div className="row">
          {loaded.length > 0 && (hasMore || found.length < all) && (
            <span className="meta num" role="status">
              {t('ofMost', { n: number(found.length), most: number(Math.max(all, found.length)) })}
            </span>
          )}
          {(why || hasMore) && (
            <button type="button" className="btn sm" onClick={more}>
              {t(why ? 'tryAgain' : 'moreBehind')}
            </button>
          )}
          {found.length > 0 && <Export of={{ report: JSON.parse(body) as BodyOf<'report'>, total: all }} />}
        </div>
      )}
    </div>
  );
}
