import type { Row } from '@parley/client';
import {
  type ClipboardEvent,
  type KeyboardEvent,
  type Ref,
  Suspense,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { useLocation, useNavigationType } from 'react-router';
import { blank } from '../../../kit/blank';
import { ComposerTools, useAssisted } from '../../assistant/lazyAssistant';
import { ReplyBlocked, TimeLeft } from '../../channels/lazyChannel';
import { useReplyBlocked } from '../../channels/useReplyBlocked';
import { clock } from '../../format/clock';
import { length } from '../../format/text';
import { number, t } from '../../i18n';
import { CommandKeys, perform, useCommand, usePrefs, useTip } from '../../keyboard/KeyListener';
import { useFilter } from '../../lists/FilterButton';
import { heldByOther, asked, owns, parked, resolved, takes } from '../../lists/groups';
import { replyOutlastsMerge } from '../../merging/useMergedDrafts';
import { useLive, useLiveState, useNow } from '../../session/context';
import { allows, allowsCommand, masksContacts } from '../../session/role';
import { useCopies } from '../../side/useCopies';
import { Whisper } from '../../supervise/lazyState';
import { Copy } from '../../ui/Copy';
import { focusPane } from '../../ui/focus';
import { Icon } from '../../ui/Icon';
import { Keys, MAC } from '../../ui/Keys';
import { lazyComponent } from '../../ui/lazyComponent';
import { touch, usePhone } from '../../ui/mediaQuery';
import { PopItem, PopMenu } from '../../ui/PopMenu';
import { rich } from '../../ui/rich';
import { resolveAndContinue } from '../resolveAndContinue';
import { conversationLabel, recipientOf } from '../rows';
import { useAwaited } from '../useReturning';
import { whisper } from '../whisper';
import type { Mode } from './drafts';
import { EmojiButton } from './EmojiButton';
import { enterSends } from './enterSends';
import { FileInput } from './FileInput';
import type { Inserts } from './InsertLists';
import { usePublishReplyTarget } from './replyTarget';
import { ReplyToAll } from './ReplyToAll';
import { escaped } from './typeAhead';
import { useDraft } from './useDraft';
import { useConcurrentReply, useSubmit } from './useSubmit';
import { useReplyToAll } from './useReplyToAll';
import { useTray } from './useTray';

const InsertLists = lazyComponent(
  'canned',
  () => import('./InsertLists'),
  (m) => m.InsertLists,
);
const Formatting = lazyComponent(
  'canned',
  () => import('./Formatting'),
  (m) => m.Formatting,
);
const Tray = lazyComponent(
  'main',
  () => import('./Tray'),
  (m) => m.Tray,
);
const Asked = lazyComponent(
  'lists',
  () => import('../Colleagues'),
  (m) => m.Asked,
);
const JoinQueue = lazyComponent(
  'lists',
  () => import('./JoinQueue'),
  (m) => m.JoinQueue,
);
const Plus = lazyComponent(
  'main',
  () => import('./PlusSheet'),
  (m) => m.PlusSheet,
);

/** The length of the text is shown when fewer characters than this remain. */
const SHOW_COUNT = 500;

export interface ComposerHandle {
  attach: (files: File[]) => void;
  /** Focuses the reply field as soon as the conversation is assigned to this agent. */
  write: () => void;
}

interface Props {
  row: Row;
  /**
   * The conversation is assigned to this agent, or the agent takes part, and can reply. Others can only write notes.
   */
  own: boolean;
  ref: Ref<ComposerHandle>;
}

/**
 * The fields for replies and notes. Each has its own draft and files, which are kept while another conversation is
 * open.
 */
export function Composer({ row, own, ref }: Props) {
  const live = useLive();
  const phone = usePhone();
  const sendsOnEnter = enterSends(usePrefs(), row);
  const sendKeys = sendsOnEnter ? ['↵'] : [MAC ? '⌘' : 'Ctrl', '↵'];
  const tip = useTip();
  const filter = useFilter();
  const assisted = useAssisted();
  const [wanted, setMode] = useState<Mode>(() => live.drafts.mode(row.conv));
  const box = useRef<HTMLTextAreaElement>(null);
  // A colleague may get the conversation in the middle of a sentence. What is typed on stays in the reply, which is not
  // sent.
  const [owned, setOwned] = useState(own);
  const [finishes, setFinishes] = useState(false);
  // A parked conversation that wakes has no agent for a moment, so even an empty field keeps the focus.
  const [wasParked, setWasParked] = useState(parked(row));
  if (wasParked !== parked(row)) setWasParked(parked(row));
  const wakes = wasParked && row.status === 'new';
  if (owned !== own) {
    setOwned(own);
    setFinishes(
      !own &&
        wanted === 'reply' &&
        box.current !== null &&
        box.current === document.activeElement &&
        (box.current.value !== '' || wakes),
    );
  }
  const mode: Mode = !allows('conversation.note') ? 'reply' : own || finishes ? wanted : 'note';
  const note = mode === 'note';
  const limits = useLiveState((s) => s.limits);
  const draft = useDraft(row.conv, mode, own, wanted);
  const tray = useTray(row.conv, mode);
  const files = useRef<HTMLInputElement>(null);
  const navigated = useNavigationType() !== 'POP';
  const { state } = useLocation() as { state: { compose?: boolean; stay?: boolean } | null };

  const to = (next: Mode) => () => {
    const focus = () => {
      const at = box.current;
      at?.focus();
      // A field that was filled by the page has its cursor at the start; move it to the end of the text.
      if (at?.selectionEnd === 0) at.setSelectionRange(at.value.length, at.value.length);
    };
    setMode(next);
    if (next === mode)
      focus(); // at once: somebody who has clicked Accept may be typing
    else requestAnimationFrame(focus);
  };
  // The response to the command may arrive before the event that assigns the conversation.
  const soon = useRef(false);
  const write = () => {
    soon.current = !own;
    if (own && !escaped(row.conv)) to(wanted)();
  };
  const onNavigate = useEffectEvent(() => {
    if (state?.compose) write();
  });
  useEffect(() => onNavigate(), [state]);
  const onOwnChange = useEffectEvent(() => {
    if (soon.current) write();
  });
  useEffect(() => onOwnChange(), [own]);
  // Opening a conversation focuses the reply field, except when moving through the list by keyboard and after a page
  // load.
  const onOpen = useEffectEvent(() => {
    if (own && navigated && !state?.stay && !touch()) write();
  });
  useEffect(() => onOpen(), []);
  // The text would go to different readers than before, so the field loses the focus and the agent has to look first.
  const was = useRef(own);
  const onReadersChange = useEffectEvent(() => {
    if (was.current === own) return;
    was.current = own;
    if (finishes) return;
    if (own ? wanted === 'note' && draft.text === '' : wanted === 'reply') {
      setMode('reply');
      if (box.current === document.activeElement) leaveField(box.current);
    }
  });
  useLayoutEffect(() => onReadersChange(), [own]);
  useImperativeHandle(ref, () => ({ attach: tray.add, write }));
  useGrow(box, draft.text);

  const count = length(draft.text);
  const channel = note ? undefined : row.messaging;
  const replyBlocked = useReplyBlocked(row.messaging);
  const blocked = replyBlocked && !note;
  const most = Math.min(limits.text, channel?.capabilities.max_length ?? Infinity);
  const noFiles = channel?.capabilities.max_file_bytes === 0;
  const over = count > most;
  const ready = (own || note) && !blocked && (!blank(draft.text) || tray.files.length > 0) && !over && !tray.busy;
  const other = useConcurrentReply(row.conv, note ? 0 : draft.since);
  // Supervisors can write to the agent of the conversation only. The note stays for that agent if another one gets the
  // conversation.
  const self = live.session.agent;
  const { only } = draft;
  const agent = only ?? (self.role !== 'agent' && row.owner?.id !== self.id && !resolved(row) ? row.owner : undefined);
  const whispered = whisper(live.thread(row.conv).events, self.id);
  const [heard, setHeard] = useState(0);
  const lists = useRef<Inserts>(null);
  const copies = !masksContacts() && row.kind === 'ticket' && row.mail && row.copies?.length ? row.copies : undefined;
  const [toAll, setToAll] = useReplyToAll(row.conv, copies);
  const cc = toAll ? copies : undefined;
  usePublishReplyTarget(own && !replyBlocked, { conv: row.conv, cc });
  const added = useCopies(row, !note, cc);
  const { submit, problem } = useSubmit(row.conv, mode, draft, tray, {
    ready,
    over,
    concurrentSeq: other?.seq ?? 0,
    to: note ? only : undefined,
    takeCopies: added.take,
    box,
  });
  const early = useRef(false);
  const [canned, setCanned] = useState(false);
  const [plus, setPlus] = useState(false);
  // The button is disabled once the message is sent, so the focus moves to the field for the next one.
  const press = () => {
    if (submit()) box.current?.focus();
  };
  const sendResolve = () => {
    if (!submit()) return;
    leaveField(box.current);
    void resolveAndContinue(live, row, filter);
  };
  const resolves = own && allows('conversation.resolve') && !note && owns(row, live.session.agent.id);
  useCommand('reply', own ? to('reply') : null);
  useCommand('note', to('note'));
  useCommand('attach', () => files.current?.click());
  // With the focus on a row of the list, the agent may mean that conversation.
  useCommand(
    'sendResolve',
    resolves && ready ? () => !document.activeElement?.closest('.listpane') && sendResolve() : null,
  );

  const keys = (e: KeyboardEvent) => {
    if (lists.current?.keys(e)) return;
    const mod = MAC ? e.metaKey : e.ctrlKey;
    const enter = e.key === 'Enter' && !e.altKey;
    // The canned responses are not loaded yet; once they are, they decide what Enter does.
    if (enter && finishes) void (e.preventDefault(), leaveField(box.current));
    else if (enter && (mod || sendsOnEnter) && !lists.current && /(^|\s)\/\S*$/.test(draft.text))
      void (e.preventDefault(), (early.current = true));
    else if (enter && !mod && !lists.current && note && /^@\S*$/.test(draft.text)) e.preventDefault();
    else if (enter && mod && !e.shiftKey) void (e.preventDefault(), submit());
    else if (enter && !mod && !e.shiftKey && sendsOnEnter && !matchMedia('(pointer: coarse)').matches)
      void (e.preventDefault(), submit());
    else if (e.key === 'Escape') focusPane(e.currentTarget);
    else if (e.key === 'PageUp' || e.key === 'PageDown')
      void (e.preventDefault(), scrollLog(e.currentTarget, e.key === 'PageUp' ? -1 : 1));
    else if (e.key === 'ArrowUp' && draft.text === '' && !mod && !e.shiftKey)
      void (lastOwn(e.currentTarget) && e.preventDefault());
  };
  const paste = (e: ClipboardEvent) => {
    const list = [...e.clipboardData.files];
    // A table copied from a spreadsheet includes an image of itself; the text is pasted in that case.
    if (list.length > 0 && e.clipboardData.getData('text/plain') === '') void (e.preventDefault(), tray.add(list));
  };
  const insert = (text: string) => {
    const at = box.current;
    if (!at) return;
    at.focus();
    at.setRangeText(text, at.selectionStart, at.selectionEnd, 'end');
    draft.change(at.value);
  };
  const { name, email } = recipientOf(row);
  // The card of such a chat shows an address, to which no reply goes.
  const lacksAddress = Boolean(row.email) && !email && !row.messaging;
  const text = (
    <textarea
      ref={box}
      rows={1}
      dir={draft.text === '' ? undefined : 'auto'}
      aria-label={note ? t('noteForTeam') : name ? t('replyTo', { name }) : t('replyToCustomer')}
      placeholder={
        note
          ? only
            ? t('onlyForMeans', { name: only.name })
            : phone
              ? t('noteForTeam')
              : t('onlyTeamReads')
          : phone || name === '' || name.length > 28
            ? t('writeMessage')
            : t('writeTo', { name })
      }
      value={draft.text}
      onChange={(e) => {
        // A note that is being written stays a note when the conversation is assigned to this agent; otherwise the
        // customer would read the rest.
        if (note) setMode('note');
        early.current = false;
        draft.change(e.target.value);
      }}
      onKeyDown={keys}
      onKeyUp={() => lists.current?.look()}
      onClick={() => lists.current?.look()}
      onPaste={paste}
      onBlur={() => (setFinishes(false), draft.quiet(), lists.current?.close())}
    />
  );
  return (
    <>
      {!own &&
        !row.merged_into &&
        (asked(row, live.session.agent.id) ? (
          <Suspense>
            <Asked row={row} />
          </Suspense>
        ) : (
          <ReadOnly row={row} />
        ))}
      {!own && draft.reply.trim() !== '' && <Unsent text={draft.reply} drop={draft.drop} />}
      {blocked && (
        <Suspense>
          <ReplyBlocked row={row} />
        </Suspense>
      )}
      {!note && row.unreachable && (
        <div className="bar warn ro" role="status" style={{ marginBottom: 8 }}>
          <Icon name="warn" className="sm" />
          <span>{t(email ? 'unreachableNoMail' : 'unreachableNoAddress')}</span>
        </div>
      )}
      {!note && (draft.text !== '' || tray.entries.length > 0) && replyOutlastsMerge(live, row) && (
        <div className="bar warn ro" role="alert" style={{ marginBottom: 8 }}>
          <Icon name="warn" className="sm" />
          <span>{t('replyAfterUnmerge', { conversation: conversationLabel(row) })}</span>
        </div>
      )}
      {other && <RivalStrip name={other.name} at={other.at} />}
      {whispered && whispered.seq > heard && <Whisper of={whispered} close={() => setHeard(whispered.seq)} />}
      {added.fields}
      <div className={`comp ${note ? 'is-note' : ''}`}>
        <Suspense>
          <InsertLists
            ref={lists}
            row={row}
            note={note}
            box={box}
            draft={draft}
            early={early}
            sheet={canned}
            setSheet={setCanned}
          />
        </Suspense>
        <div className="tabs">
          <div role="tablist" aria-label={t('composerMode')} className="row" style={{ gap: 2 }}>
            {own && (
              <Tab on={!note} name={t('reply')} icon="reply" tip={tip('reply', t('reply'))} press={to('reply')} />
            )}
            {allows('conversation.note') && (
              <Tab on={note} name={t('note')} icon="note" tip={tip('note', t('note'))} press={to('note')} />
            )}
          </div>
          <span className="meta grow" role="status">
            {draft.saved}
          </span>
          {note && agent && (
            <button
              type="button"
              className="chip only"
              aria-pressed={only !== undefined}
              title={t('onlyForMeans', { name: agent.name })}
              onClick={() => draft.choose(only ? undefined : agent)}
            >
              <span className="cut">{t('onlyFor', { name: agent.name })}</span>
            </button>
          )}
          {note && !only && draft.saved === '' && (
            <span className="meta row" style={{ gap: 4 }}>
              <Icon name="lock" className="sm" />
              {t('teamOnly')}
            </span>
          )}
          {!note && (row.kind === 'ticket' || lacksAddress) && !row.unreachable && draft.saved === '' && (
            <span className="meta cut" title={t(row.mail ? 'alsoByMail' : 'onlyInChat')}>
              {t(row.mail ? 'alsoByMail' : 'onlyInChat')}
            </span>
          )}
          {added.button}
          {channel?.window_until !== undefined && !blocked && (
            <Suspense>
              <TimeLeft until={channel.window_until} />
            </Suspense>
          )}
          {count > most - SHOW_COUNT && (
            <span className={`meta cnt ${over ? 'over' : ''}`} role="status">
              {t('ofMost', { n: number(count), most: number(most) })}
            </span>
          )}
        </div>
        {!note && row.recipient && email && (
          <p className="recipient">
            {t('mailHeaderTo')} <bdi className="meta">{email}</bdi>
          </p>
        )}
        {copies && !note && <ReplyToAll copies={copies} on={toAll} set={setToAll} />}
        {assisted && own && !note && (
          <Suspense>
            <ComposerTools conv={row.conv} draft={draft} box={box} />
          </Suspense>
        )}
        {!phone && text}
        {tray.entries.length > 0 && (
          <Suspense>
            <Tray tray={tray} />
          </Suspense>
        )}
        {problem !== '' && (
          <div className="err" role="alert">
            <Icon name="oct" className="sm" />
            {problem}
          </div>
        )}
        <FileInput ref={files} add={tray.add} />
        {phone ? (
          <div className="line">
            <button
              type="button"
              className="ib"
              aria-label={t('attachOrEmoji')}
              aria-haspopup="dialog"
              onClick={() => setPlus(true)}
            >
              <Icon name="plus" className="lg" />
            </button>
            {plus && (
              <Suspense>
                <Plus
                  close={() => setPlus(false)}
                  attach={() => files.current?.click()}
                  insert={insert}
                  canned={() => setCanned(true)}
                  after={resolves && ready ? sendResolve : undefined}
                />
              </Suspense>
            )}
            {text}
            <button
              type="button"
              className={`ib go ${note ? 'note' : ''}`}
              aria-label={note ? t('addNote') : t('send')}
              disabled={!ready}
              onClick={() => void submit()}
            >
              <Icon name="up" className="lg" />
            </button>
          </div>
        ) : (
          <div className="tools">
            <button
              type="button"
              className="ib sm"
              aria-label={t('attachFile')}
              title={noFiles ? t('noFilesInChannel') : tip('attach', t('attachFile'))}
              disabled={noFiles}
              onClick={() => files.current?.click()}
            >
              <Icon name="clip" />
            </button>
            <EmojiButton insert={insert} />
            {allows('canned_response.read') && (
              <button
                type="button"
                className="ib sm"
                aria-label={t('cannedResponses')}
                title={t('cannedResponses')}
                onClick={() => setCanned(true)}
              >
                <Icon name="slash" />
              </button>
            )}
            <Suspense>
              <Formatting box={box} />
            </Suspense>
            <span className="end">
              {note ? (
                <button type="button" className="btn note" disabled={!ready} onClick={press}>
                  {t('addNote')} <Keys keys={sendKeys} />
                </button>
              ) : (
                <Send keys={sendKeys} ready={ready} submit={press} after={resolves ? sendResolve : undefined} />
              )}
            </span>
          </div>
        )}
      </div>
    </>
  );
}

/** Moves the focus from the text field to its pane, where letters are commands. */
function leaveField(field: HTMLElement | null): void {
  if (field) focusPane(field);
}

function scrollLog(from: EventTarget & Element, by: number): void {
  const log = from.closest('.pane')?.querySelector('.log');
  log?.scrollBy({ top: by * log.clientHeight * 0.85 });
  // The timeline detects scrolling by the user from input events, which do not occur here.
  log?.dispatchEvent(new CustomEvent('hand'));
}

/** Focuses the agent's own last message, where C copies it. */
function lastOwn(from: EventTarget & Element): boolean {
  const all = from.closest('.pane')?.querySelectorAll<HTMLElement>('.log .m.out:not(.with)[data-line]') ?? [];
  const last = all[all.length - 1];
  last?.focus();
  return last !== undefined;
}

function Tab({
  on,
  name,
  icon,
  tip,
  press,
}: {
  on: boolean;
  name: string;
  icon: 'reply' | 'note';
  tip: string;
  press: () => void;
}) {
  return (
    <button type="button" className="tab" role="tab" aria-selected={on} title={tip} onClick={press}>
      <Icon name={icon} className="sm" />
      {name}
    </button>
  );
}

function ReadOnly({ row }: { row: Row }) {
  const { id, role } = useLive().session.agent;
  const awaited = useAwaited(row);
  const may = useLiveState((s) => takes(s.queues, row));
  const manages = useLiveState((s) => s.queues?.find((q) => q.id === row.queue.id)?.manages);
  const ownerless = row.status === 'new' || row.status === 'bot';
  const words =
    row.status === 'closed'
      ? t('closedMeans')
      : !may && (ownerless || resolved(row))
        ? t('readOnlyNot', { queue: row.queue.name })
        : resolved(row)
          ? heldByOther(row, { id, role })
            ? rich(t('resolvedByOther'), { name: <bdi>{row.owner!.name}</bdi> })
            : t('resolvedMeans')
          : awaited !== undefined
            ? t(awaited === id ? 'returnsToYouMeans' : 'returnsMeans')
            : ownerless
              ? t(row.status === 'bot' ? 'botMeans' : 'newMeans')
              : row.owner
                ? rich(t('readOnlyHas'), { name: <bdi>{row.owner.name}</bdi> })
                : t('readOnly');
  const phone = usePhone();
  const leads = row.status !== 'closed' && !resolved(row) && role !== 'agent' && allowsCommand('takeOver');
  const follows = leads && may && row.status !== 'new' && row.owner;
  return (
    <div className="bar info ro" style={{ marginBottom: 8 }}>
      <Icon name="lock" className="sm" />
      <span>{words}</span>
      {follows && (
        <button type="button" className="btn sm" onClick={() => perform('takeOver')}>
          {t('takeOver')}
        </button>
      )}
      {leads && !may && manages && (
        <Suspense>
          <JoinQueue row={row} />
        </Suspense>
      )}
      {phone && ownerless && may && (
        <button type="button" className="btn sm pri" onClick={() => perform('take')}>
          {t(row.status === 'bot' ? 'openFromBot' : 'pick')}
        </button>
      )}
      {phone && resolved(row) && may && allowsCommand('reopen') && (
        <button type="button" className="btn sm" onClick={() => perform('reopen')}>
          {t('reopen')}
        </button>
      )}
    </div>
  );
}

/** A reply that was not sent before the conversation was reassigned or ended. */
function Unsent({ text, drop }: { text: string; drop: () => void }) {
  return (
    <div className="bar warn ro" style={{ marginBottom: 8 }}>
      <Icon name="reply" className="sm" />
      <span className="cut grow" title={text}>
        {rich(t('answerNotSent'), { text: <bdi>{text}</bdi> })}
      </span>
      <Copy text={text} what={t('yourAnswer')} />
      <button type="button" className="ib" aria-label={t('discardAnswer')} title={t('discard')} onClick={drop}>
        <Icon name="x" className="sm" />
      </button>
    </div>
  );
}

interface SendProps {
  keys: string[];
  ready: boolean;
  submit: () => void;
  after?: () => void;
}

/** The Send button and a menu of what to do after sending. Each item has a keyboard shortcut. */
function Send({ keys, ready, submit, after }: SendProps) {
  const [open, setOpen] = useState(false);
  const send = (
    <button type="button" className="btn pri" disabled={!ready} onClick={submit}>
      {t('send')} <Keys keys={keys} />
    </button>
  );
  if (!after) return send;
  return (
    <span className="split">
      {send}
      <PopMenu
        open={open}
        setOpen={setOpen}
        label={t('afterSending')}
        end
        width={250}
        target={
          <button
            type="button"
            className="btn pri"
            disabled={!ready}
            aria-label={t('afterSending')}
            title={t('afterSending')}
            aria-haspopup="menu"
            aria-expanded={open}
            onClick={() => setOpen(!open)}
          >
            <Icon name="cdown" className="sm" />
          </button>
        }
      >
        <PopItem
          left={<Icon name="check" />}
          right={<CommandKeys id="sendResolve" />}
          onClick={() => (setOpen(false), after())}
        >
          {t('sendAndResolve')}
        </PopItem>
      </PopMenu>
    </span>
  );
}

function RivalStrip({ name, at }: { name: string; at: number }) {
  const now = useNow(1_000);
  const ago = now - at;
  const time = ago < 60_000 ? `${Math.round(ago / 1000)} s` : clock(ago);
  const when = (
    <span aria-hidden="true" className="num">
      {ago < 1_500 ? t('justNow') : t('ago', { time })}
    </span>
  );
  return (
    <div className="bar warn ro" role="status" style={{ marginBottom: 8 }}>
      <Icon name="user" className="sm" />
      <span>{rich(t('rivalAnswered'), { name: <bdi>{name}</bdi>, when })}</span>
    </div>
  );
}

/** Whether the styles size the field (lists/list.css). Measuring it on each key press would cause a second layout. */
const GROWS_BY_ITSELF = CSS.supports('field-sizing', 'content');

/** Makes the field as high as its text, up to 40 % of the pane. */
function useGrow(box: React.RefObject<HTMLTextAreaElement | null>, text: string) {
  useLayoutEffect(() => {
    const at = box.current;
    if (!at || GROWS_BY_ITSELF) return;
    at.style.height = 'auto';
    const pane = at.closest('.pane')?.clientHeight ?? 600;
    const most = Math.max(66, Math.round(pane * 0.4));
    at.style.height = `${Math.min(most, at.scrollHeight)}px`;
    at.style.overflowY = at.scrollHeight > most ? 'auto' : 'hidden';
  }, [box, text]);
}
