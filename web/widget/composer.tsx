import { NEW } from '@parley/client';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { blank } from '../kit/blank';
import { clip, smile, up, x } from '../kit/conversationIcons';
import { oct, refresh } from '../kit/icons';
import { bytes } from './amounts';
import { conversationText } from './conversationTexts';
import { useEffectEvent } from './hooks';
import { autoDir, number, t } from './i18n';
import { FileName } from './filename';
import { Icon } from './icon';
import type { Session } from './session';
import { type Upload, useUploads } from './uploads';

/** The length of the text is shown from this share of the limit. */
const NEARLY = 0.95;

/**
 * The text field. Enter sends the message and Shift+Enter inserts a line break; on a touch keyboard Enter inserts a
 * line break. begin sends the first message of a chat without a form.
 */
export function Composer({ session, hint, begin }: { session: Session; hint: string; begin?: () => void }) {
  const conv = session.current ?? NEW;
  const [text, setText] = useState(session.drafts.get(conv));
  const area = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const emojis = useRef<HTMLSpanElement>(null);
  const shownFor = useRef(conv);
  const files = useUploads(session);
  const length = [...text].length;
  const tooLong = length > session.limits.text;
  const ready = files.uploads.filter((u) => u.state === 'done');
  const unsent = files.uploads.some((u) => u.state === 'going' && !u.follows);
  const can = !tooLong && (!blank(text) || ready.length > 0 || unsent);
  const canAttach = conv !== NEW;

  const focus = useEffectEvent(() => {
    if (session.host.focused) area.current?.focus();
  });
  // Before the next key: the first message of a chat without a form replaces this field while the visitor types on.
  useLayoutEffect(() => focus(), [session.host.mode.open, conv]);
  const switchDraft = useEffectEvent(() => {
    // A new conversation receives its identifier while the visitor is typing; the draft moves to it.
    if (shownFor.current === NEW && conv !== NEW) {
      session.drafts.set(NEW, '');
      session.drafts.set(conv, text);
    } else if (shownFor.current !== conv) setText(session.drafts.get(conv));
    shownFor.current = conv;
  });
  useLayoutEffect(() => switchDraft(), [conv]);
  const readDraft = useEffectEvent(() => setText(session.drafts.get(conv)));
  useLayoutEffect(() => readDraft(), [session.drafts.revision]);
  // Files can be dropped anywhere in the chat: the browser would open a file dropped beside the text field.
  const acceptDrops = useEffectEvent(() => {
    const over = (e: DragEvent) => {
      if (!e.dataTransfer?.types.includes('Files')) return;
      e.preventDefault();
      if (e.type === 'drop' && canAttach) files.add(e.dataTransfer.files);
    };
    const types = ['dragenter', 'dragover', 'drop'] as const;
    for (const type of types) document.addEventListener(type, over);
    return () => types.forEach((type) => document.removeEventListener(type, over));
  });
  useEffect(() => acceptDrops(), [conv]);

  function write(value: string): void {
    setText(value);
    session.drafts.edit(conv, value);
    if (session.conv) session.lane.typed(session.conv.conv, value, session.inbox?.peek === true);
  }

  function send(): void {
    if (!can) return;
    if (begin) return begin();
    if (!blank(text) || ready.length > 0)
      session.send(
        text,
        ready.map((u) => u.file!),
      );
    session.drafts.set(conv, '');
    setText('');
    files.sent();
    area.current?.focus();
  }

  function insert(char: string): void {
    const field = area.current!;
    field.setRangeText(char, field.selectionStart, field.selectionEnd, 'end');
    field.focus();
    write(field.value);
  }

  function keyDown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || matchMedia('(pointer: coarse)').matches) return;
    event.preventDefault();
    send();
  }

  function pasted(event: ClipboardEvent): void {
    const got = [...(event.clipboardData?.files ?? [])];
    // Cells copied from a spreadsheet include an image of themselves; the text is pasted in that case.
    if (got.length === 0 || !canAttach || event.clipboardData!.getData('text/plain')) return;
    event.preventDefault();
    files.add(got);
  }

  return (
    <form
      class="compose"
      onSubmit={(e) => {
        e.preventDefault();
        send();
      }}
    >
      {files.uploads.length > 0 && (
        <ul class="ups" aria-label={conversationText('filesToSend')}>
          {files.uploads.map((u) => (
            <Chip key={u.id} upload={u} retry={() => files.retry(u)} remove={() => files.remove(u)} />
          ))}
        </ul>
      )}
      {length >= session.limits.text * NEARLY && (
        <p class={tooLong ? 'err' : 'meta'} role={tooLong ? 'alert' : undefined}>
          {conversationText('ofCharacters', { n: number(length), most: number(session.limits.text) })}
        </p>
      )}
      <div class="wc">
        {/* An invisible copy of the text makes the field as high as its content. */}
        <div class="tx" data-text={`${text} `}>
          <textarea
            ref={area}
            rows={1}
            dir={autoDir(text)}
            value={text}
            placeholder={hint}
            aria-label={t('writeMessage')}
            onInput={(e) => write(e.currentTarget.value)}
            onKeyDown={keyDown}
            onPaste={pasted}
            onBlur={() => session.lane.quiet()}
          />
        </div>
        <span ref={emojis} />
        <button
          type="button"
          class="ib smile"
          aria-label={t('emoji')}
          aria-haspopup="dialog"
          onClick={() =>
            void import('./emoji').then((m) => m.openEmojis(emojis.current!, t('emoji'), insert)).catch(() => {})
          }
        >
          <Icon of={smile} />
        </button>
        {canAttach && (
          <>
            <input
              ref={picker}
              type="file"
              multiple
              hidden
              onChange={(e) => {
                files.add(e.currentTarget.files ?? []);
                e.currentTarget.value = '';
              }}
            />
            <button type="button" class="ib" aria-label={t('attach')} onClick={() => picker.current?.click()}>
              <Icon of={clip} />
            </button>
          </>
        )}
        <button type="submit" class="ib go" aria-label={t('send')} disabled={!can}>
          <Icon of={up} />
        </button>
      </div>
    </form>
  );
}

function Chip({ upload, retry, remove }: { upload: Upload; retry: () => void; remove: () => void }) {
  const { state, name, size, fault, final, progress } = upload;
  return (
    <li class={state}>
      <Icon of={state === 'failed' ? oct : clip} small />
      <FileName name={name} />
      <span class="meta" role="status">
        {state === 'going' ? t('uploading') : state === 'failed' ? fault : bytes(size)}
      </span>
      {state === 'going' && <progress value={progress} aria-label={name} />}
      {state === 'failed' && !final && (
        <button type="button" class="ib" aria-label={conversationText('tryFile', { name })} onClick={retry}>
          <Icon of={refresh} small />
        </button>
      )}
      <button type="button" class="ib" aria-label={conversationText('removeFile', { name })} onClick={remove}>
        <Icon of={x} small />
      </button>
    </li>
  );
}
