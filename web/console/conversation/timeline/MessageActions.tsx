import { Suspense } from 'react';
import { TranslateButton, useAssisted } from '../../assistant/lazyAssistant';
import { DeleteQuestion } from '../../channels/lazyChannel';
import { t } from '../../lists/locales';
import { useLive, useLiveState } from '../../session/context';
import { errorText } from '../../session/errorText';
import { allows } from '../../session/role';
import { useCanForward } from '../../side/useCanForward';
import { Confirm } from '../../ui/Confirm';
import { Copy } from '../../ui/Copy';
import { Icon } from '../../ui/Icon';
import { deleteQuestion } from './deleteQuestion';
import { type Line, translatable } from './timelineItems';

/** How long authors can delete their messages (docs/internals/rules.md, F45). */
const DELETE_MS = 15 * 60_000;

/** What can be done with one message: copy its text, forward or translate it, mask a part, and delete it. */
export function MessageActions({ line, conv }: { line: Line; conv: string }) {
  const live = useLive();
  const assisted = useAssisted();
  const canForward = useCanForward(conv) && line.side !== 'note' && line.seq > 0 && !line.deleted;
  const may =
    allows('message.delete') &&
    line.seq > 0 &&
    !line.readOnly &&
    !line.deleted &&
    (live.session.agent.role !== 'agent' || (line.own && live.now() - line.at < DELETE_MS));
  return (
    <span className="lacts">
      {line.text !== '' && <Copy text={line.text} what={t('theMessage')} />}
      {canForward && (
        <button
          type="button"
          className="ib"
          aria-label={t('forwardMessage')}
          title={t('forwardMessage')}
          onClick={() => live.store.set({ forwarding: { conv, quote: line.seq } })}
        >
          <Icon name="forward" className="sm" />
        </button>
      )}
      {assisted && translatable(line) && (
        <Suspense>
          <TranslateButton conv={conv} seq={line.seq} />
        </Suspense>
      )}
      {allows('message.redact') && !line.readOnly && line.seq > 0 && (line.text || line.quoted) && (
        <button
          type="button"
          className="ib"
          aria-label={t('maskText')}
          title={t('maskText')}
          onClick={() => live.store.set({ masking: { conv, seq: line.seq } })}
        >
          <Icon name="lock" className="sm" />
        </button>
      )}
      {may && (
        <button
          type="button"
          className="ib"
          data-delete
          aria-label={t('deleteMessage')}
          title={t('deleteMessage')}
          onClick={() => live.store.set({ deleting: { conv, line } })}
        >
          <Icon name="x" className="sm" />
        </button>
      )}
    </span>
  );
}

/** Deleting cannot be undone, so it has to be confirmed. */
export function DeleteSheet({ conv, line }: { conv: string; line: Line }) {
  const live = useLive();
  // The e-mail may leave while the question is open.
  useLiveState((s) => s.lines.get(conv));
  const run = () =>
    void live.connection
      .call('delete_message', { conv, seq: line.seq })
      .catch((error: unknown) => live.toast(`${t('messageNotDeleted')}. ${errorText(error)}`, { bad: true }));
  return (
    <Confirm
      title={t('deleteMessage')}
      action={t('deleteMessage')}
      run={run}
      close={() => live.store.set({ deleting: null })}
    >
      <blockquote
        dir="auto"
        style={{
          margin: '10px 0',
          paddingInlineStart: 8,
          borderInlineStart: '3px solid var(--line-2)',
          lineHeight: 1.5,
          maxHeight: '4.5em',
          overflow: 'hidden',
          overflowWrap: 'anywhere',
        }}
      >
        {line.text || line.files.map((f) => f.name).join(', ')}
      </blockquote>
      {line.inChannel ? (
        <Suspense>
          <DeleteQuestion />
        </Suspense>
      ) : (
        <p>{t(deleteQuestion(line, live.thread(conv).events))}</p>
      )}
    </Confirm>
  );
}
