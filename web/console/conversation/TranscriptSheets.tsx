import { type Event, type Row, Thread } from '@parley/client';
import { useEffect, useState } from 'react';
import { filesOf, messages } from '../../kit/files';
import { followEvents } from '../../kit/followEvents';
import { save } from '../../kit/save';
import { noteExport } from '../files/csv';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { errorText, refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { masksContacts } from '../session/role';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { When } from '../ui/When';
import { nameOf, recipientOf } from './rows';
import { Files } from './timeline/Files';
import { transcript } from './transcript';

/** Saves the messages of a conversation as a text file. */
export async function saveConversation(live: Live, row: Row): Promise<void> {
  try {
    const events = await new Thread(live.connection, row.conv).whole();
    const centre = live.store.state.centre?.name ?? 'parley';
    const title = `${centre} ${row.number}`;
    noteExport(live, `${title}.txt`);
    save(`${title}.txt`, new Blob([transcript(title, row, events, centre)], { type: 'text/plain;charset=utf-8' }));
  } catch (error) {
    live.toast(t('notLoadedWhy', { why: errorText(error) }), { bad: true });
  }
}

/** All attachments of a conversation, the newest first. */
export function AttachmentsSheet({ row, close }: { row: Row; close: () => void }) {
  const live = useLive();
  const [events, setEvents] = useState<readonly Event[] | null>(null);
  const [problem, setProblem] = useState('');
  useEffect(() => {
    const show = (now: readonly Event[] | null) => {
      setProblem('');
      setEvents(now ?? []);
    };
    return followEvents(live.connection, row.conv, show, (error) => setProblem(errorText(error)));
  }, [live, row.conv]);
  return (
    <Sheet label={t('attachments')} close={close} className="below">
      <h2>{t('attachments')}</h2>
      {problem && <p className="meta t-bad">{t('notLoadedWhy', { why: problem })}</p>}
      {events && filesOf(events).length === 0 && <p className="meta">{t('noAttachments')}</p>}
      <ul>
        {messages(events ?? [])
          .filter((e) => e.body.files?.length)
          .toReversed()
          .map(({ seq, at, body: { from, files, side, people } }) => (
            <li key={seq} style={{ marginTop: 12 }}>
              <p className="meta">
                <bdi>{from.kind === 'customer' ? nameOf(row) : side?.incoming ? people?.from : from.name}</bdi>,{' '}
                <When at={at} />
              </p>
              <Files conv={row.conv} files={files!} />
            </li>
          ))}
      </ul>
    </Sheet>
  );
}

/** Sends the messages of a conversation by e-mail. The timeline says what became of it. */
export function SendSheet({ row, close }: { row: Row; close: () => void }) {
  const live = useLive();
  const { email } = recipientOf(row);
  const [to, setTo] = useState(email || masksContacts() ? 'customer' : 'other');
  const [address, setAddress] = useState('');
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  const send = async () => {
    setBusy(true);
    try {
      await live.connection.call('transcript', { conv: row.conv, to: to === 'other' ? address.trim() : to });
      close();
    } catch (error) {
      setProblem(refusal(error).said);
      setBusy(false);
    }
  };
  const choice = (value: string, name: string) => (
    <label className="row" style={{ minHeight: 'var(--ctl)' }}>
      <input type="radio" name="to" value={value} checked={to === value} onChange={() => setTo(value)} />{' '}
      <span className="cut" dir="auto">
        {name}
      </span>
    </label>
  );
  return (
    <Sheet label={t('sendByMail')} close={close}>
      <SheetTitle text={t('sendByMail')} close={close} />
      <p className="meta">{t('sendByMailMeans')}</p>
      <form onSubmit={(e) => (e.preventDefault(), void send())}>
        {email && choice('customer', email)}
        {!masksContacts() && row.owner && choice('agent', row.owner.name)}
        {!masksContacts() && choice('other', t('otherAddress'))}
        {to === 'other' && (
          <input
            type="email"
            className="in"
            dir="ltr"
            required
            autoFocus
            aria-label={t('otherAddress')}
            value={address}
            onChange={(e) => setAddress(e.target.value)}
          />
        )}
        {problem && (
          <p className="meta t-bad" role="alert">
            {problem}
          </p>
        )}
        <p className="row" style={{ marginTop: 12 }}>
          <button type="submit" className="btn pri" disabled={busy}>
            {t('send')}
          </button>
        </p>
      </form>
    </Sheet>
  );
}
