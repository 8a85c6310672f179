import type { Row } from '@parley/client';
import { Link } from 'react-router';
import type { components } from '../../client/gen/api';
import { overflowText } from '../conversation/overflow';
import { t as common } from '../i18n';
import { Icon, type IconName } from '../ui/Icon';
import { Skeleton } from '../ui/Placeholders';
import { errorText } from '../session/errorText';
import { useSubscription } from '../session/useSubscription';
import { rich } from '../ui/rich';
import { When } from '../ui/When';
import { list, t } from './locales';
import { skillsText } from './skills';
import './skills.css';

type Decision = components['schemas']['Decision'];
type Passed = components['schemas']['Passed'];

/** Explains to whom a conversation was offered, why not to the others, and why it still waits. */
export function Why({ row }: { row: Row }) {
  const { value: why, error, refresh } = useSubscription('why', { conv: row.conv });
  if (error)
    return (
      <div className="why-here">
        <p className="t-bad" role="alert">
          {errorText(error)}
        </p>
        <button type="button" className="btn sm" onClick={refresh}>
          {t('tryAgain')}
        </button>
      </div>
    );
  if (!why) return <Skeleton rows={1} height={40} />;
  return (
    <div className="why-here">
      {why.waits && (
        <div className="why-waits">
          <p>
            {rich(list('whyWaits')[why.waits] ?? '', { name: <bdi>{why.waits_for?.name}</bdi> })}{' '}
            {why.lacks && rich(t('whyLacks'), { skills: <bdi>{skillsText(why.lacks)}</bdi> })}
          </p>
          {why.raised && <p>{t('whyRaised')}</p>}
          {why.overflow_blocked && <p>{t('whyOverflowBlocked')}</p>}
          <PassedOver members={why.passed ?? []} />
        </div>
      )}
      {why.overflows?.map((o) => (
        <p key={`${o.at} ${o.to.id}`}>
          {rich(common(overflowText(o)), { from: <bdi>{o.from.name}</bdi>, queue: <bdi>{o.to.name}</bdi> })}{' '}
          <span className="meta">
            <When at={o.at} />
          </span>
        </p>
      ))}
      {row.route === 'assigned' && row.owner && <p>{rich(t('whyOwner'), { name: <bdi>{row.owner.name}</bdi> })}</p>}
      {why.inactive && <p>{t('whyInactive')}</p>}
      {why.decisions.length === 0 ? (
        <p className="meta">{t('whyNoOffers')}</p>
      ) : (
        <ol>
          {why.decisions.map((d) => (
            <Offer key={`${d.at} ${d.agent.id}`} decision={d} />
          ))}
        </ol>
      )}
      {why.rules && (
        <dl className="why-rules">
          <dt>{t('whyRules')}</dt>
          {why.rules.map(({ at, rule }, i) => (
            <dd key={i}>
              <Link to={`/settings/rules/${rule.id}`}>
                <bdi>{rule.name}</bdi>
              </Link>{' '}
              <When at={at} className="meta" />
            </dd>
          ))}
        </dl>
      )}
    </div>
  );
}

const ICONS: Record<Decision['outcome'], IconName> = {
  open: 'arrow',
  accepted: 'check',
  declined: 'x',
  lapsed: 'clock',
  withdrawn: 'x',
};

function Offer({ decision: d }: { decision: Decision }) {
  const unnamed = d.members - d.candidates - d.passed.length;
  return (
    <li className="why-offer">
      <Icon name={ICONS[d.outcome]} className={d.outcome === 'accepted' ? 'sm t-ok' : 'sm'} />
      <div>
        <b>{rich(t('whyOfferedTo'), { name: <bdi>{d.agent.name}</bdi> })}</b>
        <p className="meta">
          <When at={d.at} /> · {d.automatic ? t('whyAutomatic') : list('whyOutcomes')[d.outcome]}
        </p>
        <p>{list('whyCriteria')[d.criterion]}</p>
        {d.raised && <p>{t('whyRaised')}</p>}
        {d.candidates > 1 && <p className="meta">{t('whyCandidates', { n: d.candidates, all: d.members })}</p>}
        <PassedOver members={d.passed} />
        {unnamed > 0 && <p className="meta">{t('whyUnnamed', { n: unnamed })}</p>}
      </div>
    </li>
  );
}

/** The members who could not take the conversation, by reason. */
function PassedOver({ members }: { members: readonly Passed[] }) {
  if (members.length === 0) return null;
  return (
    <dl>
      {[...new Set(members.map((m) => m.reason))].map((reason) => (
        <div key={reason}>
          <dt>{list('whyReasons')[reason] ?? reason}</dt>
          {members
            .filter((m) => m.reason === reason)
            .map(({ agent }) => (
              <dd key={agent.id}>
                <bdi>{agent.name}</bdi>
              </dd>
            ))}
        </div>
      ))}
    </dl>
  );
}
