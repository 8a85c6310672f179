import type { SetAsideMail } from '@parley/client';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Strips } from '../shell/Strips';
import { Empty } from '../ui/Placeholders';
import { rich } from '../ui/rich';
import { Sheet } from '../ui/Sheet';
import { useChange, useTyped } from '../ui/useTyped';
import { usePages } from '../ui/usePages';
import { When } from '../ui/When';
import { RowBoundary } from '../ui/RowBoundary';
import { AcceptedSenders } from './AcceptedSenders';
import { AcceptSheet } from './AcceptSheet';
import { count, type Key, t } from './locales';
import './mail.css';
import { OriginalSheet } from './OriginalSheet';
import { Paged, Warning } from './Paged';

type Reason = SetAsideMail['reason'];

const REASONS: Record<Reason, Key> = {
  automatic: 'reasonAutomatic',
  list: 'reasonList',
  loop: 'reasonLoop',
  bounce: 'reasonBounce',
  complaint: 'reasonComplaint',
  unreadable: 'reasonUnreadable',
  no_sender: 'reasonNoSender',
  rate_limited: 'reasonRateLimited',
  banned: 'reasonBanned',
  refused: 'reasonRefused',
};

/** The name of these reasons says all that their detail does. */
const PLAIN: ReadonlySet<Reason> = new Set(['unreadable', 'no_sender', 'rate_limited', 'banned']);

/** How many e-mails one command erases. */
const MAX_IDS = 200;

/** The received e-mails that are in no conversation, the newest first. The filters are in the address. */
export function SetAsidePage() {
  const [search] = useSearchParams();
  const [text, setText] = useTyped('find');
  const set = useChange();
  const senders = search.get('list') === 'senders';
  const reason = Object.keys(REASONS).find((one) => one === search.get('reason')) as Reason | undefined;
  const query = search.get('find') || undefined;
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{t('setAsideMail')}</h1>
      </div>
      <Strips />
      <div className="set-aside-choice">
        <div className="seg" role="group" aria-label={t('setAsideLists')}>
          <button type="button" aria-pressed={!senders} onClick={() => set({ list: '' })}>
            {t('setAsideMails')}
          </button>
          <button type="button" aria-pressed={senders} onClick={() => set({ list: 'senders' })}>
            {t('acceptedSenders')}
          </button>
        </div>
        {!senders && (
          <>
            <input
              className="in"
              type="search"
              dir="auto"
              maxLength={300}
              aria-label={t('setAsideFind')}
              placeholder={t('setAsideFind')}
              value={text}
              onChange={(e) => setText(e.target.value)}
            />
            <select
              className="in"
              aria-label={t('setAsideReason')}
              value={reason ?? ''}
              onChange={(e) => set({ reason: e.target.value })}
            >
              <option value="">{t('setAsideAnyReason')}</option>
              {Object.entries(REASONS).map(([value, key]) => (
                <option key={value} value={value}>
                  {t(key)}
                </option>
              ))}
            </select>
          </>
        )}
      </div>
      {senders ? <AcceptedSenders /> : <Mails key={`${reason} ${query}`} reason={reason} query={query} />}
    </>
  );
}

type Dialog = { kind: 'original' | 'accept'; mail: SetAsideMail } | { kind: 'erase'; ids: string[] };

function Mails({ reason, query }: { reason?: Reason; query?: string }) {
  const live = useLive();
  const list = usePages('set_aside_mails', { reason, query });
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const close = () => setDialog(null);
  const mails = list.pages?.flatMap((page) => page.mails) ?? [];
  const fail = (error: unknown) => live.toast(errorText(error), { bad: true });
  const open = (conv: string) =>
    void live.command('view', { conv }).then(({ row }) => live.go(`/c/${row.number}?id=${conv}`), fail);
  const erase = async (ids: string[]) => {
    close();
    for (let at = 0; at < ids.length; at += MAX_IDS)
      await live.command('erase_set_aside_mails', { ids: ids.slice(at, at + MAX_IDS) });
  };
  const accepted = (conv: string) => {
    close();
    list.refresh();
    live.toast(t('acceptMailDone'), { action: { name: t('open'), run: () => open(conv) } });
  };
  const none =
    mails.length === 0 &&
    (reason || query ? (
      <Empty icon="search" title={t('setAsideNoneFound')} />
    ) : (
      <Empty icon="mail" title={t('setAsideNone')}>
        {t('setAsideNoneWhy')}
      </Empty>
    ));
  return (
    <>
      {list.pages?.[0]?.full?.map((inbox) => (
        <Warning key={inbox.id} text={rich(t('setAsideFull'), { name: <bdi>{inbox.name}</bdi> })} />
      ))}
      <Paged label={t('setAsideMail')} list={list} none={none}>
        <div className="mail-acts intro">
          <p className="meta">{t('setAsideMeans')}</p>
          {mails.length > 1 && (
            <button
              type="button"
              className="btn sm"
              onClick={() => setDialog({ kind: 'erase', ids: mails.map((mail) => mail.id) })}
            >
              {count('eraseMailsShown', mails.length)}
            </button>
          )}
        </div>
        {mails.map((mail) => (
          <RowBoundary key={mail.id}>
            <MailCard mail={mail} show={setDialog} open={open} />
          </RowBoundary>
        ))}
      </Paged>
      {dialog?.kind === 'original' && <OriginalSheet id={dialog.mail.id} close={close} />}
      {dialog?.kind === 'accept' && <AcceptSheet mail={dialog.mail} done={accepted} close={close} />}
      {dialog?.kind === 'erase' && (
        <EraseSheet
          n={dialog.ids.length}
          run={() => void erase(dialog.ids).catch(fail).then(list.refresh)}
          close={close}
        />
      )}
    </>
  );
}

function MailCard({
  mail,
  show,
  open,
}: {
  mail: SetAsideMail;
  show: (dialog: Dialog) => void;
  open: (conv: string) => void;
}) {
  const { conv } = mail;
  const sender = mail.name && mail.email ? `${mail.name} <${mail.email}>` : (mail.email ?? mail.name);
  return (
    <section className="card">
      <header>
        <h2>
          <bdi>{mail.subject ?? t('setAsideNoSubject')}</bdi>
        </h2>
        <span className="chip">{t(REASONS[mail.reason] ?? 'reasonRefused')}</span>
      </header>
      <p className="meta">
        <bdi>{sender ?? t('setAsideNoSender')}</bdi> · <bdi>{mail.inbox.name}</bdi> · <When at={mail.at} />
      </p>
      {mail.preview && <p dir="auto">{mail.preview}</p>}
      {mail.detail && !PLAIN.has(mail.reason) && (
        <p className="meta" lang="en" dir="auto">
          {mail.detail}
        </p>
      )}
      <p className="mail-acts">
        <button type="button" className="btn sm" onClick={() => show({ kind: 'accept', mail })}>
          {t('acceptMail')}
        </button>
        <button type="button" className="btn sm" onClick={() => show({ kind: 'original', mail })}>
          {t('showOriginal')}
        </button>
        {conv && (
          <button type="button" className="btn sm" onClick={() => open(conv)}>
            {t('setAsideRelated')}
          </button>
        )}
        <button type="button" className="btn sm" onClick={() => show({ kind: 'erase', ids: [mail.id] })}>
          {t('eraseMail')}
        </button>
      </p>
    </section>
  );
}

function EraseSheet({ n, run, close }: { n: number; run: () => void; close: () => void }) {
  const title = count('eraseMailsShown', n);
  return (
    <Sheet label={title} close={close}>
      <div className="mail-dialog">
        <h2>{title}</h2>
        <p>{t('eraseMailsMeans')}</p>
        <p className="mail-acts">
          <button type="button" className="btn bad" onClick={run}>
            {t('eraseMail')}
          </button>
          <button type="button" className="btn" data-first onClick={close}>
            {t('acceptMailCancel')}
          </button>
        </p>
      </div>
    </Sheet>
  );
}
