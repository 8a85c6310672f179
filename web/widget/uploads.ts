import { type FileRef, Refusal, upload } from '@parley/client';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { stillThere } from '../kit/files';
import { bytes } from './amounts';
import { conversationText } from './conversationTexts';
import { useEffectEvent } from './hooks';
import { errorText, t } from './i18n';
import type { Session } from './session';

export interface Upload {
  id: number;
  name: string;
  size: number;
  /** Undefined for a file that was attached on an earlier page. */
  content?: Blob;
  state: 'going' | 'done' | 'failed';
  /** The part that has been sent, from 0 to 1. */
  progress: number;
  file?: FileRef;
  /** When it was uploaded. */
  at?: number;
  fault?: string;
  /** The file itself is the reason, so another attempt cannot help. */
  final?: boolean;
  /** Its message was sent during the upload, so the file follows in a message of its own. */
  follows?: boolean;
  abort: AbortController;
}

/** Returns the files of an earlier page: the uploaded ones are attached again, and the others say that they are not. */
function restored(kept: string): Upload[] {
  return (JSON.parse(kept) as Pick<Upload, 'name' | 'size' | 'file' | 'at'>[]).map((u, n) => ({
    ...u,
    id: -n,
    progress: 1,
    abort: new AbortController(),
    ...(stillThere(u.at)
      ? { state: 'done' }
      : { state: 'failed', fault: conversationText('attachAgain'), final: true }),
  }));
}

/** The files of one conversation. */
interface Tray {
  current: Upload[];
  /** Renders the text field that shows them; undefined while the visitor is elsewhere. */
  redraw?: (all: Upload[]) => void;
  /** Changes the files, and stores and shows the result. */
  update?: (change: (all: Upload[]) => Upload[]) => void;
  /** Is called after the next change. */
  changed?: () => void;
}

/** The trays by conversation: the one on screen, and those that the visitor has left during an upload. */
const traysOf = new WeakMap<Session, Map<string | null, Tray>>();
let nextId = 1;

const going = (u: Upload) => u.state === 'going';

/** Counts the files that wait to be sent, because the frame must not reload itself meanwhile. */
function hold(session: Session): void {
  const trays = [...traysOf.get(session)!.values()];
  session.holding = trays.flatMap((tray) => (tray.redraw ? tray.current : tray.current.filter(going))).length;
}

/** Returns the files that are attached to the message being written, except for those that were refused. */
export function attached(session: Session, conv: string): Upload[] {
  return (
    traysOf
      .get(session)
      ?.get(conv)
      ?.current.filter((u) => u.state !== 'failed') ?? []
  );
}

/** Waits until no file of a conversation is being uploaded, and returns one whose upload has failed meanwhile. */
export async function uploadsEnded(session: Session, conv: string): Promise<Upload | undefined> {
  const tray = traysOf.get(session)?.get(conv);
  const ids = attached(session, conv).map((u) => u.id);
  while (tray?.current.some((u) => going(u))) await new Promise<void>((done) => (tray.changed = done));
  return tray?.current.find((u) => u.state === 'failed' && ids.includes(u.id));
}

/** Removes the uploaded files from the message being written, and returns them. */
export function takeUploaded(session: Session, conv: string): FileRef[] {
  const done = attached(session, conv).filter((u) => u.state === 'done');
  traysOf
    .get(session)
    ?.get(conv)
    ?.update?.((all) => all.filter((u) => !done.includes(u)));
  return done.map((u) => u.file!);
}

/**
 * The files of the message being written. They are uploaded immediately, so that sending does not have to wait for
 * them, and an upload goes on when the visitor opens another conversation. A file that was refused shows the reason and
 * does not prevent the text and the other files from being sent.
 */
export function useUploads(session: Session) {
  const conv = session.current;
  const entry = String(conv);
  // Each conversation has its own files: an upload that reports late changes those of its conversation.
  const latest = useMemo(
    (): Tray => traysOf.get(session)?.get(conv) ?? { current: restored(session.files.get(String(conv)) ?? '[]') },
    [session, conv],
  );
  const uploads = latest.current;
  const [, redraw] = useState(uploads);
  /** Stores the files for the next page of this tab. */
  const keep = () => {
    const files = latest.current.filter((u) => !u.final).map(({ name, size, file, at }) => ({ name, size, file, at }));
    const json = JSON.stringify(files);
    if (files.length === 0) session.files.remove(entry);
    else if (json !== session.files.get(entry)) session.files.set(entry, json);
  };
  const update = (change: (all: Upload[]) => Upload[]) => {
    let all = change(latest.current);
    const due = all.filter((u) => u.follows && u.state === 'done');
    if (due.length > 0 && !all.some((u) => u.follows && u.state === 'going')) {
      session.outbox.post(conv!, { text: '', files: due.map((u) => u.file!) });
      all = all.filter((u) => !due.includes(u));
    }
    latest.current = all;
    latest.redraw?.(all);
    hold(session);
    keep();
    latest.changed?.();
  };
  const put = (id: number, change: Partial<Upload>) =>
    update((all) => all.map((u) => (u.id === id ? { ...u, ...change } : u)));
  const show = useEffectEvent(() => {
    const trays = traysOf.get(session) ?? new Map<string | null, Tray>();
    traysOf.set(session, trays.set(conv, latest));
    latest.redraw = redraw;
    latest.update = update;
    hold(session);
    keep();
    return () => {
      latest.redraw = undefined;
      if (!latest.current.some(going)) trays.delete(conv);
      hold(session);
    };
  });
  useLayoutEffect(() => show(), [latest]);
  // The page may give its entries back after the conversation is shown (pageStore.ts).
  const restoreLate = useEffectEvent(() => {
    const kept = session.files.get(entry);
    if (kept && latest.current.length === 0) update(() => restored(kept));
  });
  useLayoutEffect(() => restoreLate(), [session.drafts.revision]);

  /** Returns why a file cannot be part of this message; undefined if it can. */
  function refusal(one: Upload): Partial<Upload> | undefined {
    const { files, file_bytes } = session.limits;
    if (one.size > file_bytes)
      return { fault: conversationText('largerThan', { size: bytes(file_bytes) }), final: true };
    if (one.size === 0) return { fault: conversationText('emptyFile'), final: true };
    const others = latest.current.filter((u) => u.id !== one.id && u.state !== 'failed').length;
    return others >= files ? { fault: errorText('too_many_attachments') } : undefined;
  }

  async function go(one: Upload): Promise<void> {
    const refused = refusal(one);
    if (refused) return put(one.id, { ...refused, state: 'failed' });
    put(one.id, { state: 'going', progress: 0, fault: undefined });
    try {
      const file = await upload(
        session.access,
        session.conv?.conv ?? '',
        one.name,
        one.content!,
        one.abort.signal,
        (progress) => put(one.id, { progress }),
      );
      put(one.id, { state: 'done', file, at: Date.now() });
    } catch (error) {
      if (one.abort.signal.aborted) return;
      const { code, message } = error instanceof Refusal ? error : { code: '', message: '' };
      put(one.id, {
        state: 'failed',
        fault: errorText(code, message),
        final: code === 'too_large' || code === 'file_refused',
      });
    }
  }

  return {
    uploads,
    add(files: Iterable<File>): void {
      for (const file of files) {
        const one: Upload = {
          id: nextId++,
          name: file.name || `${t('pictureName')}.png`,
          size: file.size,
          content: file,
          state: 'going',
          progress: 0,
          abort: new AbortController(),
        };
        update((all) => [...all, one]);
        void go(one);
      }
    },
    retry: (one: Upload) => void go(one),
    remove(one: Upload): void {
      one.abort.abort();
      update((all) => all.filter((u) => u.id !== one.id));
    },
    /** Removes the files that were sent with the message. Those being uploaded follow it, and refused ones stay. */
    sent: () =>
      update((all) => all.filter((u) => u.state !== 'done').map((u) => ({ ...u, follows: u.state === 'going' }))),
  };
}
