import { type FormEvent, useState } from 'react';
import { t as main } from '../../i18n';
import { useLive } from '../../session/context';
import { useAgents } from '../../session/useAgents';
import { useActiveQueues } from '../../session/useQueues';
import { useAgentSearch } from '../../ui/FindAgent';
import { Sheet, SheetTitle } from '../../ui/Sheet';
import { everyRow } from '../listing';
import type { ListQuery } from '../listTypes';
import { count, t } from '../locales';
import { asRead, each, type Outcome, summary } from './bulk';
import { NotDone } from './ListActions';
import '../../supervise/supervise.css';

/** Whose conversations are moved: those that wait in a queue, or those that an agent has. */
export type Source = { queue: string } | { owner: string };

/**
 * Moves all waiting conversations of a queue, or all of an agent, to a queue or to another agent. Each has its own
 * result.
 */
export function MoveButton({ from, name }: { from: Source; name: string }) {
  const [asks, setAsks] = useState(false);
  const [refused, setRefused] = useState<Outcome['not']>([]);
  const label = t('queue' in from ? 'moveWaitingOf' : 'moveThoseOf', { name });
  return (
    <>
      <button type="button" className="btn sm" aria-label={`${t('moveAll')}: ${name}`} onClick={() => setAsks(true)}>
        {t('moveAll')}
      </button>
      {asks && (
        <MoveSheet
          from={from}
          label={label}
          close={() => setAsks(false)}
          done={(out) => (setAsks(false), setRefused(out.not))}
        />
      )}
      {refused.length > 0 && <NotDone of={refused} close={() => setRefused([])} />}
    </>
  );
}

function MoveSheet({
  from,
  label,
  close,
  done,
}: {
  from: Source;
  label: string;
  close: () => void;
  done: (out: Outcome) => void;
}) {
  const live = useLive();
  const queues = useActiveQueues().filter((q) => !('queue' in from) || q.id !== from.queue);
  const agents = useAgents({ can_reply: true }).agents.filter((a) => !('owner' in from) || a.id !== from.owner);
  const [to, setTo] = useState('');
  const finder = useAgentSearch(to, setTo, { can_reply: true });
  const [anyway, setAnyway] = useState(false);
  const [progress, setProgress] = useState<{ done: number; of: number } | null>(null);
  const [problem, setProblem] = useState('');
  const move = async (e: FormEvent) => {
    e.preventDefault();
    setProblem('');
    setProgress({ done: 0, of: 0 });
    const query: ListQuery = 'queue' in from ? { ...from, status: 'new' } : { ...from, ended: false };
    const rows = await everyRow((cmd, body) => live.command(cmd, body), query).catch(() => null);
    if (!rows?.length) {
      setProgress(null);
      return setProblem(t(rows ? 'noneToMove' : 'listNotLoaded'));
    }
    const queue = queues.some((q) => q.id === to);
    const named = [...queues, ...agents].find((one) => one.id === to)?.name ?? '';
    let n = 0;
    const out = await each(rows, (row) =>
      live
        .command(queue ? 'transfer' : 'assign', {
          ...asRead(row),
          ...(queue ? { queue: to, anyway } : { agent: to, forced: anyway }),
        })
        .finally(() => setProgress({ done: ++n, of: rows.length })),
    );
    live.toast(
      summary(out, (k) =>
        queue ? count('someTransferred', k, { queue: named }) : count('someAssigned', k, { name: named }),
      ),
      { bad: out.not.length > 0 },
    );
    return done(out);
  };
  const options = (of: readonly { id: string; name: string }[]) =>
    of.map((one) => (
      <option key={one.id} value={one.id} dir="auto">
        {one.name}
      </option>
    ));
  return (
    <Sheet label={label} close={close} className="shutq">
      <SheetTitle text={label} close={close} />
      <form onSubmit={(e) => void move(e)}>
        <label>
          {t('moveTo')}
          <select className="in" required value={to} onChange={(e) => finder.change(e.target.value)}>
            <option value="" />
            <optgroup label={main('queues')}>{options(queues)}</optgroup>
            <optgroup label={main('agents')}>{options([...finder.search, ...agents])}</optgroup>
          </select>
        </label>
        <label className="row">
          <input type="checkbox" className="ck" checked={anyway} onChange={(e) => setAnyway(e.target.checked)} />
          <span>{t('moveAnyway')}</span>
        </label>
        {progress && progress.of > 0 && (
          <p role="status" className="meta">
            {t('doneOf', { n: progress.done, of: progress.of })}
          </p>
        )}
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <button type="submit" className="btn pri" disabled={progress !== null || to === ''}>
          {t('moveAll')}
        </button>
      </form>
      {finder.sheet}
    </Sheet>
  );
}
