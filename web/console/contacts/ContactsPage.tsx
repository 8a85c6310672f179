import { type FormEvent, useEffect, useEffectEvent, useState } from 'react';
import { Link } from 'react-router';
import type { ListRow } from '../lists/listTypes';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { Strips } from '../shell/Strips';
import { Avatar } from '../ui/Avatar';
import { Empty, Skeleton } from '../ui/Placeholders';
import { Sheet } from '../ui/Sheet';
import { When } from '../ui/When';
import { RowBoundary } from '../ui/RowBoundary';
import { customersOf, findCustomers, findDeleted, type FoundCustomers } from './customers';

export { BansPage } from './BansPage';

/** A search waits until nobody has typed for this long. */
const PAUSE_MS = 250;
/** The least time between two searches that removals cause. A retention period removes conversations all day. */
const REMOVALS_MS = 5_000;

/**
 * The customers whose conversations this agent may read, the most recent first. For supervisors those of deleted
 * conversations follow.
 */
export function ContactsPage() {
  const live = useLive();
  const [query, setQuery] = useState('');
  const [after, setAfter] = useState<string>();
  const [found, setFound] = useState<FoundCustomers | null>(null);
  const [deleted, setDeleted] = useState<ListRow[]>([]);
  useEffect(() => {
    let gone = false;
    const timer = setTimeout(
      () => {
        const hidden =
          after || live.session.agent.role === 'agent'
            ? undefined
            : findDeleted(live, { text: query.trim() }).catch(() => []);
        void Promise.all([findCustomers(live, query, after), hidden]).then(
          ([page, rows]) => {
            if (gone) return;
            if (rows) setDeleted(customersOf(rows, query));
            setFound((old) => {
              const before = after ? (old?.contacts ?? []) : [];
              return {
                next: page.next,
                partial: page.partial || (after !== undefined && old?.partial),
                contacts: [...before, ...page.contacts.filter((c) => !before.some((b) => b.contact === c.contact))],
              };
            });
          },
          () => {},
        );
      },
      after ? 0 : PAUSE_MS,
    );
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [live, query, after]);
  // Customers whose conversations are deleted or erased leave the loaded pages.
  const reload = useEffectEvent(async () => {
    if (!found) return;
    const fresh = await findCustomers(live, query);
    while (fresh.next && fresh.contacts.length < found.contacts.length) {
      const page = await findCustomers(live, query, fresh.next);
      fresh.contacts.push(...page.contacts.filter((c) => !fresh.contacts.some((b) => b.contact === c.contact)));
      fresh.next = page.next;
      fresh.partial ||= page.partial;
    }
    setFound((old) => (old === found ? fresh : old));
    if (live.session.agent.role === 'agent') return;
    const rows = await findDeleted(live, { text: query.trim() });
    setDeleted((old) => (old === deleted ? customersOf(rows, query) : old));
  });
  useEffect(() => {
    const options = { fields: ['total'], onlyRemovals: true, pauseMs: REMOVALS_MS } as const;
    const changed = () => void reload().catch(() => {});
    return live.subscriptions.subscribe('list', { limit: 1, count_limit: 1 }, changed, options).close;
  }, [live]);
  const others = deleted.filter((d) => !found?.contacts.some((c) => c.contact === d.contact));
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{t('customers')}</h1>
      </div>
      <Strips />
      <div className="chips">
        <input
          type="search"
          className="in grow"
          dir="auto"
          maxLength={200}
          aria-label={t('findCustomer')}
          placeholder={t('findCustomer')}
          value={query}
          onChange={(e) => (setAfter(undefined), setQuery(e.target.value))}
        />
      </div>
      {found?.partial && (
        <p className="meta lnote" role="status">
          {t('customersMissing')}
        </p>
      )}
      {found === null ? (
        <Skeleton rows={5} height={60} />
      ) : found.contacts.length + others.length === 0 ? (
        <Empty icon="search" title={t('noCustomer')}>
          {t('noCustomerWhy')}
        </Empty>
      ) : (
        <div className="page" role="region" aria-label={t('customers')} tabIndex={0}>
          {found.contacts.map((c) => (
            <RowBoundary key={c.contact}>
              <Customer of={c} />
            </RowBoundary>
          ))}
          {found.next && (
            <button type="button" className="btn" onClick={() => setAfter(found.next)}>
              {t('moreCustomers')}
            </button>
          )}
          {others.length > 0 && (
            <h2 className="meta" style={{ marginBottom: 8 }}>
              {t('onlyDeleted')}
            </h2>
          )}
          {others.map((c) => (
            <RowBoundary key={c.contact}>
              <Customer of={c} />
            </RowBoundary>
          ))}
        </div>
      )}
    </>
  );
}

function Customer({ of: c }: { of: Pick<ListRow, 'contact' | 'name' | 'email' | 'active_at'> }) {
  return (
    <Link to={`/contacts/${c.contact}`} className="card row" style={{ gap: 12 }}>
      <Avatar id={c.contact} name={c.name} size={32} />
      <span className="grow" style={{ minWidth: 0 }}>
        <b className="cut" dir="auto" style={{ display: 'block' }}>
          {c.name || t('anonymous')}
        </b>
        <span className="meta cut" style={{ display: 'block' }}>
          {c.email ?? t('noEmail')}
        </span>
      </span>
      <When at={c.active_at} />
    </Link>
  );
}

/**
 * Changes the name and the e-mail address of a customer. An empty field stays as it was. Only changed fields are sent,
 * because a colleague may have changed the others in the meantime.
 */
export function EditSheet({
  contact,
  name,
  email,
  close,
}: {
  contact: string;
  name: string;
  email?: string;
  close: (saved: boolean) => void;
}) {
  const live = useLive();
  const [problem, setProblem] = useState('');
  // Only what the agent changes is saved, also if a colleague edits the customer meanwhile.
  const [initial] = useState({ name, email });
  const save = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault();
    const fields = [...e.currentTarget.querySelectorAll('input')].filter((f) => f.value !== f.defaultValue);
    if (fields.length === 0) return close(false);
    void live.command('edit_contact', { contact, ...Object.fromEntries(fields.map((f) => [f.name, f.value])) }).then(
      () => close(true),
      (error) => setProblem(`${t('customerNotSaved')}. ${refusal(error).said}`),
    );
  };
  return (
    <Sheet label={t('editCustomer')} close={() => close(false)}>
      <h2>{t('editCustomer')}</h2>
      <form onSubmit={save} style={{ display: 'grid', gap: 12, marginTop: 12 }}>
        <label>
          {t('customerName')}
          <input
            name="name"
            className="in"
            dir="auto"
            maxLength={200}
            defaultValue={initial.name}
            style={{ width: '100%' }}
          />
        </label>
        <label>
          {t('email')}
          <input
            name="email"
            type="email"
            className="in"
            dir="ltr"
            maxLength={254}
            defaultValue={initial.email}
            style={{ width: '100%' }}
          />
        </label>
        {problem && (
          <p role="alert" className="t-bad">
            {problem}
          </p>
        )}
        <button type="submit" className="btn pri">
          {t('saveCustomer')}
        </button>
      </form>
    </Sheet>
  );
}
