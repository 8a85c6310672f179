import { useEffect, useRef, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { number, t as main } from '../i18n';
import { besidePath } from '../lists/buckets';
import { Steps } from '../lists/Steps';
import { Offers } from '../offers/Offers';
import { useZone } from '../session/context';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { CountedFacts } from './CountedFacts';
import { drillDownIn, drillDownPath, keyOf, lastOpened } from './drillDownPath';
import { list, t } from './locales';
import type { Counted } from './report';
import { useDrillDown } from './useDrillDown';

interface Props {
  current: string | undefined;
  /** Hides the offers, which are shown elsewhere. */
  quiet: boolean;
}

/** The conversations behind a figure, beside one that was opened from them. */
export function DrillDownBeside(props: Props) {
  return <Pane key={drillDownIn(useSearchParams()[0]).body} {...props} />;
}

function Pane({ current, quiet }: Props) {
  const [search] = useSearchParams();
  const navigate = useNavigate();
  const zone = useZone();
  const pane = useRef<HTMLElement>(null);
  const address = drillDownIn(search);
  const [pages, setPages] = useState(address.pages);
  const { loaded, found, longest, loading, why, hasMore, more } = useDrillDown(address.body, pages, setPages);
  const rows = eachOnce(found);
  const pathOf = (c: Counted) => drillDownPath({ ...address, pages: loaded.length }, c);

  const open = rows.find((c) => c.conv === current);
  const openKey = open && address.body + keyOf(open);
  useEffect(() => {
    if (!openKey) return;
    lastOpened.key = openKey;
    pane.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [openKey]);

  const name = (loaded[0] && list('figureNames')[loaded[0].definition.metric]) ?? '';
  const group = loaded[0]?.rows[0]?.name;
  return (
    <section className="listpane narrow" aria-label={name || undefined} ref={pane} data-pane>
      <div className="top">
        <Link className="ib" to={besidePath(search)!} aria-label={main('backToReport')} title={main('backToReport')}>
          <Icon name="cleft" />
        </Link>
        {name && <h1 className="grow cut">{name}</h1>}
      </div>
      {!quiet && <Offers pane={pane} />}
      {(group ?? address.title) && (
        <h2 className="lgroup cut" dir="auto">
          {[group, address.title].filter(Boolean).join(', ')}
        </h2>
      )}
      <Steps
        rows={rows}
        total={number(hasMore ? Math.max(address.all, rows.length) : rows.length)}
        current={current}
        open={(c) => void navigate(pathOf(c), { state: { stay: true } })}
        further={hasMore && !loading && !why ? more : undefined}
      />
      <div className="grow lrows">
        <ol>
          {rows.map((c) => (
            <li key={c.conv}>
              <Link className="arow" to={pathOf(c)} aria-current={c === open || undefined}>
                <Avatar id={c.conv} name={c.name} />
                <span className="cut">
                  <b>
                    <bdi>{c.name || t('anonymous')}</bdi>
                  </b>{' '}
                  <span className="meta num">#{c.number}</span>
                </span>
                <CountedFacts
                  of={c}
                  target={address.title !== undefined}
                  longest={longest}
                  zone={zone}
                  className="sub num facts"
                />
                {c.comment && (
                  <span className="cm" dir="auto" title={c.comment}>
                    {c.comment}
                  </span>
                )}
              </Link>
            </li>
          ))}
        </ol>
        {loading && <Skeleton rows={3} height={60} />}
        {why && (
          <p className="t-bad lnote" role="alert">
            {why}
          </p>
        )}
        {!loading && (hasMore || why) && (
          <p className="lnote">
            <button type="button" className="btn sm" onClick={more}>
              {t(why ? 'tryAgain' : 'moreBehind')}
            </button>
          </p>
        )}
      </div>
    </section>
  );
}

/** Returns the first entry of each conversation, so that Next never stays at the same one. */
function eachOnce(found: readonly Counted[]): Counted[] {
  const first = new Map<string, Counted>();
  for (const c of found) if (!first.has(c.conv)) first.set(c.conv, c);
  return [...first.values()];
}
