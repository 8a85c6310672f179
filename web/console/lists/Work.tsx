import { Suspense, useCallback, useEffect, useEffectEvent, useRef, useState } from 'react';
import { useLocation, useNavigate, useParams, useSearchParams } from 'react-router';
import { look } from '../conversation/lastViewed';
import { convOf, remember } from '../conversation/numbers';
import { t } from '../i18n';
import { useCommand } from '../keyboard/KeyListener';
import { useLive, useLiveState } from '../session/context';
import { allows } from '../session/role';
import { lazyComponent, preload } from '../ui/lazyComponent';
import { usePhone } from '../ui/mediaQuery';
import { Empty } from '../ui/Placeholders';
import { RowBoundary } from '../ui/RowBoundary';
import { useFilter } from './FilterButton';
import { inNoQueue } from './groups';
import { List } from './List';
import { StepsSlot } from './stepsSlot';

const conversation = () => import('../conversation/Conversation');
const Conversation = lazyComponent('main', conversation, (m) => m.Conversation);
const card = () => import('../contacts/Card');
const Card = lazyComponent('lists', card, (m) => m.Card);
const AllBeside = lazyComponent(
  'lists',
  () => import('./AllPage'),
  (m) => m.AllBeside,
);
const SearchBeside = lazyComponent(
  'lists',
  () => import('./search/SearchPage'),
  (m) => m.SearchBeside,
);
const ReportBeside = lazyComponent(
  'reports',
  () => import('../reports/DrillDownBeside'),
  (m) => m.DrillDownBeside,
);
const Gone = lazyComponent(
  'lists',
  () => import('../conversation/Gone'),
  (m) => m.Gone,
);
const Home = lazyComponent(
  'lists',
  () => import('./HomePage'),
  (m) => m.Home,
);
const Beside = lazyComponent('lists', card, (m) => m.Beside);

/** Lists that stay beside a conversation that was opened from them, by their name in the address. */
const BESIDE: Partial<Record<string, typeof AllBeside>> = {
  all: AllBeside,
  search: SearchBeside,
  report: ReportBeside,
};

/** The main page: the list, the conversation in the address and the customer's card. */
export function Work() {
  const { number } = useParams();
  const live = useLive();
  const navigate = useNavigate();
  const { pathname } = useLocation();
  const filter = useFilter();
  const phone = usePhone();
  const [search, setSearch] = useSearchParams();
  const online = useLiveState((s) => s.net.kind === 'online');
  // Only ids and single rows are selected, not the whole map, so that events in other conversations cause no render.
  const known = useLiveState((s) => (number === undefined ? undefined : find(s.rows, Number(number))));
  const conv = number === undefined ? undefined : (known ?? search.get('id') ?? convOf(Number(number)));
  const row = useLiveState((s) => (conv === undefined ? undefined : s.rows.get(conv)));
  const beside = search.get('beside') ?? undefined;
  const Results = BESIDE[search.get('in') ?? ''];
  const [steps, setSteps] = useState<HTMLElement | null>(null);
  const cardOpen = search.get('card') === '1' || beside !== undefined;
  const missing = useMissing(number, conv, row !== undefined, online);
  const shown = useRef({ number: '', conv: '' });
  if (row && number !== undefined) shown.current = { number, conv: row.conv };

  // Loaded while the rows arrive or the agent looks at the list, so that a conversation opens immediately.
  useEffect(() => void preload('main', conversation), []);
  const rememberNumber = useEffectEvent(() => {
    if (row) remember(row.number, row.conv);
  });
  useEffect(() => rememberNumber(), [row?.number, row?.conv]);

  useEffect(() => {
    live.store.set({ current: conv ?? null });
    if (conv) look(live, conv);
    return () => {
      if (conv) look(live, conv);
      live.store.set({ current: null, refused: null });
    };
  }, [conv, live]);

  const change = (name: string, value: string | undefined) => {
    const next = new URLSearchParams(search);
    if (value === undefined) next.delete(name);
    else next.set(name, value);
    setSearch(next, { replace: value === undefined });
  };
  const toggle = useSame(() => change('card', cardOpen ? undefined : '1'));
  const shut = useSame(() => change('card', undefined));
  const showBeside = useSame((c: string) => change('beside', c));
  useCommand('card', row ? () => change('card', cardOpen ? undefined : '1') : null);
  useCommand('back', () => {
    if (beside !== undefined) return change('beside', undefined);
    if (search.get('card') === '1') return change('card', undefined);
    if (pathname.startsWith('/work')) return false;
    document.querySelector<HTMLElement>('.listpane a[aria-current=true]')?.focus({ preventScroll: true });
    void navigate(filter.list);
    return undefined;
  });

  return (
    <div className={`work ${number === undefined ? '' : 'has-conv'} ${cardOpen ? 'card-open' : ''}`}>
      {Results ? (
        <Suspense fallback={<section className="listpane" />}>
          <StepsSlot value={steps}>
            <Results current={conv} quiet={phone} />
          </StepsSlot>
        </Suspense>
      ) : (
        <List current={conv} quiet={phone && number !== undefined} />
      )}
      <section
        className="conv"
        data-pane
        aria-label={row ? t('convNumber', { number: row.number }) : t('conversation')}
      >
        {Results && <div className="lsteps" ref={setSteps} />}
        {row ? (
          <Suspense fallback={<div aria-busy="true" className="pane" />}>
            <Conversation key={row.conv} row={row} found={Number(search.get('seq')) || undefined} toggleCard={toggle} />
          </Suspense>
        ) : missing && shown.current.number === number ? (
          <Suspense>
            <Gone {...shown.current} />
          </Suspense>
        ) : missing ? (
          <Empty icon="search" title={t('numberNotHere', { number: number ?? '' })}>
            {t('numberNotHereWhy')}
          </Empty>
        ) : number !== undefined ? (
          <div aria-busy="true" className="pane" />
        ) : (
          <>
            {online && !phone && (
              <Suspense>
                <Home />
              </Suspense>
            )}
            <Resting />
          </>
        )}
      </section>
      {row && (
        <aside aria-label={t('customer')} data-pane>
          <Suspense>
            {beside !== undefined ? (
              <Beside key={beside} conv={beside} close={() => change('beside', undefined)} />
            ) : (
              <RowBoundary>
                <Card row={row} open={showBeside} close={search.get('card') === '1' ? shut : undefined} />
              </RowBoundary>
            )}
          </Suspense>
        </aside>
      )}
    </div>
  );
}

function Resting() {
  const accepting = useLiveState((s) => s.me === null || s.me.presence === 'accepting');
  const some = useLiveState((s) => (s.me?.work ?? []).length > 0);
  const alone = useLiveState((s) => inNoQueue(s.queues));
  const full = useLiveState((s) => s.me !== null && s.me.workload >= s.me.limit);
  const noCapacity = useLiveState((s) => s.me?.limit === 0);
  if (!allows('conversation.reply')) return <Empty icon="inbox" title={t('noConvOpen')} />;
  if (alone && !some)
    return (
      <Empty icon="stNew" title={t('inNoQueue')}>
        {t('adminAdds')}
      </Empty>
    );
  const promise = !accepting ? 'pickOrAccept' : full ? 'slotsFull' : 'nextIsOffered';
  const next = alone ? '' : t(noCapacity ? 'noCapacity' : promise);
  return (
    <Empty icon="inbox" title={t('noConvOpen')}>
      {some && `${t('chooseOne')} `}
      {next}
    </Empty>
  );
}

/**
 * Returns a function that stays the same in every render and calls the latest version of run, so that components
 * receiving it do not render again.
 */
function useSame<A extends unknown[]>(run: (...args: A) => void): (...args: A) => void {
  const ref = useRef(run);
  ref.current = run;
  return useCallback((...args: A) => ref.current(...args), []);
}

function find(rows: ReadonlyMap<string, { number: number; conv: string }>, number: number): string | undefined {
  for (const row of rows.values()) if (row.number === number) return row.conv;
  return undefined;
}

/** Requests a conversation that is not loaded; returns true if it does not exist. */
function useMissing(number: string | undefined, conv: string | undefined, here: boolean, online: boolean): boolean {
  const live = useLive();
  const [missing, set] = useState(false);
  // With another queue, the agent may have got access.
  const queues = useLiveState((s) => (here ? '' : s.queues?.map((q) => q.id).join()));
  useEffect(() => {
    set(false);
    if (number === undefined || here || !online) return;
    // Right after signing in, the rows of the agent's own conversations are still arriving.
    const timer = setTimeout(() => {
      const asked = conv === undefined ? live.conversations.find(Number(number)) : live.view(conv);
      asked.then(
        (row) => row || set(true),
        () => set(true),
      );
    }, 300);
    return () => clearTimeout(timer);
  }, [number, conv, here, online, queues, live]);
  return missing && !here;
}
