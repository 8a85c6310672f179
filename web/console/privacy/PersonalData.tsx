import { type ReactNode, useState } from 'react';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { EraseAsk } from './EraseSheet';
import { Receipt, useErasures } from './ErasuresPage';
import { ExportSheet } from './ExportSheet';
import { type Key, t } from './locales';

interface Props {
  contact: string;
  /**
   * Name and e-mail address; undefined if the supervisor can read no conversation of the customer, as after an erasure.
   */
  who: string | undefined;
  /** Records that are not merged have the same e-mail address. */
  others: boolean;
  erased: () => void;
}

/** The supervisors' part of a customer's page: export and erasure, or the receipt of an erased customer. */
export function PersonalData({ contact, who, others, erased }: Props) {
  const live = useLive();
  const [sheet, setSheet] = useState<'export' | 'erase' | null>(null);
  const [erasures, setErasures] = useState(0);
  const erase = async () => {
    await live.command('erase', { contact });
    setErasures(erasures + 1);
    erased();
  };
  const close = () => setSheet(null);
  const warning = others && (
    <p className="t-warn">
      <b>{t('othersNotIncluded')}</b>
    </p>
  );
  const acts = (means: Key) => (
    <section className="card privacy" aria-label={t('personalData')}>
      <h2>{t('personalData')}</h2>
      <p className="meta">{t(means)}</p>
      <p className="acts">
        {allows('contact.export') && (
          <button type="button" className="btn" onClick={() => setSheet('export')}>
            {t('exportData')}
          </button>
        )}
        {allows('contact.erase') && (
          <button type="button" className="btn t-bad" onClick={() => setSheet('erase')}>
            {t('eraseCustomer')}
          </button>
        )}
      </p>
    </section>
  );
  return (
    <>
      {who === undefined ? (
        <Erased key={erasures} contact={contact}>
          {acts('customerUnread')}
        </Erased>
      ) : (
        <>
          {acts('personalDataMeans')}
          <ErasedEarlier key={contact} contact={contact} />
        </>
      )}
      {sheet === 'export' && <ExportSheet contact={contact} warning={warning} close={close} />}
      {sheet === 'erase' && (
        <EraseAsk title={t('eraseCustomerAsk')} of="customer" warning={warning} erase={erase} close={close}>
          {who}
        </EraseAsk>
      )}
    </>
  );
}

/** The receipts of a customer who has written again after an erasure, and so has the same identifier. */
function ErasedEarlier({ contact }: { contact: string }) {
  return useErasures({ contact })
    .receipts?.filter((e) => e.contact)
    .map((e) => <Receipt key={e.at} of={e} title={t('erasedEarlier')} />);
}

/**
 * The newest receipt of a customer. The children are shown if there is none, or on request: the customer may have
 * written again since.
 */
function Erased({ contact, children }: { contact: string; children: ReactNode }) {
  const { receipts, problem } = useErasures({ contact });
  const [more, setMore] = useState(false);
  const newest = receipts?.[0];
  if (!newest) return receipts || problem ? children : null;
  return (
    <>
      <Receipt of={newest} title={t('customerErased')} />
      {more ? (
        children
      ) : (
        <button type="button" className="btn" onClick={() => setMore(true)}>
          {t('more')}
        </button>
      )}
    </>
  );
}
