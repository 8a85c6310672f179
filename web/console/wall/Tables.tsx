import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { clock } from '../format/clock';
import { csv, saveCsv } from '../files/csv';
import { percent } from '../format/units';
import { useLiveState } from '../session/context';
import type { Live } from '../session/live';
import { type AgentView, presenceWord, type QueueView, type WallSummary } from '../session/me';
import { UNKNOWN } from '../ui/Placeholders';
import { inHand, type Ratings, satisfaction, serviceLevel, type Totals } from './alerts';
import { count, t } from './locales';
import { Queues } from './Queues';
import type { Breach } from './thresholds';
import type { ServiceLevel } from './useServiceLevel';
import { statesOf } from './useWallAgents';

/** Returns an agent's presence, how long it has lasted, and whether the connection is lost. */
export function stateOf(a: AgentView, now: number): string {
  const state = `${presenceWord(a.presence, a.reason)}${a.since ? ` ${clock(now - a.since)}` : ''}`;
  return !a.connected && a.presence !== 'offline' ? t('connectionLostState', { state }) : state;
}

/** Returns a share as a percentage, or the text for a figure that has no value. */
export function percentOrNone(share: number | undefined): string {
  return share === undefined ? t('noneNow') : percent(share);
}

/** The satisfaction of the last hour with the number of ratings; '' if there is none of today either. */
export function lastHour(ratings: Pick<Ratings, 'all' | 'lately'> | null): string {
  if (!ratings?.lately.all) return ratings?.all ? t('noRatingsLastHour') : '';
  return t('ratedLastHour', {
    share: percentOrNone(ratings.lately.within / ratings.lately.all),
    n: ratings.lately.all,
  });
}

/** Saves the current figures of queues and agents as a CSV file; waits are in whole seconds. */
export function saveTables(
  live: Live,
  queues: readonly QueueView[],
  agents: AgentView[],
  service: ServiceLevel | null,
  now: number,
): void {
  const seconds = (since: number | undefined) => (since ? Math.max(0, Math.round((now - since) / 1000)) : '');
  const today = (queue: string) => {
    const { within = 0, abandoned = 0, all = 0 } = service?.queues.get(queue) ?? {};
    return service ? [all ? Number((within / all).toFixed(4)) : '', all - abandoned, abandoned] : ['', '', ''];
  };
  const rows = [
    [
      t('queue'),
      t('statusWaiting'),
      t('oldestSeconds'),
      t('accepting'),
      t('freeAgents'),
      t('serviceLevelToday'),
      t('answeredToday'),
      t('abandonedToday'),
      t('waitingTickets'),
      t('oldestTicketSeconds'),
    ],
    ...queues.map((q) => [
      q.name,
      q.waiting,
      seconds(q.oldest_since),
      q.accepting,
      q.free,
      ...today(q.id),
      q.tickets ?? 0,
      seconds(q.oldest_ticket),
    ]),
    [],
    [t('agent'), t('presence'), t('sinceSeconds'), t('inHand'), t('limit')],
    ...agents.map((a) => [a.name, presenceWord(a.presence, a.reason), seconds(a.since), inHand(a), a.limit]),
  ];
  saveCsv(live, `wall ${new Date(now).toISOString().slice(0, 16).replace(':', '')}.csv`, csv(rows));
}

/** The wall as plain tables, for screen readers and for export. */
export function Tables({
  queues,
  summary,
  pager,
  sums,
  ratings,
  service,
  breaches,
  now,
}: {
  queues: readonly QueueView[];
  summary: WallSummary;
  pager: ReactNode;
  sums: Totals;
  ratings: Ratings | null;
  service: ServiceLevel | null;
  breaches: readonly Breach[];
  now: number;
}) {
  const known = useLiveState((s) => s.agents);
  const shown = statesOf(summary.page, known);
  const figures: [string, string][] = [
    [t('statusWaiting'), String(sums.waiting)],
    [t('waitLongest'), sums.oldest ? `${clock(now - sums.oldest.oldest_since!)}, ${sums.oldest.name}` : t('noneNow')],
    [t('queuesBeyondLimit'), String(sums.late)],
    [
      t('waitingTickets'),
      sums.oldestTicket
        ? `${sums.tickets}, ${t('oldestTicket', { time: clock(now - sums.oldestTicket.oldest_ticket!) })}`
        : String(sums.tickets),
    ],
    [
      t('serviceLevel'),
      service?.today.all
        ? t('serviceOf', {
            share: percentOrNone(serviceLevel(service.today)),
            lately: percentOrNone(serviceLevel(service.lately)),
          })
        : t('noChatsYet'),
    ],
    [t('accepting'), `${sums.accepting} ${t('ofHere', { here: sums.here })}`],
    [t('freeSlots'), t('nOf', { n: sums.free, all: sums.limit })],
    [t('inHand'), String(sums.inHand)],
    [t('abandonedToday'), service ? t('nOf', { n: service.today.abandoned, all: service.today.all }) : UNKNOWN],
    [
      t('satisfaction'),
      [
        ratings?.all
          ? `${percentOrNone(satisfaction(ratings))}, ${count('ratingsToday', ratings.all)}`
          : t('noRatings'),
        lastHour(ratings),
      ]
        .filter(Boolean)
        .join('; '),
    ],
  ];
  return (
    <>
      <section className="card" aria-labelledby="tf">
        <div className="hd2">
          <h2 id="tf">{t('figures')}</h2>
        </div>
        <table className="tbl figures">
          <tbody>
            {figures.map(([k, v]) => (
              <tr key={k}>
                <th scope="row">{k}</th>
                <td className="r">{v}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <Queues queues={queues} today={service?.queues} breaches={breaches} now={now} />
      <section className="card" aria-labelledby="ta">
        <div className="hd2">
          <h2 id="ta" className="grow">
            {t('agents')}
          </h2>
          {pager}
        </div>
        <table className="tbl blocks">
          <thead>
            <tr>
              <th>{t('agent')}</th>
              <th>{t('presence')}</th>
              <th className="r">{t('inHand')}</th>
              <th className="r">{t('limit')}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((a) => (
              <tr key={a.id}>
                <td>
                  <Link to={`/all?status=open&owner=${a.id}`}>
                    <bdi>{a.name}</bdi>
                  </Link>
                </td>
                <td className="state" data-of={t('presence')}>
                  {stateOf(a, now)}
                </td>
                <td className="r" data-of={t('inHand')}>
                  {inHand(a)}
                </td>
                <td className="r" data-of={t('limit')}>
                  {a.limit}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </>
  );
}
