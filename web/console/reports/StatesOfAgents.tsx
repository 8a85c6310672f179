import { type BodyOf, Refusal } from '@parley/client';
import { Fragment, Suspense, useEffect, useState } from 'react';
import { csv, saveCsv } from '../files/csv';
import { wallTime } from '../format/snooze';
import { tag } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import type { Live } from '../session/live';
import { presenceWord, reasonWord } from '../session/me';
import { OffersSheet } from '../skills/lazySkills';
import { Empty, Skeleton, UNKNOWN } from '../ui/Placeholders';
import { list, t } from './locales';
import { begins, type Choice, fileName, queryOf } from './report';
import { SortHeading, useSort } from './SortHeading';
import { NAME, sorted } from './sorting';
import { type AgentStates, daysOf, lasted, type Span, spansOf, type State, type States } from './states';
import { tablePage } from './tablePage';
import { elapsed } from './valueText';
import { whyNot } from './whyNot';

const PAGE = 100;
/** All durations have hours. Without them, one could be read as a time of day. */
const lasting = (ms: number) => elapsed(ms, Infinity);
const SHOWN = ['accepting', 'not_accepting', 'break', 'call'] as const satisfies State[];

const dayName = (day: string) =>
  new Intl.DateTimeFormat(tag(), { weekday: 'short', day: 'numeric', month: 'short', timeZone: 'UTC' }).format(
    Date.parse(day),
  );

/** What agents did on each day, as bars over the day and as times. got is told what can be saved. */
export function StatesOfAgents({
  choice,
  zone,
  got,
}: {
  choice: Choice;
  zone: string;
  got: (states: States | undefined) => void;
}) {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const { metric: _, ...body } = queryOf(choice, zone);
  const query = JSON.stringify(body);
  const [answer, setAnswer] = useState<{ query: string; states?: States; why?: string } | null>(null);
  const [offers, setOffers] = useState<{ agent: AgentStates; since: number; until: number; period: string }>();
  useEffect(() => {
    if (!online) return undefined;
    let outdated = false;
    got(undefined);
    live.connection.request('states', JSON.parse(query) as BodyOf<'states'>).then(
      (a) => outdated || (setAnswer({ query, states: a }), got(a)),
      (error: unknown) =>
        outdated ||
        setAnswer({
          query,
          why: error instanceof Refusal && error.details['field'] === 'since' ? t('statesTooLong') : whyNot(error),
        }),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, query, got]);
  const states = answer?.query === query ? answer.states : undefined;
  const sort = useSort('sort', SHOWN, { column: NAME, descending: false });
  const period = states ? daysOf(choice.first, choice.last, zone) : [];
  const rows = period
    .flatMap(({ day, from, until }) =>
      sorted(
        states!.agents.map((a) => ({ day, a, spans: spansOf(a, from, Math.min(until, states!.until)) })),
        sort,
        ({ a, spans }) => (sort.column === NAME ? a.name : lasted(spans, sort.column as State).ms),
      ),
    )
    .filter(({ spans }) => spans.some((s) => s.state !== 'offline'));
  const { shown, pager } = tablePage(rows, sort, { size: PAGE, label: t('agents') });
  if (answer?.query !== query) return <Skeleton rows={4} height={60} />;
  if (!states) return <Empty icon="warn" title={answer.why!} />;
  const days = period
    .map((day) => ({ ...day, agents: shown.filter((row) => row.day === day.day) }))
    .filter(({ agents }) => agents.length > 0);
  return (
    <>
      <div className="card rep-figure">
        <h2>{list('figureNames')['states']}</h2>
        <p>{list('figureMeans')['states']}</p>
        <p className="meta">
          {t('zoneOfReport', { zone })}
          {states.partial && ` ${t('partialReport')}`}
        </p>
        <ul className="rep-keys" aria-hidden="true">
          {SHOWN.map((state) => (
            <li key={state}>
              <i className={state} />
              {presenceWord(state)}
            </li>
          ))}
        </ul>
      </div>
      {days.length === 0 ? (
        <Empty icon="user" title={t('nobodySignedIn')} />
      ) : (
        <section className="card rep-table" aria-label={list('figureNames')['states']} tabIndex={0}>
          {pager}
          <table className="tbl blocks rep-states">
            <thead>
              <tr>
                <SortHeading sort={sort} column={NAME}>
                  {list('groupNames')['agent']}
                </SortHeading>
                <td />
                {SHOWN.map((state) => (
                  <SortHeading key={state} sort={sort} column={state}>
                    {presenceWord(state)}
                  </SortHeading>
                ))}
                <td />
              </tr>
            </thead>
            {days.map(({ day, from, until, agents }) => (
              <tbody key={day}>
                <tr>
                  <th scope="rowgroup">{dayName(day)}</th>
                  <td aria-hidden="true">
                    <span className="rep-hours">
                      {[0, 1, 2, 3].map((n) => (
                        <span key={n}>{wallTime(from + (n * (until - from)) / 4, zone).slice(11)}</span>
                      ))}
                    </span>
                  </td>
                  <td colSpan={SHOWN.length + 1} />
                </tr>
                {agents.map(({ a, spans }) => (
                  <Row
                    key={a.id}
                    agent={a}
                    spans={spans}
                    from={from}
                    until={until}
                    zone={zone}
                    offers={() => setOffers({ agent: a, since: from, until, period: dayName(day) })}
                  />
                ))}
              </tbody>
            ))}
          </table>
        </section>
      )}
      <Suspense>{offers && <OffersSheet {...offers} zone={zone} close={() => setOffers(undefined)} />}</Suspense>
    </>
  );
}

function Row({
  agent,
  spans,
  from,
  until,
  zone,
  offers,
}: {
  agent: AgentStates;
  spans: readonly Span[];
  from: number;
  until: number;
  zone: string;
  offers: () => void;
}) {
  const at = (time: number) => (1000 * (time - from)) / (until - from);
  const time = (ms: number) => wallTime(ms, zone).slice(11);
  return (
    <tr>
      <td>
        <bdi>{agent.name}</bdi>
      </td>
      <td aria-hidden="true">
        <svg viewBox="0 0 1000 20" preserveAspectRatio="none">
          {[250, 500, 750].map((x) => (
            <line key={x} x1={x} x2={x} y1={0} y2={20} />
          ))}
          {spans
            .filter((s) => s.state !== 'offline')
            .map((s) => (
              <rect key={s.from} className={s.state} x={at(s.from)} width={at(s.until) - at(s.from)}>
                <title>{`${presenceWord(s.state, s.reason)}, ${time(s.from)}–${time(s.until)}`}</title>
              </rect>
            ))}
        </svg>
      </td>
      {SHOWN.map((state) => {
        const { ms, reasons } = lasted(spans, state);
        return (
          <td key={state} className="r num" data-of={presenceWord(state)}>
            <span>
              {ms ? lasting(ms) : UNKNOWN}
              {state === 'break' &&
                reasons.map(([reason, part]) => (
                  <Fragment key={reason}>
                    <br />
                    <small className="meta">
                      <bdi>{reasonWord(reason)}</bdi>, {lasting(part)}
                    </small>
                  </Fragment>
                ))}
            </span>
          </td>
        );
      })}
      <td className="r">
        <button type="button" className="btn sm" aria-label={`${t('offersOfDay')}: ${agent.name}`} onClick={offers}>
          {t('offersOfDay')}
        </button>
      </td>
    </tr>
  );
}

/** Saves one line for each state. Times are those of the centre. */
export function saveStates(live: Live, { agents, until }: States, choice: Choice, zone: string): void {
  const heads = list('stateColumns');
  const time = (ms: number) => wallTime(ms, zone).replace('T', ' ');
  saveCsv(
    live,
    fileName('states', choice, live.store.state),
    csv([
      [
        list('groupNames')['agent']!,
        heads['from']!,
        heads['until']!,
        heads['state']!,
        heads['reason']!,
        heads['seconds']!,
      ],
      ...agents.flatMap((a) =>
        spansOf(a, begins(choice.first, zone), until).map((s) => [
          a.name,
          time(s.from),
          time(s.until),
          presenceWord(s.state),
          s.state === 'break' ? reasonWord(s.reason ?? '') : '',
          Math.round((s.until - s.from) / 1000),
        ]),
      ),
    ]),
  );
}
