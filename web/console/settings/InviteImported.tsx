import { Refusal } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { csv, saveCsv } from '../files/csv';
import { FaultList } from '../files/ImportPreview';
import { t } from '../files/locales';
import { locale, number } from '../i18n';
import { address } from '../root';
import { useLive } from '../session/context';
import { invitationError, NoInvitations, useInvitations } from './Invitation';
import { t as s } from './locales';
import type { AgentRow } from './model/agentFile';

/** As long as the link of an invitation. */
const LINK_MS = 7 * 86_400_000;

/** A node has so many connections to a mail server. */
const AT_ONCE = 3;

export function Progress({ done, of }: { done: number; of: number }) {
  const text = t('ofMost', { n: number(done), most: number(of) });
  return (
    <label className="import-progress">
      <progress value={done} max={of} />
      <span className="num">{text}</span>
    </label>
  );
}

/** Invites the agents of an import by e-mail, or saves their sign-in links as a file. */
export function InviteImported({ rows }: { rows: readonly AgentRow[] }) {
  const live = useLive();
  const canInvite = useInvitations();
  const active = rows.filter((r) => !r.agent.deactivated && r.agent.id !== live.session.agent.id);
  const added = active.filter((r) => r.change === 'new');
  const [all, setAll] = useState(added.length === 0);
  const [invited] = useState(() => new Set<number>());
  const [progress, setProgress] = useState<{ done: number; of: number } | null>(null);
  const [faults, setFaults] = useState<readonly string[]>([]);
  const closed = useRef(false);
  useEffect(() => () => void (closed.current = true), []);
  const chosen = (all ? active : added).filter((r) => !invited.has(r.row));
  const reachable = chosen.filter((r) => r.agent.email);

  /** A refusal of one agent does not end it, unlike an error that the others would have too. */
  const each = async (list: readonly AgentRow[], run: (r: AgentRow) => Promise<unknown>) => {
    const failed: string[] = [];
    const waiting = list.toReversed();
    let done = 0;
    setFaults([]);
    setProgress({ done, of: list.length });
    const work = async () => {
      while (waiting.length > 0 && !closed.current) {
        const r = waiting.pop()!;
        await run(r).catch((error: unknown) => {
          failed.push(t('agentsRow', { row: r.row, why: invitationError(error) }));
          const own = error instanceof Refusal && (error.details.reason === 'recipient_refused' || error.details.field);
          if (!own) waiting.length = 0;
        });
        setProgress({ done: (done += 1), of: list.length });
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    setFaults(failed);
    setProgress(null);
  };
  const invite = () =>
    each(reachable, async ({ row, agent }) => {
      await live.connection.call('invite_agent', { agent: agent.id, language: locale() });
      invited.add(row);
    });
  const saveLinks = async () => {
    const links = new Map<number, string>();
    await each(chosen, async ({ row, agent }) => {
      const { link } = await live.connection.call('issue_link', {
        agent: agent.id,
        valid_ms: LINK_MS,
        invitation: true,
      });
      links.set(row, `${address()}/login#link=${link}`);
    });
    const lines = chosen.flatMap(({ row, agent: a }) =>
      links.has(row) ? [[a.name, a.login, a.email ?? '', links.get(row)!]] : [],
    );
    if (lines.length > 0 && !closed.current)
      saveCsv(live, 'sign-in-links.csv', csv([['name', 'login', 'email', 'link'], ...lines]));
  };

  if (active.length === 0) return null;
  return (
    <section className="import" aria-labelledby="import-invite">
      <h3 id="import-invite">{s('signInLink')}</h3>
      {added.length > 0 && added.length < active.length && (
        <label className="tick">
          <input type="checkbox" checked={all} disabled={!!progress} onChange={(e) => setAll(e.target.checked)} />{' '}
          {t('agentsAlsoKnown')}
        </label>
      )}
      {!canInvite && <NoInvitations />}
      <p className="hint">{t('agentsLinksMean')}</p>
      {progress ? (
        <Progress {...progress} />
      ) : (
        <div className="row">
          {canInvite && reachable.length > 0 && (
            <button type="button" className="btn pri" onClick={() => void invite()}>
              {t('agentsInvite', { n: number(reachable.length) })}
            </button>
          )}
          {chosen.length > 0 && (
            <button type="button" className="btn" onClick={() => void saveLinks()}>
              {t('agentsSaveLinks', { n: number(chosen.length) })}
            </button>
          )}
        </div>
      )}
      <p role="status">{!progress && invited.size > 0 && t('agentsInvited', { n: number(invited.size) })}</p>
      {faults.length > 0 && (
        <div className="left-out t-bad" tabIndex={0} role="alert">
          <FaultList faults={faults} />
        </div>
      )}
    </section>
  );
}
