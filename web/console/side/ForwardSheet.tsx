import type { Row } from '@parley/client';
import { type ClipboardEvent, type DragEvent, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { Link } from 'react-router';
import { FileInput } from '../conversation/composer/FileInput';
import { Tray } from '../conversation/composer/Tray';
import { useLive } from '../session/context';
import { allowsAdministrator } from '../session/role';
import { Icon } from '../ui/Icon';
import { Keys, MAC } from '../ui/Keys';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { Excerpt } from './Excerpt';
import { Field, Problem, useFocusProblem } from './Field';
import { Included, IncludedSources } from './Included';
import { t } from './locales';
import type { Forwarding } from './threads';
import { useForward } from './useForward';
import './side.css';

interface Props {
  row: Row;
  request: Forwarding;
  close: () => void;
}

type Forward = ReturnType<typeof useForward>;

/** Starts or continues a side conversation. It is modal, so nothing can be typed into the customer's composer. */
export function ForwardSheet(props: Props) {
  const live = useLive();
  const { conv, inbox_mail: sendsMail } = props.row;
  // A row is not sent again when the settings of its inbox change.
  useEffect(() => void live.view(conv).catch(() => {}), [live, conv]);
  return sendsMail ? <Editor {...props} /> : <NoAccount {...props} />;
}

function NoAccount({ row, close }: Props) {
  return (
    <Sheet label={t('sideForwardTitle')} close={close} className="below side-sheet">
      <h2>{t('sideForwardTitle')}</h2>
      <p>{t('sideNoAccount')}</p>
      <div className="row">
        {allowsAdministrator('config.edit') && (
          <Link className="btn pri" to={`/settings/inboxes/${row.inbox}/mail`}>
            {t('sideSetUp')}
          </Link>
        )}
        <button type="button" className="btn" onClick={close}>
          {t('close')}
        </button>
      </div>
    </Sheet>
  );
}

function Editor({ row, request, close }: Props) {
  const forward = useForward(row, request, close);
  const { form, errors, tray, busy } = forward;
  const box = useRef<HTMLDivElement>(null);
  const focusProblem = useFocusProblem(box);
  const fileInput = useRef<HTMLInputElement>(null);
  const title = t(request.side ? 'sideReplyTitle' : 'sideForwardTitle');
  const send = () => void forward.send().then((done) => done || focusProblem());

  const onKeyDown = (e: KeyboardEvent) => {
    if (e.key !== 'Enter' || !(MAC ? e.metaKey : e.ctrlKey)) return;
    e.preventDefault();
    send();
  };
  const onPaste = (e: ClipboardEvent) => {
    if (e.clipboardData.files.length === 0 || e.clipboardData.getData('text/plain') !== '') return;
    e.preventDefault();
    tray.add([...e.clipboardData.files]);
  };
  // The conversation around the sheet would attach a dropped file to the reply to the customer.
  const onDrag = (e: DragEvent) => {
    e.stopPropagation();
    if (!e.dataTransfer.types.includes('Files')) return;
    e.preventDefault();
    if (e.type === 'drop') tray.add([...e.dataTransfer.files]);
  };
  return (
    <div ref={box} onKeyDown={onKeyDown} onPaste={onPaste} onDragEnter={onDrag} onDragLeave={onDrag} onDrop={onDrag}>
      <Sheet label={title} close={close} keeps className="below side-sheet">
        <SheetTitle text={title} close={close} />
        <p className="bar info">
          <Icon name="lock" className="sm" />
          {t('sideMeans')}
        </p>
        <fieldset disabled={busy}>
          <Fields row={row} request={request} forward={forward} />
          <Included
            title={t('sideInclude')}
            history={forward.history}
            selection={form}
            change={forward.change}
            open={!request.side}
          />
          <IncludedSources row={row} selections={form.sources} change={(sources) => forward.change({ sources })} />
          <Problem text={errors.messages} />
          {tray.entries.length > 0 && <Tray tray={tray} />}
          <Problem text={errors.files} />
          {forward.canHold && (
            <label className="side-check">
              <input type="checkbox" checked={form.hold} onChange={(e) => forward.change({ hold: e.target.checked })} />
              {t('sideHold')}
            </label>
          )}
        </fieldset>
        <div className="side-buttons">
          <Problem text={errors.form} />
          <button type="button" className="btn pri" disabled={busy} onClick={send}>
            {t(busy ? 'sending' : 'sideSend')} <Keys keys={[MAC ? '⌘' : 'Ctrl', '↵']} />
          </button>
          <button
            type="button"
            className="ib"
            aria-label={t('attachFile')}
            title={t('attachFile')}
            disabled={busy}
            onClick={() => fileInput.current?.click()}
          >
            <Icon name="clip" />
          </button>
          <FileInput ref={fileInput} add={tray.add} />
          <button type="button" className="btn ghost" disabled={busy} onClick={forward.discard}>
            {t('discard')}
          </button>
        </div>
      </Sheet>
    </div>
  );
}

function Fields({ row, request: { side, again }, forward }: Omit<Props, 'close'> & { forward: Forward }) {
  const { form, errors, change, history } = forward;
  const [copies, setCopies] = useState<'hidden' | 'filled' | 'opened'>('hidden');
  if (copies === 'hidden' && (form.cc || form.bcc || errors.cc || errors.bcc)) setCopies('filled');
  const [addressed] = useState(form.to !== '' && !again);
  const answer = history.list.findLast(
    ({ body }) => body.side?.incoming && body.side.id === side && !body.side.automatic,
  );
  const domains = row.forward_domains?.join(', ');
  const field = (name: 'to' | 'cc' | 'bcc' | 'subject' | 'text') => ({
    name,
    value: form[name],
    error: errors[name],
    set: (value: string) => change({ [name]: value }),
  });
  return (
    <>
      <Field
        label={t('mailHeaderTo')}
        first={!addressed}
        hint={domains && t('sideDomains', { domains })}
        {...field('to')}
      >
        {copies === 'hidden' && (
          <button type="button" className="btn sm ghost" onClick={() => setCopies('opened')}>
            {t('addCopies')}
          </button>
        )}
      </Field>
      {copies !== 'hidden' && (
        <>
          <Field label={t('mailHeaderCc')} first={copies === 'opened'} {...field('cc')} />
          <Field label={t('mailHeaderBcc')} {...field('bcc')} />
        </>
      )}
      <Field label={t('sideSubject')} {...field('subject')} />
      {answer && (
        <div className="side-quote" tabIndex={0}>
          <Excerpt message={answer} />
        </div>
      )}
      <Field label={t('sideText')} first={addressed} {...field('text')} />
    </>
  );
}
