import { useState } from 'react';
import { BLOCK } from '../../client/masked';
import type { ToolCallItem } from '../conversation/timeline/toolCalls';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { allows } from '../session/role';
import { Confirm } from '../ui/Confirm';
import { t } from './locales';
import { ToolProof, ToolText } from './ToolStep';

/** Approves or declines a change. Approval has no key and asks first, in a sheet that Enter cancels. */
export function ToolReview({ call, conv, decided }: { call: ToolCallItem; conv: string; decided: () => void }) {
  const live = useLive();
  const { id, role } = live.session.agent;
  const decides = useLiveState((s) => role !== 'agent' || s.rows.get(conv)?.owner?.id === id);
  const [asking, setAsking] = useState(false);
  const [busy, setBusy] = useState(false);
  if (!decides || !allows('conversation.reply')) return <p>{t('toolWhoDecides')}</p>;
  const review = (approve: boolean) => {
    setBusy(true);
    live.connection
      .call('review_tool_call', { conv, call: call.step.call, approve })
      .then(decided, (error: unknown) => live.toast(errorText(error), { bad: true }))
      .finally(() => setBusy(false));
  };
  // The server cannot send arguments that were deleted or masked, and would cancel the change.
  const removed = call.arguments?.deleted || call.arguments?.text.includes(BLOCK);
  const args = removed ? '' : (call.arguments?.text ?? '');
  return (
    <div className="tool-review">
      <span>{t(removed ? 'toolArgumentsRemoved' : 'toolCustomerConfirmed')}</span>
      <div className="row">
        <button type="button" className="btn sm pri" disabled={busy || args === ''} onClick={() => setAsking(true)}>
          {t('approveToolCall')}
        </button>
        <button type="button" className="btn sm" disabled={busy} onClick={() => review(false)}>
          {t('declineToolCall')}
        </button>
      </div>
      {asking && !removed && (
        <Confirm
          title={t('approveToolCallNamed', { name: call.step.title ?? call.step.name ?? '' })}
          action={t('approveToolCall')}
          run={() => review(true)}
          close={() => setAsking(false)}
        >
          <ToolText kind="arguments" text={args} labels={call.arguments?.tool?.labels} />
          <ToolProof step={call.arguments?.tool} />
          <p>{t('approveToolCallHint')}</p>
        </Confirm>
      )}
    </div>
  );
}
