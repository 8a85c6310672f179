import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { lasted } from '../format/units';
import { useLiveState } from '../session/context';
import { type AgentView, presenceWord, type WallSummary } from '../session/me';
import { inHand } from './alerts';
import { t } from './locales';
import type { Tile } from './tiles';
import { statesOf } from './useWallAgents';

/** Returns an agent's presence, how long it has lasted, and whether the connection is lost. */
export function stateOf(a: AgentView, now: number): string {
  const word = presenceWord(a.presence, a.reason);
  const state = a.since ? t('stateFor', { state: word, time: lasted(now - a.since) }) : word;
  return !a.connected && a.presence !== 'offline' ? t('connectionLostState', { state }) : state;
}

/** The wall as plain tables, for screen readers and for export. `children` is the table of queues or inboxes. */
export function Tables({
  tiles,
  summary,
  pager,
  now,
  children,
}: {
  tiles: readonly Tile[];
  summary: WallSummary;
  pager: ReactNode;
  now: number;
  children: ReactNode;
}) {
  const known = useLiveState((s) => s.agents);
  const shown = statesOf(summary.page, known);
  return (
    <>
      <section className="card" aria-labelledby="tf">
        <div className="hd2">
          <h2 id="tf">{t('figures')}</h2>
        </div>
        <table className="tbl figures">
          <tbody>
            {tiles.map(({ name, value, of, tone, lines, caveat, alert }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td className="r">{of ? `${value} ${of}` : value}</td>
                <td className={alert ? 't-bad' : tone ? `t-${tone}` : 'meta'}>
                  {[...lines, caveat, alert && `${t('beyondThreshold')}: ${alert}`].filter(Boolean).join('; ')}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {children}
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
