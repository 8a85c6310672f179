import type { Named } from '@parley/client';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { blank, trimmed } from '../../../kit/blank';
import { missingVariables } from '../../canned/variables';
import { t } from '../../i18n';
import { UNDO_MS } from '../../keyboard/commands';
import { useLive, useLiveState } from '../../session/context';
import type { ReadCopies } from '../../side/CopyFields';
import { concurrentReply } from './concurrentReply';
import type { Mode } from './drafts';
import type { Draft } from './useDraft';
import type { useTray } from './useTray';

/** Returns a colleague's reply that was sent since this one was started; undefined if there is none. */
export function useConcurrentReply(conv: string, since: number) {
  const live = useLive();
  useLiveState((s) => s.lines.get(conv));
  return concurrentReply(live.thread(conv).events, live.session.agent.id, since);
}

/**
 * Returns a function that sends the message, or reports why it cannot be sent. concurrentSeq is the seq of a
 * colleague's reply, after which Send has to be pressed again; 0 if there is none.
 */
export function useSubmit(
  conv: string,
  mode: Mode,
  draft: Draft,
  tray: ReturnType<typeof useTray>,
  now: {
    ready: boolean;
    over: boolean;
    concurrentSeq: number;
    to: Named | undefined;
    /** Returns undefined if the agent has to correct an address. */
    takeCopies: ReadCopies;
    box: RefObject<HTMLTextAreaElement | null>;
  },
) {
  const live = useLive();
  const [problem, setProblem] = useState('');
  const warned = useRef(0);
  /** Failed files that the agent has already been warned about. */
  const without = useRef<ReadonlySet<number>>(new Set());
  useEffect(() => setProblem(''), [draft.text, mode]);
  /** Returns true if the message is being sent. */
  const submit = (): boolean => {
    const refuse = (words: string) => (setProblem(words), false);
    if (now.over) return refuse(t('tooLongToSend'));
    if (tray.busy) return refuse(t('fileUploading'));
    if (!now.ready) return false;
    const missing = mode === 'reply' ? missingVariables(draft.text, draft.answer() !== undefined) : [];
    if (missing[0]) {
      const at = draft.text.indexOf(missing[0]);
      now.box.current?.focus();
      now.box.current?.setSelectionRange(at, at + missing[0].length);
      return refuse(t('variablesMissing', { names: missing.join(', ') }));
    }
    if (now.concurrentSeq > warned.current) {
      warned.current = now.concurrentSeq;
      return refuse(t('pressAgainToSend'));
    }
    const lost = tray.entries.filter((e) => e.state === 'failed');
    if (lost.some((e) => !without.current.has(e.id))) {
      without.current = new Set(lost.map((e) => e.id));
      return refuse(
        lost.length === 1 ? t('fileNotAttached', { name: lost[0]!.name }) : t('filesNotAttached', { n: lost.length }),
      );
    }
    const copies = now.takeCopies();
    if (!copies) return false;
    const box = mode === 'note' ? live.notes : live.outbox;
    const files = tray.files;
    const { actions } = draft;
    const original = mode === 'reply' ? live.drafts.get(conv, 'original') : '';
    box.post(conv, {
      text: blank(draft.text) ? '' : trimmed(draft.text),
      answer: draft.answer(),
      ...(actions.length > 0 && { actions, undoMs: UNDO_MS }),
      ...(now.to && { to: now.to }),
      ...(original && { original }),
      ...copies,
      ...(files.length > 0 ? { files } : {}),
    });
    draft.clear();
    tray.clear();
    return true;
  };
  return { submit, problem };
}
