import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { Export } from '../files/lazyExport';
import { clock, moment } from '../format/clock';
import { number } from '../i18n';
import { convPath } from '../lists/buckets';
import { useLive } from '../session/context';
import { Skeleton } from '../ui/Placeholders';
import { t } from './locales';
import type { Counted, Report } from './report';
import { whyNot } from './whyNot';

/** An address loads at most so many pages by itself, because each of them is a report of its own. */
const MOST_AT_ONCE = 20;

/** The entry that was opened last. After Back it gets the focus, so that the reader goes on from there. */
let left = '';

function resume(link: HTMLAnchorElement | null): void {
  if (!link) return;
  left = '';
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
  const live = useLive();
  const [loaded, setLoaded] = useState<Report[]>([]);
  const [most, setMost] = useState(MOST_AT_ONCE);
  const [why, setWhy] = useState('');
  const after = loaded.at(-1)?.next;
  const loading = !why && (loaded.length === 0 || (after !== undefined && loaded.length < Math.min(pages, most)));
  useEffect(() => {
    if (!loading) return undefined;
    let outdated = false;
    live.connection.request('report', { ...(JSON.parse(body) as BodyOf<'report'>), after }).then(
      (page) => outdated || setLoaded((before) => [...before, page]),
      (error: unknown) => outdated || setWhy(whyNot(error)),
    );
    return () => {
      outdated = true;
    };
  }, [live, body, after, loading]);
  const more = () => {
    setWhy('');
    setMost(loaded.length + 1);
    show(loaded.length + 1);
  };
  const found = loaded.flatMap((page) => page.conversations ?? []);
  return (
    <div className="rep-opened">
      {title && <h3>{title}</h3>}
      {loading && loaded.length === 0 && <Skeleton rows={1} height={24} />}
      {found.length > 0 && (
        <ul className="rep-behind">
          {found.map((c) => {
            const key = `${c.conv} ${c.at} ${c.took_ms ?? c.messages ?? 0}`;
            return (
              <li key={key}>
                <Link
                  to={convPath(c.number, undefined, undefined, c.conv)}
                  ref={left === body + key ? resume : undefined}
                  onClick={() => (left = body + key)}
                >
                  #{c.number} <bdi>{c.name || t('anonymous')}</bdi>
                </Link>{' '}
                <span className="meta num">
                  {measured(c, title !== undefined)}
                  {moment(c.at, zone)}
                </span>
              </li>
            );
          })}
        </ul>
      )}
      {why && (
        <p className="t-bad" role="alert">
          {why}
        </p>
      )}
      {(why || loaded.length > 0) && (
        <div className="row">
          {loaded.length > 0 && (after !== undefined || found.length < all) && (
            <span className="meta num" role="status">
              {t('ofMost', { n: number(found.length), most: number(Math.max(all, found.length)) })}
            </span>
          )}
          {(why || after !== undefined) && (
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

/** What was measured of a conversation, with a comma behind it. Of a figure with a target, a duration is a wait. */
function measured({ abandoned, took_ms: took, messages }: Counted, target: boolean): string {
  if (abandoned) return `${t('abandonedAfter', { time: clock(took ?? 0) })}, `;
  if (took) return `${target ? t('answeredAfter', { time: clock(took) }) : clock(took)}, `;
  return messages ? `${t('messagesOfOne', { n: number(messages) })}, ` : '';
}
