import { type FormEvent, useEffect, useMemo, useState } from 'react';
import { useSearchParams } from 'react-router';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { Icon } from '../ui/Icon';
import { Sheet } from '../ui/Sheet';
import { DisplayLinks } from './DisplayLinks';
import { t } from './locales';

/** How often the agents of the queues are read. A wallboard stays open for days. */
const EVERY_MS = 5 * 60_000;

/** The queues that a wallboard shows, and the agents who serve them. */
export interface Team {
  name: string;
  queues: ReadonlySet<string>;
  /** undefined until they are known. */
  agents: ReadonlySet<string> | undefined;
}

/** Returns the team in the address; undefined: the wall shows all queues. */
export function useTeam(search: URLSearchParams): Team | undefined {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const members = useLiveState((s) => s.properties)?.members;
  const [name, ids] = [search.get('team') ?? '', search.get('queues')];
  useAgents(ids ? { queues: ids.split(','), limit: 200, all: true } : null);
  useEffect(() => {
    if (!ids || !online) return;
    const read = () => void live.refresh().catch(() => {});
    read();
    const timer = setInterval(read, EVERY_MS);
    return () => clearInterval(timer);
  }, [live, ids, online]);
  return useMemo(() => {
    if (!ids) return undefined;
    const queues = ids.split(',');
    return { name, queues: new Set(queues), agents: members && new Set(queues.flatMap((q) => members[q] ?? [])) };
  }, [name, ids, members]);
}

/** Returns the address of this wall, with its team and options, showing only the agents who accept conversations. */
export function useAcceptingLink(): string {
  const next = new URLSearchParams(useSearchParams()[0]);
  next.delete('view');
  next.set('state', 'accepting');
  return `/wall?${next}`;
}

/** Says whose figures the wall shows, and chooses a team. */
export function TeamButton({
  team,
  show,
}: {
  team: Team | undefined;
  show: (name: string, queues: readonly string[]) => void;
}) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn sm" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <bdi className="cut">{team ? team.name || t('aTeam') : main('allQueues')}</bdi>
        <Icon name="cdown" className="sm" />
      </button>
      {open && <TeamSheet team={team} show={(...to) => (setOpen(false), show(...to))} close={() => setOpen(false)} />}
    </>
  );
}

function TeamSheet({
  team,
  show,
  close,
}: {
  team: Team | undefined;
  show: (name: string, queues: readonly string[]) => void;
  close: () => void;
}) {
  const queues = useLiveState((s) => s.queues) ?? [];
  const [name, setName] = useState(team?.name ?? '');
  const [picked, setPicked] = useState(team?.queues ?? new Set<string>());
  const toggle = (id: string) => {
    const next = new Set(picked);
    if (!next.delete(id)) next.add(id);
    setPicked(next);
  };
  const ids = queues.map((q) => q.id).filter((id) => picked.has(id));
  const save = (e: FormEvent) => {
    e.preventDefault();
    show(name.trim(), ids);
  };
  return (
    <Sheet label={t('teamWall')} close={close}>
      <h2>{t('teamWall')}</h2>
      <p className="meta">{t('teamWallMeans')}</p>
      <form className="wteam" onSubmit={save}>
        <label>
          {t('teamName')}
          <input className="in" dir="auto" maxLength={100} value={name} onChange={(e) => setName(e.target.value)} />
        </label>
        <fieldset>
          <legend>{t('queues')}</legend>
          {queues.map((q) => (
            <label key={q.id} className="row">
              <input type="checkbox" checked={picked.has(q.id)} onChange={() => toggle(q.id)} />
              <bdi>{q.name}</bdi>
            </label>
          ))}
        </fieldset>
        <div className="row">
          <button type="submit" className="btn pri" disabled={picked.size === 0}>
            {t('showTeam')}
          </button>
          {team && (
            <button type="button" className="btn" onClick={() => show('', [])}>
              {main('allQueues')}
            </button>
          )}
        </div>
      </form>
      <DisplayLinks name={name.trim()} queues={ids} />
    </Sheet>
  );
}
