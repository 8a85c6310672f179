import type { ContactRow, Row } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';
import { useProperties } from '../conversation/properties/Labels';
import { said } from '../conversation/properties/PropertyList';
import { t } from '../lists/locales';
import { useLive, useNow } from '../session/context';
import { refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { Sheet } from '../ui/Sheet';
import { When } from '../ui/When';
import { findCustomers } from './customers';
import { type CardOK, useCard } from './useCard';
import './merge.css';

interface Props {
  card: CardOK;
  done: () => void;
}

/**
 * Conversations of records that are probably the same customer. The dialog begins with the only record, or with a
 * choice.
 */
interface Among {
  among?: readonly Row[];
}

/** Opens the dialog that merges a customer's record with another one. */
export function MergeButton(props: Props & Among) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        {t('merge')}
      </button>
      {open && <MergeSheet {...props} close={() => setOpen(false)} />}
    </>
  );
}

function MergeSheet({ card, among = [], done, close }: Props & Among & { close: () => void }) {
  const probable = [
    ...new Map(
      among.map((r) => [
        r.contact,
        { contact: r.contact, name: r.name, email: r.email, active_at: r.last?.at ?? r.started_at },
      ]),
    ).values(),
  ];
  const [chosen, setChosen] = useState(probable.length === 1 ? probable[0]!.contact : undefined);
  return (
    <Sheet label={t('mergeCustomers')} close={close} className="merge">
      <h2>{t('mergeCustomers')}</h2>
      {chosen ? (
        <Compare card={card} other={chosen} done={done} close={close} />
      ) : (
        <Search not={card.contact.id} first={probable} choose={setChosen} />
      )}
    </Sheet>
  );
}

type Found = Pick<ContactRow, 'contact' | 'name' | 'email' | 'active_at'>;

/** first: who is listed until a name is typed. */
function Search({ not, first, choose }: { not: string; first: readonly Found[]; choose: (contact: string) => void }) {
  const live = useLive();
  const [query, setQuery] = useState('');
  const [found, setFound] = useState<Found[] | null>(null);
  useEffect(() => {
    const stop = new AbortController();
    const timer = setTimeout(
      () =>
        void findCustomers(live, query, undefined, 8, stop.signal).then(
          (ok) => setFound(ok.contacts),
          () => {},
        ),
      250,
    );
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [live, query]);
  const others = query === '' && first.length > 0 ? first : found?.filter((c) => c.contact !== not);
  return (
    <>
      <p className="meta">{t('mergeWhom')}</p>
      <input
        type="search"
        className="in"
        dir="auto"
        maxLength={200}
        autoFocus
        aria-label={t('findCustomer')}
        placeholder={t('findCustomer')}
        value={query}
        onChange={(e) => setQuery(e.target.value)}
      />
      <ul className="found">
        {others?.map((c) => (
          <li key={c.contact}>
            <button type="button" onClick={() => choose(c.contact)}>
              <Avatar id={c.contact} name={c.name} size={28} />
              <span className="grow cut">
                <b dir="auto">{c.name || t('anonymous')}</b> <span className="meta">{c.email ?? t('noEmail')}</span>
              </span>
              <When at={c.active_at} className="meta" />
            </button>
          </li>
        ))}
      </ul>
      {others?.length === 0 && <p className="meta">{t('noCustomer')}</p>}
    </>
  );
}

/** Both records side by side. Of fields that differ, the agent chooses one; all others are kept anyway. */
function Compare({ card, other, done, close }: Props & { other: string; close: () => void }) {
  const live = useLive();
  const navigate = useNavigate();
  const { pathname } = useLocation();
  const { card: second, problem: unread } = useCard(other);
  const { attributes } = useProperties();
  const now = useNow(60_000);
  const [fromSecond, setFromSecond] = useState<readonly string[]>([]);
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(false);
  if (!second)
    return unread ? (
      <p className="t-bad" role="alert">
        {unread}
      </p>
    ) : (
      <Skeleton rows={3} height={44} />
    );
  const both = [card.contact, second.contact] as const;
  const fields = [
    { key: '.name', name: t('customerName'), values: both.map((c) => c.name) },
    { key: '.email', name: t('email'), values: both.map((c) => c.email ?? '') },
    ...attributes
      .filter((a) => a.subject === 'contact')
      .map((a) => ({
        key: a.key,
        name: a.name,
        values: both.map((c) => (c.attributes?.[a.key] === undefined ? '' : said(c.attributes[a.key], a.type, now))),
      })),
  ].filter((f) => f.values.some((v) => v !== ''));
  const differ = fields
    .filter((f) => f.values[0] !== '' && f.values[1] !== '' && f.values[0] !== f.values[1])
    .map((f) => f.key);
  const merge = () => {
    // A customer who has signed in on the site keeps their record.
    const swap = second.contact.verified === true && card.contact.verified !== true;
    const [stays, goes] = swap ? [second, card] : [card, second];
    const taken = differ.filter((key) => fromSecond.includes(key) !== swap);
    setBusy(true);
    void live
      .command('merge_contacts', {
        contact: stays.contact.id,
        with: goes.contact.id,
        name: taken.includes('.name'),
        email: taken.includes('.email'),
        attributes: taken.filter((key) => !key.startsWith('.')),
      })
      .then(
        () => {
          close();
          done();
          live.toast(t('merged'), {
            action: { name: t('undo'), run: () => separate(live, stays.contact.id, goes.contact.id, done) },
          });
          if (swap && pathname.startsWith('/contacts/'))
            void navigate(`/contacts/${stays.contact.id}`, { replace: true });
        },
        (error) => (setBusy(false), setProblem(`${t('notMerged')}. ${refusal(error).said}`)),
      );
  };
  return (
    <>
      <p className="meta">{t('mergeMeans')}</p>
      <div className="two">
        {[card, second].map((c) => (
          <div key={c.contact.id} className="who">
            <Avatar id={c.contact.id} name={c.contact.name} size={32} />
            <span className="cut">
              <b dir="auto">{c.contact.name || t('anonymous')}</b>
              {c.contact.verified && <Icon name="shield" className="sm t-ok" />}
              <br />
              <span className="meta">
                {t('knownSince')} <When at={c.contact.since ?? 0} />
              </span>
            </span>
          </div>
        ))}
      </div>
      {fields.map((f) => (
        <fieldset key={f.key}>
          <legend dir="auto">{f.name}</legend>
          <div className="two">
            {f.values.map((value, i) =>
              differ.includes(f.key) ? (
                <label key={i}>
                  <input
                    type="radio"
                    name={f.key}
                    checked={fromSecond.includes(f.key) === (i === 1)}
                    onChange={() =>
                      setFromSecond((old) => (i === 1 ? [...old, f.key] : old.filter((key) => key !== f.key)))
                    }
                  />
                  <bdi>{value}</bdi>
                </label>
              ) : (
                <span key={i} className={value === '' ? 'meta' : ''}>
                  <bdi>{value || t('noValue')}</bdi>
                </span>
              ),
            )}
          </div>
        </fieldset>
      ))}
      {problem && (
        <p role="alert" className="t-bad">
          {problem}
        </p>
      )}
      <button type="button" className="btn pri" disabled={busy} onClick={merge}>
        {t('mergeBoth')}
      </button>
    </>
  );
}

/** Undoes a merge. */
const separate = (live: Live, contact: string, from: string, done: () => void) =>
  live
    .command('separate_contacts', { contact, from })
    .then(done, (error) => live.toast(`${t('notSeparated')}. ${refusal(error).said}`, { bad: true }));

/** The records that were merged into a customer's, each with a button that undoes it. */
export function Merged({ card, done }: Props) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const undo = (from: string) => {
    setBusy(true);
    void separate(live, card.contact.id, from, done).finally(() => setBusy(false));
  };
  return (
    <section className="card cust" aria-label={t('mergedRecords')}>
      <h2>{t('mergedRecords')}</h2>
      {card.merged!.map((m) => (
        <div key={m.contact} className="row merged">
          <Avatar id={m.contact} name={m.name} size={28} />
          <span className="grow">
            <b dir="auto">{m.name || t('anonymous')}</b> <span className="meta">{m.email}</span>
            <br />
            <span className="meta">
              <When at={m.at} /> · <bdi>{m.by.name}</bdi>
            </span>
          </span>
          {m.undo_until !== undefined && (
            <button type="button" className="btn" disabled={busy} onClick={() => undo(m.contact)}>
              {t('undo')}
            </button>
          )}
        </div>
      ))}
    </section>
  );
}
