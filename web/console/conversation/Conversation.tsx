import type { Row } from '@parley/client';
import { type DragEvent, memo, Suspense, useEffect, useRef, useState } from 'react';
import { t } from '../i18n';
import { mine, resolved, takesPart, ticketsToPick } from '../lists/groups';
import { MergedBanner } from '../merging/lazyMerging';
import { useMergedDrafts } from '../merging/useMergedDrafts';
import { useLive, useLiveState } from '../session/context';
import { allows } from '../session/role';
import { Strips } from '../shell/Strips';
import { SideConversations } from '../side/SideConversations';
import { Icon } from '../ui/Icon';
import { lazyComponent } from '../ui/lazyComponent';
import { rich } from '../ui/rich';
import { pickTicket } from './actions';
import { Composer, type ComposerHandle } from './composer/Composer';
import { Header } from './Header';
import { Timeline } from './timeline/Timeline';

const Colleagues = lazyComponent(
  'lists',
  () => import('./Colleagues'),
  (m) => m.Colleagues,
);
const Deleted = lazyComponent(
  'lists',
  () => import('./Deleted'),
  (m) => m.Deleted,
);

interface Props {
  row: Row;
  /** The seq of the message at which it opens. */
  found: number | undefined;
  toggleCard: () => void;
}

/** One conversation: header, messages and the text field. */
export const Conversation = memo(function Conversation({ row, found, toggleCard }: Props) {
  const live = useLive();
  const own = mine(row, live.session.agent.id);
  const partakes = takesPart(row, live.session.agent.id);
  const accepting = useLiveState((s) => s.accepting.has(row.conv));
  const replies = (own || partakes || accepting) && allows('conversation.reply');
  const composer = useRef<ComposerHandle>(null);
  const [over, setOver] = useState(0);
  useMergedDrafts(row);

  // The server sends the events of conversations that are not the agent's own only while they are followed.
  useEffect(
    () => (own || accepting ? undefined : live.conversations.follow(row.conv)),
    [own, accepting, live, row.conv],
  );

  // A file that is dropped beside the conversation is attached too. The browser would open it.
  useEffect(() => {
    const beside = (e: globalThis.DragEvent) => {
      if (e.defaultPrevented || !e.dataTransfer?.types.includes('Files')) return;
      e.preventDefault();
      if (e.type === 'drop') composer.current?.attach([...e.dataTransfer.files]);
    };
    // Without dragenter, a file that is released just as it enters an element would be refused.
    const types = ['dragenter', 'dragover', 'drop'] as const;
    for (const type of types) window.addEventListener(type, beside);
    return () => types.forEach((type) => window.removeEventListener(type, beside));
  }, []);

  const drop = (e: DragEvent) => {
    if (!e.dataTransfer.types.includes('Files')) return;
    e.preventDefault();
    setOver(0);
    composer.current?.attach([...e.dataTransfer.files]);
  };
  const enter = (by: number) => (e: DragEvent) =>
    e.dataTransfer.types.includes('Files') && setOver((n) => Math.max(0, n + by));
  return (
    <div
      className="pane"
      onDragEnter={enter(1)}
      onDragLeave={enter(-1)}
      onDragOver={(e) => e.preventDefault()}
      onDrop={drop}
    >
      <Header row={row} own={own} toggleCard={toggleCard} write={() => composer.current?.write()} />
      <Refused conv={row.conv} />
      <div className="narrow-strips">
        <Strips writing />
      </div>
      {(row.participants ?? row.invited ?? row.transfers) !== undefined && (
        <Suspense>
          <Colleagues row={row} />
        </Suspense>
      )}
      {row.kind === 'ticket' && row.owner?.id === live.session.agent.id && resolved(row) && <NextTicket />}
      <Timeline key={found} conv={row.conv} row={row} found={found} />
      <Writing conv={row.conv} />
      {row.merged_into && (
        <Suspense>
          <MergedBanner row={row} into={row.merged_into} />
        </Suspense>
      )}
      <SideConversations row={row} />
      {row.deleted_at ? (
        <Suspense>
          <Deleted conv={row.conv} at={row.deleted_at} />
        </Suspense>
      ) : (
        (replies || allows('conversation.note')) && <Composer ref={composer} row={row} own={replies} />
      )}
      {over > 0 && (
        <div className="drop">
          <span>
            <Icon name="clip" /> {t('dropToAttach')}
          </span>
        </div>
      )}
    </div>
  );
});

/** After a ticket: the way to the next one. */
function NextTicket() {
  const live = useLive();
  const n = useLiveState((s) => ticketsToPick(s.queues));
  const [busy, setBusy] = useState(false);
  if (n === 0) return null;
  return (
    <div className="strips">
      <div className="bar info">
        <Icon name="note" />
        <span className="grow">{t('ticketsWait', { n })}</span>
        <button
          type="button"
          className="btn sm"
          disabled={busy}
          onClick={() => (setBusy(true), void pickTicket(live).finally(() => setBusy(false)))}
        >
          {t('nextTicket')}
        </button>
      </div>
    </div>
  );
}

/** Shows why an action on this conversation was refused. */
function Refused({ conv }: { conv: string }) {
  const live = useLive();
  const refused = useLiveState((s) => s.refused);
  if (refused?.conv !== conv) return null;
  return (
    <div className="strips">
      <div className="bar bad" role="alert">
        <Icon name="oct" />
        <span className="grow">{refused.words}</span>
        {refused.again && (
          <button type="button" className="btn sm" onClick={refused.again}>
            {refused.way ?? t('tryAgain')}
          </button>
        )}
        <button
          type="button"
          className="ib sm"
          aria-label={t('close')}
          onClick={() => live.store.set({ refused: null })}
        >
          <Icon name="x" />
        </button>
      </div>
    </div>
  );
}

/**
 * Shows that the customer is typing if the text itself is not shown, and which colleagues are writing or viewing, so
 * that nobody answers twice.
 */
function Writing({ conv }: { conv: string }) {
  const customer = useLiveState((s) => s.typing.has(conv) && !s.peek.has(conv));
  const viewers = useLiveState((s) => s.viewers.get(conv)) ?? [];
  const writing = viewers.filter((v) => v.tab === 'typing');
  const watching = viewers.filter(
    (v, i) =>
      v.tab !== 'typing' && !writing.some((w) => w.id === v.id) && viewers.findIndex((w) => w.id === v.id) === i,
  );
  return (
    <div className="tline">
      {(customer || writing.length > 0) && (
        <span className="dots" aria-hidden="true">
          <i />
          <i />
          <i />
        </span>
      )}
      {customer && <span className="cut">{rich(t('isTyping'), { name: t('customer') })}</span>}
      {[...writing, ...watching].map((v) => (
        <span key={v.id} className="cut viewer">
          <Icon name={v.does === 'isViewing' ? 'eye' : 'note'} className="sm" />{' '}
          {rich(t(v.does), { name: <bdi>{v.name}</bdi> })}
        </span>
      ))}
    </div>
  );
}
