import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { typedNumber } from '../format/typedNumber';
import { LANGUAGES } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Unsaved } from './ConfirmLeave';
import { useEditor, useEditorState } from './editorContext';
import { AreaField, TextField } from './Fields';
import { Group } from './Group';
import { type Key as Text, t } from './locales';
import { MailConnect } from './MailConnect';
import { MailFindings } from './MailFindings';
import { MailProblems } from './MailProblems';
import type { Inbox, Key, Mail, MailFinding, MailPreview } from './model/config';
import { checkDraft, type CheckDraft, checkedBy } from './model/senderCheck';
import { Section } from './Section';
import { PushSenderCheck, SenderCheck } from './SenderCheck';

interface Said {
  bad: boolean;
  words: string;
}
type Part = 'smtp' | 'imap';

const SECURITY = { tls: 'TLS', starttls: 'STARTTLS' };
/** The usual ports, which the server uses if none is set. */
const PORTS: Record<Part, Record<string, number>> = {
  smtp: { tls: 465, starttls: 587, none: 25 },
  imap: { tls: 993, starttls: 143, none: 143 },
};

/** The e-mail of an inbox: its account, which is saved at once because of its secrets, and what its e-mails say. */
export function MailPart({ of: key, inbox, fresh }: { of: Key; inbox: Inbox; fresh: boolean }) {
  const { config } = useEditorState();
  const account = config?.mail?.[inbox.id];
  return (
    <>
      {!fresh && <MailConnect key={`connect ${inbox.id}`} inbox={inbox.id} account={account} />}
      {account && <MailProblems key={inbox.id} inbox={inbox.id} />}
      <Section
        id="account"
        title={t('mailSending')}
        means={t('mailSendingMeans')}
        summary={account?.from || t('notSet')}
        open={fresh}
      >
        {fresh ? (
          <p className="hint wide">{t('saveInboxFirst')}</p>
        ) : (
          <Account key={inbox.id} inbox={inbox.id} part="smtp" account={account} />
        )}
      </Section>
      {!fresh && (
        <Section
          id="receiving"
          title={t('mailReceiving')}
          means={t('mailReceivingMeans')}
          summary={account?.imap?.host || t('notSet')}
        >
          <Account key={inbox.id} inbox={inbox.id} part="imap" account={account} />
        </Section>
      )}
      {account?.push && (
        <Section id="push" title={t('mailByHttp')} summary={pushSummary(account.push.checked_by)}>
          <PushSenderCheck key={inbox.id} inbox={inbox.id} stored={account.push.checked_by} />
        </Section>
      )}
      <Group
        id="third-parties"
        title={t('mailThirdParties')}
        of={key}
        names={['forward_domains', 'forward_recipients_per_hour']}
      />
      <Group id="forms" title={t('mailForms')} of={key} names={['form_senders']} />
      <Group
        id="unread"
        title={t('mailUnread')}
        means={t('mailUnreadMeans')}
        of={key}
        names={['mail_after_ms', 'mail_every_ms', 'mail_messages', 'mail_unread_off']}
      />
      <Group id="text" title={t('mailText')} of={key} names={['mail_signature', 'mail_text', 'mail_page']}>
        <AreaField
          of={key}
          name="mail_text"
          rows={8}
          placeholder={'{hello}\n\n{intro}\n\n{messages}\n\n{link}\n\n{answer}\n\n{signature}'}
        />
        <AreaField of={key} name="mail_signature" placeholder={t('noneOption')} />
        <TextField of={key} name="mail_page" />
        {!fresh && <Preview inbox={inbox} />}
      </Group>
    </>
  );
}

function pushSummary(stored: string | undefined): string {
  const { name, off } = checkDraft(stored);
  return off ? t('mailNoCheck') : name || t('notSet');
}

/**
 * The account that sends or reads e-mail, with its test. Its secrets cannot be loaded, so it is not one of the edits of
 * the page, and its own button saves it.
 */
function Account({ inbox, part, account }: { inbox: string; part: Part; account?: Mail }) {
  const live = useLive();
  const editor = useEditor();
  const box = useRef<HTMLDivElement>(null);
  const old = account?.[part];
  const smtp = part === 'smtp' ? account?.smtp : undefined;
  const [round, setRound] = useState(0); // the fields begin again with what was saved
  const [security, setSecurity] = useState<string>(old?.security ?? 'tls');
  const [typedCheck, setTypedCheck] = useState<CheckDraft>();
  const senderCheck = typedCheck ?? checkDraft(account?.imap?.checked_by);
  const [changed, setChanged] = useState(false);
  const [busy, setBusy] = useState(false);
  const [fault, setFault] = useState('');
  const [said, setSaid] = useState<Said>({ bad: false, words: t('mailSavedAtOnce') });
  const [found, setFound] = useState<MailFinding[]>([]);
  const [removing, setRemoving] = useState(false);
  const [to, setTo] = useState('');

  const blame = (name: string) => {
    const field = box.current!.querySelector<HTMLInputElement>(`[name="${name}"]`);
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
    setFault(name);
    return false;
  };
  const act = async (work: () => Promise<void>) => {
    setBusy(true);
    setFound([]);
    try {
      await work();
      return true;
    } catch (error) {
      const field = (error as { details?: { field?: string } }).details?.field?.replace(`${part}.`, '');
      if (field && box.current!.querySelector(`[name="${field}"]`)) blame(field);
      else setSaid({ bad: true, words: field?.startsWith('oauth.') ? t('mailConnectAgain') : errorText(error) });
      return false;
    } finally {
      setBusy(false);
    }
  };
  const put = (value: object, done: Text) =>
    act(async () => {
      await live.connection.call('put_mail', { inbox, [part]: value });
      await editor.load();
      setRound((n) => n + 1);
      setChanged(false);
      setTypedCheck(undefined);
      setSaid({ bad: false, words: t(done) });
    });
  const save = async () => {
    const value: Record<string, unknown> = {};
    for (const field of box.current!.querySelectorAll<HTMLInputElement>('[name]')) {
      if (field.type === 'checkbox') value[field.name] = field.checked;
      else if (field.value.trim() !== '') value[field.name] = field.value.trim();
    }
    if (typeof value.port === 'string') {
      const { digits, problem } = typedNumber(value.port, true);
      if (problem) return blame('port');
      value.port = Number(digits);
    }
    if (!value.host) return blame('host'); // without a server, the account would be removed
    if (value.password && !value.user) return blame('user');
    if (part === 'imap') {
      value.checked_by = checkedBy(senderCheck, String(value.host));
      // A stored mailbox without the setting is listed as a problem, and its password can still be changed.
      const asStored = value.host === old?.host && !account?.imap?.checked_by;
      if (!value.checked_by && !asStored) return blame('checked_by');
    }
    if (old?.oauth && !value.password) value.oauth = old.oauth;
    return put(value, 'mailSaved');
  };
  const check = () =>
    act(async () => {
      setSaid({ bad: false, words: t('mailTesting') });
      const { findings } = await live.connection.call('test_mail', {
        inbox,
        language: document.documentElement.lang,
        ...(part === 'smtp' && { to: to.trim() }),
      });
      setFound(findings);
      setSaid({ bad: false, words: '' });
    });
  const test = async () => (!changed || (await save())) && check();
  const keep = async () => (await save()) && part === 'imap' && check();
  const onEnter = (done: () => unknown) => (e: KeyboardEvent) => {
    if (e.key !== 'Enter' || !(e.target instanceof HTMLInputElement)) return;
    e.preventDefault();
    if (!busy) void done();
  };

  const wrong = (name: string) =>
    fault === name && (
      <p className="fault" id={`${part}-fault`}>
        {t(name === 'password' ? 'mailPasswordAgain' : 'mailFieldWrong')}
      </p>
    );
  const aria = (name: string) => ({
    id: `${part}-${name}`,
    name,
    'aria-invalid': fault === name || undefined,
    'aria-describedby': fault === name ? `${part}-fault` : undefined,
  });
  const field = (name: string, label: Text, more: object = {}, wide = false) => (
    <div className={wide ? 'wide' : ''}>
      <label className="lbl" htmlFor={`${part}-${name}`}>
        {t(label)}
      </label>
      <input
        {...aria(name)}
        className={`in ${fault === name ? 'bad' : ''}`}
        dir="ltr"
        spellCheck={false}
        autoComplete="off"
        defaultValue={(old as Record<string, string> | undefined)?.[name]}
        {...more}
      />
      {wrong(name)}
    </div>
  );
  const port = field('port', 'mailPort', { inputMode: 'numeric', placeholder: PORTS[part][security] });
  const encryption = (
    <div>
      <label className="lbl" htmlFor={`${part}-security`}>
        {t('mailSecurity')}
      </label>
      <select
        id={`${part}-security`}
        name="security"
        className="in"
        value={security}
        onChange={(e) => setSecurity(e.target.value)}
      >
        {Object.entries(SECURITY).map(([value, name]) => (
          <option key={value} value={value}>
            {name}
          </option>
        ))}
        <option value="none">{t('noneOption')}</option>
      </select>
    </div>
  );
  return (
    <div role="group" aria-label={t(part === 'smtp' ? 'mailSending' : 'mailReceiving')} className="wide mailform">
      <div
        ref={box}
        key={round}
        className="wide mailform"
        onChange={() => (setChanged(true), setFault(''), setFound([]))}
        onKeyDown={onEnter(keep)}
      >
        {part === 'smtp' && field('from', 'mailFrom', { type: 'email', placeholder: 'help@shop.example' })}
        {part === 'smtp' && field('name', 'mailName', { dir: 'auto' })}
        {field('host', 'mailHost', { placeholder: `${part}.shop.example` }, part === 'imap')}
        {part === 'smtp' && port}
        {field('user', 'mailUser')}
        {field('password', 'mailPassword', {
          type: 'password',
          autoComplete: 'new-password',
          placeholder: old?.user ? t(old.oauth ? 'mailByOAuth' : 'mailKept') : undefined,
        })}
        {part === 'smtp' && encryption}
        {part === 'imap' && (
          <SenderCheck
            part="imap"
            value={senderCheck}
            change={setTypedCheck}
            fault={fault === 'checked_by' ? t('mailCheckNeeded') : ''}
          />
        )}
        <details className="wide">
          <summary>{t('mailMore')}</summary>
          <div className="mailform">
            {part === 'imap' && port}
            {part === 'imap' && encryption}
            {part === 'imap' && field('folder', 'mailFolder', { placeholder: 'INBOX' })}
            {part === 'smtp' && field('dkim_selector', 'mailSelector')}
            {part === 'smtp' && (
              <div className="wide">
                <label className="lbl" htmlFor="smtp-dkim_key">
                  {t('mailKey')}
                </label>
                <textarea
                  {...aria('dkim_key')}
                  className={`in area ${fault === 'dkim_key' ? 'bad' : ''}`}
                  rows={2}
                  dir="ltr"
                  spellCheck={false}
                  placeholder={smtp?.dkim_selector ? t('mailKept') : undefined}
                />
                {wrong('dkim_key')}
              </div>
            )}
            {part === 'smtp' && (
              <label className="wide tick">
                <input type="checkbox" className="ck" name="plain_reply" defaultChecked={smtp?.plain_reply} />{' '}
                <span>{t('mailPlainReply')}</span>
              </label>
            )}
          </div>
        </details>
      </div>
      <div className="row wide">
        <button type="button" className="btn" disabled={busy} onClick={() => void keep()}>
          {t('mailSave')}
        </button>
        {old && part === 'imap' && (
          <button type="button" className="btn" disabled={busy} onClick={() => void test()}>
            {t('mailTestSend')}
          </button>
        )}
        {old && (
          <button
            type="button"
            className="btn ghost"
            disabled={busy}
            aria-expanded={removing}
            onClick={() => setRemoving(!removing)}
          >
            {t(removing ? 'mailKeepAccount' : 'mailRemove')}
          </button>
        )}
      </div>
      {old && removing && (
        <div className="wide">
          <p className="fault" role="alert">
            {t('mailRemoveMeans')}
          </p>
          <button
            type="button"
            className="btn"
            disabled={busy}
            onClick={() => void put({ host: '' }, 'mailRemoved').then(() => setRemoving(false))}
          >
            {t('mailRemove')}
          </button>
        </div>
      )}
      <p className={`wide ${said.bad ? 'fault' : 'hint'}`} role="status">
        {said.words}
      </p>
      {smtp && (
        <div className="wide">
          <label className="lbl" htmlFor="mail-test">
            {t('mailTest')}
          </label>
          <div className="row">
            <input
              id="mail-test"
              className="in"
              type="email"
              dir="ltr"
              value={to}
              onChange={(e) => setTo(e.target.value)}
              onKeyDown={onEnter(() => to.includes('@') && test())}
            />
            <button type="button" className="btn" disabled={busy || !to.includes('@')} onClick={() => void test()}>
              {t('mailTestSend')}
            </button>
          </div>
        </div>
      )}
      <MailFindings inbox={inbox} found={found} />
      <Unsaved changes={changed ? 1 : 0} save={save} stops={() => true} />
    </div>
  );
}

/** Shows the text as it is being edited, before it is saved. */
function Preview({ inbox }: { inbox: Inbox }) {
  const live = useLive();
  const [language, setLanguage] = useState('en');
  const [shown, setShown] = useState<MailPreview | null>(null);
  const { id, mail_text: text = '', mail_signature: signature = '' } = inbox;
  useEffect(() => {
    let late = false;
    const soon = setTimeout(() => {
      live.connection.call('preview_mail', { inbox: id, language, text, signature }).then(
        (p) => late || setShown(p),
        () => undefined,
      );
    }, 300);
    return () => {
      late = true;
      clearTimeout(soon);
    };
  }, [live, id, language, text, signature]);
  return (
    <div className="wide">
      <label className="lbl" htmlFor="mail-language">
        {t('mailPreview')}
      </label>
      <select id="mail-language" className="in" value={language} onChange={(e) => setLanguage(e.target.value)}>
        {Object.entries(LANGUAGES).map(([code, name]) => (
          <option key={code} value={code} lang={code}>
            {name}
          </option>
        ))}
      </select>
      {shown && (
        <pre className="mailpreview" dir="auto" lang={language} translate="no">
          <b>{shown.subject}</b>
          {'\n\n'}
          {shown.text}
        </pre>
      )}
    </div>
  );
}
