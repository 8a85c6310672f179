import { useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Unsaved } from './ConfirmLeave';
import { useEditor } from './editorContext';
import { t } from './locales';
import { checkDraft, type CheckDraft, checkedBy } from './model/senderCheck';

const EXAMPLE = 'mx.shop.example';

interface Props {
  part: 'imap' | 'push';
  value: CheckDraft;
  change: (value: CheckDraft) => void;
  /** Why the value cannot be saved, or ''. */
  fault: string;
}

/** The name of the server that checks the senders of a mailbox, or the choice not to check them. */
export function SenderCheck({ part, value, change, fault }: Props) {
  const id = `${part}-checked_by`;
  return (
    <>
      <div className="wide">
        <label className="lbl" htmlFor={id}>
          {t('mailCheckedBy')}
        </label>
        <input
          id={id}
          name="checked_by"
          className={`in ${fault ? 'bad' : ''}`}
          dir="ltr"
          spellCheck={false}
          autoComplete="off"
          placeholder={EXAMPLE}
          disabled={value.off}
          aria-invalid={fault ? true : undefined}
          aria-describedby={`${id}-hint`}
          value={value.name}
          onChange={(e) => change({ ...value, name: e.target.value })}
        />
        <p id={`${id}-hint`} className={fault ? 'fault' : 'hint'} role={fault ? 'alert' : undefined}>
          {fault || `${t('mailCheckedByHint')} ${part === 'imap' ? t('mailCheckedByKnown') : ''}`}
        </p>
      </div>
      <label className="wide tick">
        <input
          type="checkbox"
          className="ck"
          checked={value.off}
          onChange={(e) => change({ ...value, off: e.target.checked })}
        />{' '}
        <span>{t('mailNoCheck')}</span>
      </label>
    </>
  );
}

/** The check of senders for e-mail that arrives by HTTP. The secret of that delivery stays as it is. */
export function PushSenderCheck({ inbox, stored = '' }: { inbox: string; stored: string | undefined }) {
  const live = useLive();
  const editor = useEditor();
  const [draft, setDraft] = useState<CheckDraft>();
  const [fault, setFault] = useState('');
  const value = draft ?? checkDraft(stored);
  const save = async () => {
    if (!checkedBy(value)) {
      setFault(t('mailCheckNeeded'));
      return false;
    }
    try {
      await live.connection.call('put_mail', { inbox, push: { checked_by: checkedBy(value) } });
      await editor.load();
      setDraft(undefined);
      live.toast(t('mailCheckSaved'));
      return true;
    } catch (error) {
      setFault(errorText(error));
      return false;
    }
  };
  return (
    <div role="group" aria-label={t('mailByHttp')} className="wide mailform">
      <SenderCheck part="push" value={value} change={(typed) => (setDraft(typed), setFault(''))} fault={fault} />
      <div className="row wide">
        <button type="button" className="btn" onClick={() => void save()}>
          {t('mailSave')}
        </button>
      </div>
      <Unsaved changes={checkedBy(value) === stored ? 0 : 1} save={save} stops={() => true} />
    </div>
  );
}
