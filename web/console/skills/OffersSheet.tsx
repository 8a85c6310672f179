import type { AnswerOf, Named } from '@parley/client';
import { useEffect, useState } from 'react';
import { clock, moment } from '../format/clock';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Skeleton } from '../ui/Placeholders';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { list, t } from './locales';
import './skills.css';

const OUTCOMES = ['accepted', 'declined', 'lapsed', 'withdrawn'] as const;

/** The offers that an agent got in a period, and why the agent was passed over for others. `period` is its name. */
export function OffersSheet({
  agent,
  since,
  until,
  period,
  zone,
  close,
}: {
  agent: Named;
  since: number;
  until: number;
  period: string;
  zone: string;
  close: () => void;
}) {
  const live = useLive();
  const [found, setFound] = useState<AnswerOf<'offers'>>();
  const [problem, setProblem] = useState('');
  useEffect(() => {
    live.connection
      .call('offers', { agent: agent.id, since, until })
      .then(setFound, (error: unknown) => setProblem(errorText(error)));
  }, [live, agent.id, since, until]);
  // An offer has only the id of its conversation, and an address needs the number.
  const open = (conv: string) =>
    live.connection.call('view', { conv }).then(
      ({ row }) => (close(), live.go(`/c/${row.number}?id=${conv}`)),
      (error: unknown) => setProblem(errorText(error)),
    );
  const title = t('offersTo', { name: agent.name });
  return (
    <Sheet label={title} close={close} className="past-offers">
      <SheetTitle text={title} close={close} />
      <p className="meta">{period}</p>
      {problem && (
        <p className="t-bad" role="alert">
          {problem}
        </p>
      )}
      {!found && !problem && <Skeleton rows={3} height={40} />}
      {found && (
        <>
          <Counts of={OUTCOMES.map((outcome) => [list('whyOutcomes')[outcome], found[outcome]])} />
          <h3>{t('passedOverFor')}</h3>
          {found.exclusions.length === 0 ? (
            <p className="meta">{t('neverPassedOver')}</p>
          ) : (
            <Counts of={found.exclusions.map((e) => [list('whyReasons')[e.reason] ?? e.reason, e.count])} />
          )}
          {found.partial && <p className="meta">{t('passedOverPartial')}</p>}
          <h3>{t('lastOffers')}</h3>
          {found.offers.length === 0 && <p className="meta">{t('noOffersThen')}</p>}
          <ol>
            {found.offers.map(({ at, conv, queue, outcome, open_ms: ms }) => (
              <li key={`${at} ${conv}`}>
                <button type="button" onClick={() => void open(conv)}>
                  <span className="num">{moment(at, zone)}</span>
                  <bdi className="grow">{queue.name}</bdi>
                  <span>
                    {ms < 1_000
                      ? list('whyOutcomes')[outcome]
                      : t('offerOutcomeAfter', { outcome: list('whyOutcomes')[outcome] ?? '', time: clock(ms) })}
                  </span>
                </button>
              </li>
            ))}
          </ol>
        </>
      )}
    </Sheet>
  );
}

function Counts({ of }: { of: [name: string | undefined, count: number][] }) {
  return (
    <dl>
      {of.map(([name, count]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd className="num">{number(count)}</dd>
        </div>
      ))}
    </dl>
  );
}
