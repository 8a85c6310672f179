import type { Row } from '@parley/client';
import { Suspense, useEffect, useState } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { PropertyList } from '../conversation/properties/PropertyList';
import { nameOf } from '../conversation/rows';
import { NewTicket } from '../conversation/TicketSheet';
import type { ListRow } from '../lists/listTypes';
import { t } from '../lists/locales';
import { languageName } from '../offers/Offers';
import { useLive } from '../session/context';
import { allows, allowsSupervisor } from '../session/role';
import { Strips } from '../shell/Strips';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { lazyComponent } from '../ui/lazyComponent';
import { Empty, Skeleton } from '../ui/Placeholders';
import { When } from '../ui/When';
import { Mail, MergeButton, Often, Past, Proof } from './Card';
import { EditSheet } from './ContactsPage';
import { findDeleted } from './customers';
import { useCard } from './useCard';

const Merged = lazyComponent(
  'lists',
  () => import('./MergeButton'),
  (m) => m.Merged,
);
const PersonalData = lazyComponent(
  'privacy',
  () => import('../privacy/PersonalData'),
  (m) => m.PersonalData,
);

/** Maximum number of conversations of a customer that the server returns. */
const MOST = 20;

/** One customer, with the newest conversations that this agent may see. */
export function ContactPage() {
  const { id = '' } = useParams();
  const navigate = useNavigate();
  const { card, problem, missing, again } = useCard(id);
  const [editing, setEditing] = useState(false);
  const { deleted, forget } = useDeleted(id, allowsSupervisor('conversation.delete') && missing);
  const known = card?.contact ?? deleted[0];
  const name = known ? nameOf(known) : t('customer');
  const personal = allowsSupervisor('contact.export', 'contact.erase') && (
    <Suspense>
      <PersonalData
        contact={card?.contact.id ?? id}
        who={known ? [name, known.email].filter(Boolean).join(', ') : undefined}
        others={Boolean(card?.maybe_same?.length)}
        erased={() => (forget(), again())}
      />
    </Suspense>
  );
  return (
    <>
      <div className="top">
        <button type="button" className="ib back1" aria-label={t('back')} onClick={() => void navigate(-1)}>
          <Icon name="cleft" className="lg" />
        </button>
        <h1 className="grow cut" dir="auto" title={name}>
          {name}
        </h1>
        {card && allows('contact.edit') && (
          <button type="button" className="btn" onClick={() => setEditing(true)}>
            {t('editCustomer')}
          </button>
        )}
      </div>
      <Strips />
      {editing && card && (
        <EditSheet
          contact={id}
          name={card.contact.name}
          email={card.contact.email}
          close={(saved) => (setEditing(false), void (saved && again()))}
        />
      )}
      {missing && personal ? (
        <div className="page" role="region" aria-label={t('customer')} tabIndex={0}>
          <Deleted rows={deleted} />
          {personal}
        </div>
      ) : problem !== '' && !card ? (
        <Empty icon="warn" title={t('customerNotLoaded')}>
          {problem}
        </Empty>
      ) : !card ? (
        <Skeleton rows={5} height={60} />
      ) : (
        <div className="page" role="region" aria-label={t('customer')} tabIndex={0}>
          <section className="card cust" aria-label={t('aboutCustomer')}>
            <div className="idn">
              <Avatar id={id} name={card.contact.name} size={40} />
              <div>
                <h2 dir="auto" style={{ overflowWrap: 'anywhere' }}>
                  {name}
                </h2>
                <Proof
                  proven={card.contact.verified === true}
                  told={card.contact.name !== '' || card.contact.email !== undefined}
                />
              </div>
            </div>
            <Facts card={card} />
            <PropertyList
              of={{ contact: id }}
              labels={card.contact.labels}
              values={card.contact.attributes}
              changed={again}
            />
            <p className="row" style={{ gap: 8, flexWrap: 'wrap', marginTop: 12 }}>
              {allows('conversation.create') && <NewTicket customer={{ contact: id, email: card.contact.email }} />}
              {allows('contact.edit') && <MergeButton card={card} done={again} />}
            </p>
          </section>
          <Conversations title={t('conversations')} rows={card.conversations} none={t('noneYouMaySee')} />
          {card.merged && allows('contact.edit') && <Merged card={card} done={again} />}
          {(card.maybe_same ?? []).length > 0 && <Conversations title={t('maybeSameTitle')} rows={card.maybe_same!} />}
          {personal}
        </div>
      )}
    </>
  );
}

/**
 * The deleted conversations of a customer who has no card. forget drops them after an erasure, which the list learns
 * only later.
 */
function useDeleted(contact: string, wanted: boolean) {
  const live = useLive();
  const [found, setFound] = useState<{ contact: string; rows: ListRow[] }>();
  const read = found?.contact === contact;
  useEffect(() => {
    if (!wanted || read) return;
    let gone = false;
    findDeleted(live, { contact }).then(
      (rows) => gone || setFound({ contact, rows }),
      () => {},
    );
    return () => {
      gone = true;
    };
  }, [live, contact, wanted, read]);
  return { deleted: read ? found.rows : [], forget: () => setFound({ contact, rows: [] }) };
}

function Deleted({ rows }: { rows: readonly ListRow[] }) {
  if (rows.length === 0) return null;
  return (
    <section className="card cust" aria-label={t('deletedConvs')}>
      <h2>{t('deletedConvs')}</h2>
      {rows.map((r) => (
        <p key={r.conv} className="row" style={{ gap: 8, minHeight: 28 }}>
          <Link className="num" to={`/c/${r.number}?id=${r.conv}`}>
            #{r.number}
          </Link>
          <span className="cut grow">{r.email}</span>
          <When at={r.started_at} className="meta" />
        </p>
      ))}
    </section>
  );
}

function Facts({ card }: { card: NonNullable<ReturnType<typeof useCard>['card']> }) {
  const newest = card.conversations[0];
  const { email, since, site_id: siteId } = card.contact;
  return (
    <dl className="kv" style={{ marginTop: 14 }}>
      <dt>{t('email')}</dt>
      <dd>{email ? <Mail address={email} /> : t('noEmail')}</dd>
      {siteId && (
        <>
          <dt>{t('siteId')}</dt>
          <dd style={{ overflowWrap: 'anywhere' }}>
            <bdi>{siteId}</bdi>
          </dd>
        </>
      )}
      {newest?.language && (
        <>
          <dt>{t('language')}</dt>
          <dd>{languageName(newest.language)}</dd>
        </>
      )}
      <Often rows={card.conversations} />
      {since ? (
        <>
          <dt>{t('knownSince')}</dt>
          <dd>
            <When at={since} />
          </dd>
        </>
      ) : null}
    </dl>
  );
}

function Conversations({ title, rows, none = '' }: { title: string; rows: Row[]; none?: string }) {
  const navigate = useNavigate();
  const open = (conv: string) => {
    const row = rows.find((r) => r.conv === conv);
    if (row) void navigate(`/c/${row.number}?id=${conv}`);
  };
  return (
    <section className="card cust" aria-label={title}>
      <h2>
        {title}
        {rows.length > 0 && (
          <span className="count" style={{ marginInlineStart: 6 }}>
            {rows.length}
          </span>
        )}
      </h2>
      {rows.length === 0 ? <p className="meta">{none}</p> : rows.map((r) => <Past key={r.conv} row={r} open={open} />)}
      {rows.length >= MOST && <p className="meta">{t('newestOnly', { n: MOST })}</p>}
    </section>
  );
}
