import { type Hit, Refusal } from '@parley/client';
import { Fragment, type KeyboardEvent, useRef } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { InboxTag } from '../../conversation/InboxTag';
import { useProperties } from '../../conversation/properties/Labels';
import { StatusMark } from '../../conversation/StatusMark';
import { Export } from '../../files/lazyExport';
import { stamp } from '../../format/clock';
import { number, t as main } from '../../i18n';
import { Offers } from '../../offers/Offers';
import { dateOf, plus } from '../../reports/report';
import { useLiveState, useNow, useZone } from '../../session/context';
import { refusal } from '../../session/errorText';
import { useAgents } from '../../session/useAgents';
import { useInboxes } from '../../session/useInboxes';
import { Strips } from '../../shell/Strips';
import { Avatar } from '../../ui/Avatar';
import { Icon } from '../../ui/Icon';
import { Empty, Skeleton } from '../../ui/Placeholders';
import { useTyped } from '../../ui/useTyped';
import { When } from '../../ui/When';
import { RowBoundary } from '../../ui/RowBoundary';
import { searchPath } from '../buckets';
import { count, type Key, t } from '../locales';
import { Steps } from '../Steps';
import { VisibilityHint } from '../VisibilityHint';
import { atMatches, EXAMPLE, type Filter, FILTERS, type Found, valuesFor, withFilter, withValue } from './search';
import { useSearch } from './useSearch';
import './search.css';

const MEANS: Record<Filter, Key> = {
  from: 'filterFrom',
  queue: 'filterQueue',
  inbox: 'filterInbox',
  label: 'filterLabel',
  status: 'filterStatus',
  is: 'filterIs',
  before: 'filterBefore',
  after: 'filterAfter',
};

/** What is wrong with a query, by the server's word for it. */
const WRONG: Partial<Record<string, Key>> = {
  too_long: 'queryTooLong',
  too_many: 'queryTooMany',
  nothing: 'queryNothing',
  no_queue: 'queryNoQueue',
  no_inbox: 'queryNoInbox',
  no_label: 'queryNoLabel',
  no_status: 'queryNoStatus',
  no_kind: 'queryNoKind',
  no_date: 'queryNoDate',
};

/** Finds conversations by their text. The query is kept in the address. */
export function SearchPage() {
  const query = (useSearchParams()[0].get('q') ?? '').trim();
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{main('searchTexts')}</h1>
        {query !== '' && <Export of={{ search: query }} />}
      </div>
      <Results />
    </>
  );
}

/**
 * The same results beside a conversation that was opened from them. quiet hides the offers, which are shown elsewhere.
 */
export function SearchBeside({ current, quiet }: { current: string | undefined; quiet: boolean }) {
  const pane = useRef<HTMLElement>(null);
  return (
    <section className="listpane narrow" aria-label={main('searchTexts')} ref={pane} data-pane>
      <div className="top">
        <h1 className="grow cut">{main('searchTexts')}</h1>
      </div>
      {!quiet && <Offers pane={pane} />}
      <Results current={current} />
    </section>
  );
}

function Results({ current }: { current?: string | undefined }) {
  const navigate = useNavigate();
  const [address] = useSearchParams();
  const query = (address.get('q') ?? '').trim();
  const [text, setText, now] = useTyped('q');
  const field = useRef<HTMLInputElement>(null);
  const { search, found, busy } = useSearch(query, current !== undefined);
  const hits = found.hits ?? [];

  const open = (hit: Hit) => void navigate(searchPath(query, hit), { state: { stay: true } });

  const type = (next: string) => (setText(next), field.current?.focus());
  const keys = (e: KeyboardEvent<HTMLElement>) => {
    const links = [...e.currentTarget.querySelectorAll<HTMLElement>('.hits a')];
    const at = links.indexOf(e.target as HTMLElement);
    const typing = e.target === field.current;
    if (at < 0 && !typing) return;
    if (e.key === 'ArrowDown') links[Math.min(at + 1, links.length - 1)]?.focus();
    else if (e.key === 'ArrowUp' && at >= 0) (links[at - 1] ?? field.current)?.focus();
    else if (e.key === 'Escape' && at >= 0) field.current?.focus();
    else if (e.key === 'Escape' && text !== '') setText('');
    else if (e.key === 'Enter' && typing) now();
    else return;
    e.preventDefault();
  };
  return (
    <div className="pane finder" onKeyDown={keys}>
      <div className="chips">
        <input
          ref={field}
          type="search"
          className="in"
          dir="auto"
          autoFocus={current === undefined}
          maxLength={500}
          autoComplete="off"
          spellCheck={false}
          aria-label={t('searchFor')}
          placeholder={t('searchFor')}
          value={text}
          onChange={(e) => setText(e.target.value)}
        />
        {text !== '' && <Filters text={text} set={type} />}
      </div>
      <Strips />
      <Steps
        rows={hits}
        total={number(Math.max(found.total ?? 0, hits.length))}
        current={current}
        open={open}
        further={found.next && !found.error ? search.more : undefined}
      />
      <div
        className="grow"
        style={{ overflow: 'auto' }}
        role="region"
        aria-label={t('results')}
        aria-busy={busy}
        tabIndex={0}
      >
        {query === '' ? (
          <Help add={(filter) => type(withFilter(text, filter))} />
        ) : found.hits === null && busy ? (
          <Skeleton rows={5} height={60} />
        ) : (
          <>
            <Summary found={found} again={search.refresh} />
            {found.hits?.length === 0 && !found.next && !found.error && (
              <Empty icon="search" title={t('noneContains')}>
                <VisibilityHint />
              </Empty>
            )}
            <ol className="hits">
              {hits.map((hit) => (
                <li key={hit.conv}>
                  <RowBoundary>
                    <HitRow hit={hit} to={searchPath(query, hit)} current={hit.conv === current} />
                  </RowBoundary>
                </li>
              ))}
            </ol>
            {found.next && !found.error && (
              <button type="button" className="btn more" onClick={search.more}>
                {t('moreCustomers')}
              </button>
            )}
          </>
        )}
      </div>
    </div>
  );
}

/** The number of results, what may be missing among them, and why a search was refused. */
function Summary({ found, again }: { found: Found; again: () => void }) {
  const now = useNow(60_000);
  const { error } = found;
  const details = error instanceof Refusal ? error.details : {};
  const wrong = WRONG[String(details.problem)];
  if (wrong)
    return (
      <p className="lnote t-warn" role="status">
        <Icon name="warn" className="sm" /> {t(wrong, { value: String(details.value ?? '') })}
      </p>
    );
  return (
    <>
      <p className="meta lnote" role="status">
        {found.total
          ? count(found.at_least ? 'convsAtLeast' : found.at_most ? 'convsAtMost' : 'convsFound', found.total)
          : ''}
        {found.partial && <> {t('partMissing')}</>}
        {found.behind && <> {t('searchBehind', { time: stamp(found.behind, now) })}</>}
      </p>
      {error !== undefined && (
        <div className="lnote row" role="alert">
          <Icon name="warn" />
          <span className="grow">{refusal(error).said}</span>
          <button type="button" className="btn sm" onClick={again}>
            {main('tryAgain')}
          </button>
        </div>
      )}
    </>
  );
}

/** Returns the filters that are offered. A centre with one inbox needs none for it. */
function useFilters(): readonly Filter[] {
  return useInboxes().length > 0 ? FILTERS : FILTERS.filter((filter) => filter !== 'inbox');
}

/** Below the field: the filters, or the values of the one that is being typed. */
function Filters({ text, set }: { text: string; set: (text: string) => void }) {
  const centre = useLiveState((s) => s.centre);
  const from = /from:"?([^"]{1,200})$/i.exec(text)?.[1];
  const { agents } = useAgents(from ? { text: from } : null);
  const { labels } = useProperties();
  const inboxes = useInboxes();
  const filters = useFilters();
  const today = dateOf(useNow(60_000), useZone());
  const names = (of: readonly { name: string }[] = []) => of.map(({ name }) => name);
  const days = [0, 7, 30].map((n) => plus(today, -n));
  const typed = valuesFor(text, {
    from: names(agents),
    queue: names(centre?.queues),
    inbox: names(inboxes),
    label: names(labels),
    status: ['bot', 'waiting', 'open', 'pending', 'on_hold', 'snoozed', 'resolved', 'closed'],
    is: ['ticket', 'live'],
    before: days,
    after: days,
  });
  if (typed)
    return (
      <>
        {typed.values.map((value) => (
          <button key={value} type="button" className="chip acc" onClick={() => set(withValue(text, value))}>
            <bdi className="cut">{value}</bdi>
          </button>
        ))}
        <span className="meta">{t(MEANS[typed.filter])}</span>
      </>
    );
  return filters.map((filter) => (
    <button
      key={filter}
      type="button"
      className="chip"
      title={t(MEANS[filter])}
      onClick={() => set(withFilter(text, filter))}
    >
      <bdi dir="ltr">{filter}:</bdi>
    </button>
  ));
}

/** Before anything was typed: what can be found, and what each filter means. */
function Help({ add }: { add: (filter: Filter) => void }) {
  const filters = useFilters();
  return (
    <div className="finding">
      <p>{t('searchMeans')}</p>
      <dl>
        {filters.map((filter) => (
          <Fragment key={filter}>
            <dt>
              <button type="button" className="chip" onClick={() => add(filter)}>
                <bdi dir="ltr">{filter}:</bdi>
              </button>
            </dt>
            <dd>{t(MEANS[filter])}</dd>
          </Fragment>
        ))}
      </dl>
      <p className="meta">
        {t('searchExample')} <code dir="ltr">{EXAMPLE}</code>
      </p>
      <p className="meta">{t('searchSyntax')}</p>
    </div>
  );
}

function HitRow({ hit, to, current }: { hit: Hit; to: string; current: boolean }) {
  return (
    <Link className="arow" to={to} state={{ stay: true }} aria-current={current || undefined}>
      <Avatar id={hit.contact} name={hit.name} />
      <span className="cut">
        <b>
          <bdi>{hit.name || main('anonymous')}</bdi>
        </b>{' '}
        <span className="meta num">#{hit.number}</span>
        {hit.kind === 'ticket' && (
          <>
            {' '}
            <span className="chip">{main('ticket')}</span>
          </>
        )}
      </span>
      <span className="sub cut" dir="auto">
        {hit.note && <Icon name="lock" className="sm" />}
        {atMatches(hit).map((part, i) => (i % 2 ? <mark key={i}>{part}</mark> : part))}
      </span>
      <span className="sub cut who">
        <InboxTag id={hit.inbox} />
        <bdi>{hit.queue.name}</bdi>
      </span>
      <span className="sub st">
        <StatusMark row={{ ...hit, route: 'queued' }} />
      </span>
      <When at={hit.at} className="sub num at" />
    </Link>
  );
}
