import type { Refusal, Row } from '@parley/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { setStatus } from '../conversation/actions';
import type { SideSlot } from '../conversation/composer/drafts';
import { useTray } from '../conversation/composer/useTray';
import { available } from '../keyboard/KeyListener';
import { useLive } from '../session/context';
import {
  type Errors,
  errorsOf,
  type ForwardForm,
  initialForm,
  readForm,
  seqsOf,
  wholeMessage,
  withMessages,
} from './forwardForm';
import { t } from './locales';
import { copyFiles, readSources } from './sources';
import type { Forwarding } from './threads';
import { forwardable, useMessages } from './useMessages';
import { useStoredForm } from './useStoredForm';

/** The state of an e-mail to a third party. Each side conversation has a draft and uploads of its own. */
export function useForward(row: Row, request: Forwarding, close: () => void) {
  const live = useLive();
  const { conv, side, again, quote } = request;
  const slot: SideSlot = `side.${side ?? 0}.${again ?? 0}`;
  // An answer that arrives while the agent writes must not change the recipients.
  const [initial] = useState(() => initialForm(row, request, forwardable(live.thread(conv).events)));
  const [form, store] = useStoredForm(conv, slot, initial);
  const tray = useTray(conv, slot);
  const history = useMessages(conv, seqsOf(form));
  const [errors, setErrors] = useState<Errors>({});
  const [busy, setBusy] = useState(false);
  const canHold = available('hold');

  const addQuoteToDraft = useEffectEvent(() => {
    if (live.drafts.get(conv, slot) !== '') store(withMessages(form, wholeMessage(history.list, quote)));
  });
  useEffect(() => addQuoteToDraft(), []);
  useEffect(() => setErrors((old) => ({ ...old, files: undefined })), [tray.busy, tray.entries.length]);

  function change(part: Partial<ForwardForm>): void {
    store({ ...form, ...part });
    const changed = (name: string) => name in part || ('sources' in part && (name === 'messages' || name === 'files'));
    setErrors(Object.fromEntries(Object.entries(errors).filter(([name]) => !changed(name))));
  }

  function discard(): void {
    close();
    live.drafts.set(conv, slot, '');
    for (const entry of tray.entries) tray.remove(entry);
  }

  /** Resolves to false if there is an error to show. */
  async function send(): Promise<boolean> {
    if (busy) return true;
    const sources = readSources(live, row, form);
    const { limits } = live.store.state;
    const { body, errors: found } = readForm(form, row, history.list, tray.files, limits, sources.choices);
    if (!history.complete || !sources.complete) found.messages = t('messagesNotLoaded');
    if (tray.files.length < tray.entries.length) found.files = t(tray.busy ? 'fileUploading' : 'sideFileFailed');
    setErrors(found);
    if (Object.keys(found).length > 0) return false;

    const json = JSON.stringify(body);
    const key = form.attempt?.body === json ? form.attempt.key : live.connection.key();
    store({ ...form, attempt: { key, body: json } });
    setBusy(true);
    try {
      await copyFiles(live, sources.choices, conv);
      await live.connection.call('forward', { ...body, side }, undefined, key);
    } catch (error) {
      const refusal = error as Refusal;
      if (refusal.do !== 'retry') store({ attempt: undefined });
      setErrors(errorsOf(refusal));
      setBusy(false);
      if (live.store.state.forwarding !== request)
        live.toast(t('sideKeptAsDraft', { number: row.number }), { bad: true });
      return false;
    }
    discard();
    if (form.hold && canHold) await setStatus(live, row, 'on_hold');
    return true;
  }

  return { form, change, errors, tray, history, busy, canHold, send, discard };
}
