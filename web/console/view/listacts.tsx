import { Suspense, useState } from 'react';
import { each, type Outcome, summary } from '../live/bulk';
import { everyRow, type ListQuery, type ListRow } from '../live/listing';
import { t as main } from '../speech';
import { count, t } from '../words/lists';
import { leads } from './assign';
import { Confirm } from './confirm';
import { useLive, useLiveState } from './context';
import { type LabelChange, ManyLabels } from './labels';
import { later } from './later';
import { PopItem, PopMenu } from './pop';
import { Sheet } from './sheet';

const EraseSome = later('privacy', () => import('./erase'), (m) => m.EraseSome);

/** What is selected in a list. It can contain rows that the page has not loaded. */
export type Picked = ReadonlyMap<string, ListRow>;

/** The actions for the selected conversations of a list. Each conversation has its own result. */
export function ListActs({ query, total, picked, pick, changed }: { query: ListQuery; total: number; picked: Picked; pick: (next: Picked) => void; changed: () => void }) {
  const live = useLive();
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  const [progress, setProgress] = useState<{ done: number; of: number } | null>(null);
  const [menu, setMenu] = useState(false);
  const [labels, setLabels] = useState(false);
  const [asks, setAsks] = useState(false);
  const [erases, setErases] = useState(false);
  const [refused, setRefused] = useState<Outcome['not']>([]);
  const n = picked.size;
  // The rows are read when they are selected, not when something is done with them: it is done with these, whatever joins the list meanwhile.
  const pickAll = async () => {
    setProgress({ done: 0, of: total });
    try {
      pick(new Map((await everyRow((c, body) => live.connection.request(c, body), query)).map((row) => [row.conv, row])));
    } catch {
      live.toast(t('listNotLoaded'), { bad: true });
    }
    setProgress(null);
  };
  const run = async (told: (n: number) => string, cmd: string, more: object = {}) => {
    setMenu(false);
    setProgress({ done: 0, of: n });
    let done = 0;
    const out = await each([...picked.values()], (row) => live.command(cmd, { conv: row.conv, ...more }).finally(() => setProgress({ done: ++done, of: n })));
    live.toast(summary(out, told), { bad: out.not.length > 0 });
    if (out.not.length > 1) setRefused(out.not);
    setProgress(null);
    pick(new Map());
    changed();
  };
  const relabel = (change: LabelChange) => void run((k) => count('add' in change ? 'someLabelled' : 'someUnlabelled', k), 'label', change);
  const busy = progress !== null;
  return (
    <div className="selacts" role="toolbar" aria-label={t('forSelected')}>
      <span className="grow" role="status">{busy ? t('doneOf', { n: progress.done, of: progress.of }) : t('selected', { n })}</span>
      {n < total && <button type="button" className="btn sm" disabled={busy} onClick={() => void pickAll()}>{t('selectAll', { n: total })}</button>}
      {n > 0 && query.deleted && <button type="button" className="btn sm" disabled={busy} onClick={() => void run((k) => count('someRestored', k), 'restore')}>{t('restore')}</button>}
      {n > 0 && query.deleted && <button type="button" className="btn sm" disabled={busy} onClick={() => setErases(true)}>{main('cmdErase')}</button>}
      {n > 0 && !query.deleted && (
        <>
          <PopMenu
            open={menu}
            setOpen={setMenu}
            label={main('cmdTransfer')}
            target={<button type="button" className="btn sm" disabled={busy} aria-haspopup="menu" aria-expanded={menu} onClick={() => setMenu(!menu)}>{main('cmdTransfer')}</button>}
          >
            {queues.map((q) => <PopItem key={q.id} onClick={() => void run((k) => count('someTransferred', k, { queue: q.name }), 'transfer', { queue: q.id })}><bdi>{q.name}</bdi></PopItem>)}
          </PopMenu>
          <button type="button" className="btn sm" disabled={busy} onClick={() => void run((k) => count('someResolved', k), 'resolve')}>{main('resolve')}</button>
          <button type="button" className="btn sm" disabled={busy} onClick={() => setLabels(true)}>{t('labels')}</button>
          {leads(live) && <button type="button" className="btn sm" disabled={busy} onClick={() => setAsks(true)}>{t('deleteConvs')}</button>}
        </>
      )}
      {n > 0 && <button type="button" className="btn sm" disabled={busy} onClick={() => pick(new Map())}>{main('clearSelection')}</button>}
      {labels && <ManyLabels of={[...picked.values()]} run={relabel} close={() => setLabels(false)} />}
      {asks && (
        <Confirm title={count('deleteSomeAsk', n)} action={t('deleteConvs')} run={() => void run((k) => count('someDeleted', k), 'delete')} close={() => setAsks(false)}>
          <p>{t('deleteSomeMeans')}</p>
        </Confirm>
      )}
      {erases && <Suspense><EraseSome n={n} run={(told) => void run(told, 'erase')} close={() => setErases(false)} /></Suspense>}
      {refused.length > 0 && <NotDone of={refused} close={() => setRefused([])} />}
    </div>
  );
}

/** The conversations for which something was refused, each with the reason. */
export function NotDone({ of, close }: { of: Outcome['not']; close: () => void }) {
  return (
    <Sheet label={t('notDoneFor')} close={close}>
      <h2>{t('notDoneFor')}</h2>
      <ul style={{ maxHeight: '50vh', overflow: 'auto' }} tabIndex={0}>{of.map(({ number, why }) => <li key={number}>#{number}: {why}</li>)}</ul>
      <button type="button" className="btn" onClick={close}>{main('close')}</button>
    </Sheet>
  );
}
