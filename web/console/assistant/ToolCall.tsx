import { type ReactNode, useEffect, useRef, useState } from 'react';
import { MessageActions } from '../conversation/timeline/MessageActions';
import type { Line } from '../conversation/timeline/timelineItems';
import type { ToolCallItem } from '../conversation/timeline/toolCalls';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { ToolReview } from './ToolReview';
import { ToolProof, ToolStep, ToolText } from './ToolStep';

/**
 * The line of a call in the timeline. It opens to arguments and result. A call that awaits approval is open, and stays
 * so afterwards to show the result. A change that has failed or is unknown starts open.
 */
export function ToolCall({ call, conv, time }: { call: ToolCallItem; conv: string; time: ReactNode }) {
  const [opened, setOpened] = useState<boolean>();
  const head = useRef<HTMLButtonElement>(null);
  const { step, reviewer } = call;
  const awaiting = step.state === 'awaiting_approval';
  if (awaiting && !opened) setOpened(true);
  const open = opened ?? (step.changes === true && (step.state === 'failed' || step.state === 'unknown'));
  return (
    <div className={`tool-call ${awaiting ? 'awaiting' : ''} ${step.state === 'unknown' ? 'unknown' : ''}`}>
      <button
        ref={head}
        type="button"
        className="tool-head"
        data-line={call.key}
        aria-expanded={open}
        aria-disabled={awaiting}
        onClick={() => setOpened(!open)}
      >
        <Icon name={open ? 'cdown' : 'cright'} />
        <span className="vh">{t('toolCall')} </span>
        <ToolStep step={step} /> {time}
      </button>
      {step.state === 'unknown' && (
        <p className="tool-warning" role="note">
          <Icon name="oct" />
          <span>{t('toolUnknownHint')}</span>
        </p>
      )}
      {call.followedUp && step.state !== 'followed_up' && <p>{t('toolFollowedUp')}</p>}
      {open && (
        <>
          {call.arguments && <Part kind="arguments" line={call.arguments} conv={conv} />}
          {!call.arguments && !call.readOnly && <EarlierArguments conv={conv} seq={step.call} />}
          <ToolProof step={call.arguments?.tool} />
          {call.result && <Part kind="result" line={call.result} conv={conv} />}
          {reviewer && <p>{t(reviewer.approved ? 'toolApprovedBy' : 'toolDeclinedBy', { name: reviewer.name })}</p>}
        </>
      )}
      {awaiting && !call.readOnly && <ToolReview call={call} conv={conv} decided={() => head.current?.focus()} />}
    </div>
  );
}

/** Arguments and result are notes, so they are copied, masked and deleted as messages are. */
function Part({ kind, line, conv }: { kind: 'arguments' | 'result'; line: Line; conv: string }) {
  return (
    <div tabIndex={-1} data-line={line.key}>
      <ToolText kind={kind} text={line.text} labels={line.tool?.labels}>
        {line.deleted && <i>{t('messageDeleted')}</i>}
        <MessageActions line={line} conv={conv} />
      </ToolText>
    </div>
  );
}

/** Loads the page of the timeline that has the first note of a call. */
function EarlierArguments({ conv, seq }: { conv: string; seq: number }) {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [problem, setProblem] = useState('');
  useEffect(() => {
    if (online) live.conversations.reach(conv, seq).catch((error: unknown) => setProblem(errorText(error)));
  }, [live, conv, seq, online]);
  return problem && <p className="t-bad">{problem}</p>;
}
