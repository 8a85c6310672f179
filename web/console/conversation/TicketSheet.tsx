import type { Refusal, Row } from '@parley/client';
import { useRef, useState } from 'react';
import { t as main } from '../i18n';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';
import { errorText, refusal } from '../session/errorText';
import { masksContacts } from '../session/role';
import { useAgents } from '../session/useAgents';
import { useInboxes } from '../session/useInboxes';
import { useActiveQueues } from '../session/useQueues';
import { useAgentSearch } from '../ui/FindAgent';
import { Sheet } from '../ui/Sheet';
import { withIds } from './mentions';
import { MentionHints } from './NewReaders';
import { recipientOf } from './rows';

/** The button for a ticket without a conversation, for a customer who has telephoned, for example. */
export function NewTicket({ customer }: { customer?: Customer }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        {t('newTicket')}
      </button>
      {open && <TicketSheet customer={customer} close={() => setOpen(false)} />}
    </>
  );
}

interface Customer {
  contact: string;
  email?: string;
}

/**
 * Creates a ticket: from a conversation, to which it is linked, for a customer, or for the owner of an e-mail address.
 */
export function TicketSheet({ row, customer, close }: { row?: Row; customer?: Customer; close: () => void }) {
  const live = useLive();
  const centre = useLiveState((s) => s.centre);
  const active = useActiveQueues();
  const inboxes = useInboxes();
  const draft = row?.conv ?? customer?.contact ?? 'new';
  const address = row ? recipientOf(row).email : customer?.email;
  // A click beside the sheet or Escape closes it: what was typed is there when it is opened again.
  const empty = {
    subject: '',
    text: '',
    name: '',
    email: masksContacts() ? '' : (address ?? ''),
    inbox: '',
    queue: row?.queue.id ?? '',
    agent: '',
  };
  const [form, setForm] = useState(() => ({
    ...empty,
    ...(JSON.parse(live.drafts.get(draft, 'ticket') || '{}') as object),
  }));
  const change = (part: Partial<typeof form>) => {
    const next = { ...form, ...part };
    setForm(next);
    live.drafts.set(
      draft,
      'ticket',
      (['subject', 'text', 'name', 'email'] as const).every((name) => next[name] === empty[name])
        ? ''
        : JSON.stringify(next),
    );
  };
  const [error, setError] = useState<Refusal | null>(null);
  const queueChosen = useRef(false);
  const [busy, setBusy] = useState(false);
  const field = (name: keyof typeof form) => ({
    value: form[name],
    onChange: (e: { target: { value: string } }) => change({ [name]: e.target.value }),
  });
  const queues = centre ? active : row ? [row.queue] : [];
  const queue = form.queue || (queues[0]?.id ?? '');
  // A ticket that is created from a conversation has the inbox of that one.
  const inbox = row ? undefined : inboxes.find((i) => i.id === form.inbox);
  const chooseInbox = (id: string) => {
    const ofInbox = queues.find((q) => q.id === inboxes.find((i) => i.id === id)?.queue);
    change({ inbox: id, queue: queueChosen.current ? queue : (ofInbox?.id ?? queue) });
  };
  const members = useLiveState((s) => s.properties?.members);
  const people = useAgents(queue ? { queues: [queue], can_reply: true } : null);
  const agents = people.agents.filter((a) => !members || members[queue]?.includes(a.id));
  const finder = useAgentSearch(form.agent, (id) => change({ agent: id }), { queues: [queue], can_reply: true });
  const agent = agents.some((a) => a.id === form.agent) ? form.agent : '';
  const send = () => {
    if (busy) return;
    setBusy(true);
    live.directory
      .mentionable(form.text)
      .then((named) =>
        live.command('ticket', {
          conv: row?.conv,
          contact: customer?.contact,
          ...form,
          inbox: inbox?.id,
          queue,
          agent,
          text: withIds(form.text, named),
        }),
      )
      .then(
        (ok) => {
          const { number, conv } = ok as { number: number; conv: string };
          live.drafts.set(draft, 'ticket', '');
          close();
          live.toast(t('ticketCreated', { number }), {
            action: { name: main('open'), run: () => live.go(`/c/${number}?id=${conv}`) },
          });
        },
        (e: Refusal) => (setBusy(false), setError(e)),
      );
  };
  return (
    <Sheet label={t('newTicket')} close={close} keeps className="below">
      <form className="colleagues" onSubmit={(e) => (e.preventDefault(), send())}>
        <h2>{t('newTicket')}</h2>
        <label>
          {t('ticketSubject')}
          <input className="in" dir="auto" required maxLength={200} {...field('subject')} />
          <span className="meta">{t('ticketSubjectMeans')}</span>
        </label>
        <label>
          {t('ticketText')}
          <textarea className="in" dir="auto" rows={4} required {...field('text')} />
        </label>
        <MentionHints note={form.text} />
        {!row && !customer && (
          <label>
            {t('customerName')}
            <input className="in" dir="auto" maxLength={200} {...field('name')} />
          </label>
        )}
        {!masksContacts() && !address && (
          <label>
            {t('email')}
            <input className="in" type="email" dir="ltr" required={!row} {...field('email')} />
          </label>
        )}
        {!row && inboxes.length > 0 && (
          <label>
            {t('convInbox')}
            <select className="in" required value={inbox?.id ?? ''} onChange={(e) => chooseInbox(e.target.value)}>
              <option value="" disabled>
                {t('chooseInbox')}
              </option>
              {inboxes.map((i) => (
                <option key={i.id} value={i.id} dir="auto">
                  {i.name}
                </option>
              ))}
            </select>
            <span className={`meta ${inbox && !inbox.mail ? 't-warn' : ''}`}>
              {t(inbox && !inbox.mail ? 'ticketInboxNoMail' : 'ticketInboxMeans')}
            </span>
          </label>
        )}
        <label>
          {t('queue')}
          <select
            className="in"
            value={queue}
            onChange={(e) => ((queueChosen.current = true), change({ queue: e.target.value }))}
          >
            {queues.map((q) => (
              <option key={q.id} value={q.id} dir="auto">
                {q.name}
              </option>
            ))}
          </select>
        </label>
        <label>
          {t('ticketFor')}
          <select className="in" value={agent} onChange={(e) => finder.change(e.target.value)}>
            <option value="">{t('wholeQueue')}</option>
            {[...(people.more ? finder.search : []), ...agents].map((a) => (
              <option key={a.id} value={a.id} dir="auto">
                {a.name}
              </option>
            ))}
          </select>
        </label>
        {error && (
          <p className="t-bad" role="alert">
            {refusal(error).said || errorText(error)}
          </p>
        )}
        <div className="row" style={{ gap: 8 }}>
          <button type="submit" className="btn pri" disabled={busy}>
            {t('createTicket')}
          </button>
          <button type="button" className="btn" onClick={close}>
            {t('cancel')}
          </button>
        </div>
      </form>
      {finder.sheet}
    </Sheet>
  );
}
