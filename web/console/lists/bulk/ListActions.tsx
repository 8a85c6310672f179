import { type CommandName, ended, type Named, type Refusal } from '@parley/client';
import { Suspense, useState } from 'react';
import { AgentList, leads } from '../../conversation/Assignees';
import { assignRefusal } from '../../conversation/assignRefusal';
import { type LabelChange, ManyLabels } from '../../conversation/properties/Labels';
import { t as main } from '../../i18n';
import { useLive } from '../../session/context';
import { errorText } from '../../session/errorText';
import { allows, allowsSupervisor } from '../../session/role';
import { useActiveQueues } from '../../session/useQueues';
import { lazyComponent } from '../../ui/lazyComponent';
import { PopItem, PopMenu } from '../../ui/PopMenu';
import { Sheet } from '../../ui/Sheet';
import { COUNT_LIMIT, everyRow } from '../listing';
import type { ListQuery, ListRow } from '../listTypes';
import { count, t } from '../locales';
import { useListing } from '../useListing';
import { ANYWAY, asRead, byReason, each, inTurn, type Outcome, summary } from './bulk';
import { DeleteSome, ResolveSome } from './BulkConfirm';
import type { ReplyResult } from './reply';
import { ReplySheet } from './ReplySheet';
import { type Picked, useStillListed } from './selection';

const EraseSome = lazyComponent(
  'privacy',
  () => import('../../privacy/EraseSheet'),
  (m) => m.EraseSome,
);

/**
 * Commands that take a conversation from its agent. They leave out those that an agent has taken since they were
 * selected.
 */
const TAKES = new Set(['resolve', 'delete', 'transfer', 'assign']);

/** The actions for the selected conversations of a list. Each conversation has its own result. */
export function ListActions({
  query,
  picked,
  pick,
}: {
  query: ListQuery;
  picked: Picked;
  pick: (next: Picked) => void;
}) {
  const live = useLive();
  const [listing, state] = useListing(query);
  const { total } = state;
  const queues = useActiveQueues();
  const [progress, setProgress] = useState<{ done: number; of: number } | null>(null);
  const [menu, setMenu] = useState<'queues' | 'agents' | null>(null);
  const [labels, setLabels] = useState(false);
  const [asks, setAsks] = useState<'reply' | 'resolve' | 'delete' | null>(null);
  const [erases, setErases] = useState(false);
  const [refused, setRefused] = useState<{ of: Outcome['not']; anyway?: () => void; way?: string } | null>(null);
  const n = picked.size;
  // The rows are read when they are selected, not when something is done with them: it is done with these, whatever
  // joins the list meanwhile.
  const pickAll = async () => {
    setProgress({ done: 0, of: total });
    try {
      const all = await everyRow((cmd, body) => live.command(cmd, { ...body, ...live.countLimit(1) }), query);
      pick(new Map(all.map((row) => [row.conv, row])));
    } catch {
      live.toast(t('listNotLoaded'), { bad: true });
    }
    setProgress(null);
  };
  const rows = inTurn(picked.values());
  const going = rows.filter((r) => !ended(r));
  // The conversations for which the command is refused stay selected, so that something else can be done with them.
  const run = async (
    told: (n: number) => string,
    cmd: CommandName,
    more: object = {},
    of = rows,
    say: (error: unknown, row: ListRow) => string = errorText,
  ) => {
    setMenu(null);
    setProgress({ done: 0, of: of.length });
    let done = 0;
    const left = new Map<string, ListRow>();
    const overruled: ListRow[] = [];
    const send = (row: ListRow) =>
      live.command(cmd, { ...(TAKES.has(cmd) ? asRead(row) : { conv: row.conv }), ...more });
    const out = await each(
      of,
      (row) => send(row).finally(() => setProgress({ done: ++done, of: of.length })),
      (error, row) => {
        if ((error as Refusal).code !== 'owner_changed') left.set(row.conv, row); // its row is outdated, so it would be refused again
        if (cmd === 'assign' && !('forced' in more) && leads(live) && (error as Refusal).code === 'full')
          overruled.push(row);
        if (cmd === 'transfer' && !('anyway' in more) && ANYWAY.has((error as Refusal).code)) overruled.push(row);
        return say(error, row);
      },
    );
    const listed = out.not.length > 1 || overruled.length > 0;
    const [flag, way] = cmd === 'assign' ? ['forced', t('assignAnyway')] : ['anyway', t('transferAnyway')];
    if (listed)
      setRefused({
        of: out.not,
        way,
        anyway: overruled.length > 0 ? () => void run(told, cmd, { ...more, [flag]: true }, overruled, say) : undefined,
      });
    if (!listed || out.done > 0) live.toast(summary(out, told), { bad: out.not.length > 0 });
    setProgress(null);
    pick(left);
    listing.refresh();
  };
  const replied = ({ sent, repeated, failed }: ReplyResult) => {
    const left = rows.filter((r) => failed.has(r.conv));
    setAsks(null);
    if (left.length > 0)
      setRefused({ of: left.map((r) => ({ number: r.number, why: errorText(failed.get(r.conv)) })) });
    live.toast(t(repeated > 0 ? 'someRepliedBefore' : 'someReplied', { n: sent, repeated }), { bad: left.length > 0 });
    // After Cancel the selection stays, so that the rest can follow.
    if (sent + repeated + left.length === going.length) pick(new Map(left.map((r) => [r.conv, r])));
  };
  const relabel = (change: LabelChange) =>
    void run((k) => count('add' in change ? 'someLabelled' : 'someUnlabelled', k), 'label', change);
  const give = (agent: Named, forced: boolean) => {
    const name = agent.id === live.session.agent.id ? '' : agent.name;
    const told = (k: number) => (name === '' ? count('someAssignedYou', k) : count('someAssigned', k, { name }));
    void run(told, 'assign', { agent: agent.id, ...(forced && { forced }) }, rows, (error, row) =>
      assignRefusal(error, name, row.queue.name),
    );
  };
  const opens = (which: typeof menu, label: string) => (
    <button
      type="button"
      className="btn sm"
      disabled={busy}
      aria-haspopup="menu"
      aria-expanded={menu === which}
      onClick={() => setMenu(menu === which ? null : which)}
    >
      {label}
    </button>
  );
  const busy = progress !== null;
  useStillListed(listing, state, picked, pick, busy || asks === 'reply');
  return (
    <div className="selacts" role="toolbar" aria-label={t('forSelected')}>
      <span className="grow" role="status">
        {busy ? t('doneOf', { n: progress.done, of: progress.of }) : t('selected', { n })}
      </span>
      {n < Math.min(total, COUNT_LIMIT) && (
        <button type="button" className="btn sm" disabled={busy} onClick={() => void pickAll()}>
          {t(total < COUNT_LIMIT ? 'selectAll' : 'selectFirst', { n: Math.min(total, COUNT_LIMIT) })}
        </button>
      )}
      {n > 0 && query.deleted && (
        <button
          type="button"
          className="btn sm"
          disabled={busy}
          onClick={() => void run((k) => count('someRestored', k), 'restore')}
        >
          {t('restore')}
        </button>
      )}
      {n > 0 && query.deleted && allows('conversation.erase') && (
        <button type="button" className="btn sm" disabled={busy} onClick={() => setErases(true)}>
          {main('cmdErase')}
        </button>
      )}
      {n > 0 && !query.deleted && (
        <>
          {allowsSupervisor('conversation.reply') && (
            <button
              type="button"
              className="btn sm"
              disabled={busy || going.length === 0}
              onClick={() => setAsks('reply')}
            >
              {main('reply')}
            </button>
          )}
          {allows('conversation.assign') && (
            <PopMenu
              open={menu === 'queues'}
              setOpen={(on) => setMenu(on ? 'queues' : null)}
              label={main('cmdTransfer')}
              target={opens('queues', main('cmdTransfer'))}
            >
              {queues.map((q) => (
                <PopItem
                  key={q.id}
                  onClick={() =>
                    void run((k) => count('someTransferred', k, { queue: q.name }), 'transfer', { queue: q.id })
                  }
                >
                  <bdi>{q.name}</bdi>
                </PopItem>
              ))}
            </PopMenu>
          )}
          {allows('conversation.assign') && (
            <PopMenu
              open={menu === 'agents'}
              setOpen={(on) => setMenu(on ? 'agents' : null)}
              label={t('assignTo')}
              width={300}
              header={<div className="pmenu-label">{t('assignSome', { n })}</div>}
              target={opens('agents', t('assign'))}
            >
              <AgentList
                rows={rows.filter((r) => r.status !== 'closed')}
                choose={give}
                instead={{ words: t('leaveThem'), run: () => setMenu(null) }}
              />
            </PopMenu>
          )}
          {allows('conversation.resolve') && (
            <button
              type="button"
              className="btn sm"
              disabled={busy || going.length === 0}
              onClick={() => setAsks('resolve')}
            >
              {main('resolve')}
            </button>
          )}
          {allows('conversation.label') && (
            <button type="button" className="btn sm" disabled={busy} onClick={() => setLabels(true)}>
              {t('labels')}
            </button>
          )}
          {allowsSupervisor('conversation.delete') && (
            <button type="button" className="btn sm" disabled={busy} onClick={() => setAsks('delete')}>
              {t('deleteConvs')}
            </button>
          )}
        </>
      )}
      {n > 0 && (
        <button type="button" className="btn sm" disabled={busy} onClick={() => pick(new Map())}>
          {main('clearSelection')}
        </button>
      )}
      {labels && <ManyLabels of={rows} run={relabel} close={() => setLabels(false)} />}
      {asks === 'reply' && <ReplySheet rows={rows} close={() => setAsks(null)} done={replied} />}
      {asks === 'resolve' && (
        <ResolveSome
          rows={going}
          ended={n - going.length}
          run={() => void run((k) => count('someResolved', k), 'resolve', {}, going)}
          close={() => setAsks(null)}
        />
      )}
      {asks === 'delete' && (
        <DeleteSome
          rows={rows}
          run={() => void run((k) => count('someDeleted', k), 'delete')}
          close={() => setAsks(null)}
        />
      )}
      {erases && (
        <Suspense>
          <EraseSome rows={rows} run={(told) => void run(told, 'erase')} close={() => setErases(false)} />
        </Suspense>
      )}
      {refused && <NotDone {...refused} close={() => setRefused(null)} />}
    </div>
  );
}

/**
 * The conversations for which something was refused, by reason. anyway repeats the command for those whose refusal can
 * be overruled; way is its name.
 */
export function NotDone({
  of,
  anyway,
  way = t('transferAnyway'),
  close,
}: {
  of: Outcome['not'];
  anyway?: () => void;
  way?: string;
  close: () => void;
}) {
  return (
    <Sheet label={t('notDoneFor')} close={close}>
      <h2>{t('notDoneFor')}</h2>
      <ul style={{ maxHeight: '50vh', overflow: 'auto', margin: '8px 0 16px' }} tabIndex={0}>
        {byReason(of).map(([why, numbers]) => (
          <li key={why} style={{ marginTop: 8 }}>
            {why}
            <div className="meta num">{numbers.map((n) => `#${n}`).join(', ')}</div>
          </li>
        ))}
      </ul>
      <div className="row" style={{ gap: 8 }}>
        {anyway && (
          <button type="button" className="btn" onClick={() => (close(), anyway())}>
            {way}
          </button>
        )}
        <button type="button" className="btn" data-first onClick={close}>
          {main('close')}
        </button>
      </div>
    </Sheet>
  );
}
