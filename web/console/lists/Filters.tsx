import { type ReactNode, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { PRIORITIES, useProperties } from '../conversation/properties/Labels';
import { periodOf } from '../reports/report';
import { useLiveState, useNow, useZone } from '../session/context';
import { allowsSupervisor } from '../session/role';
import { useInboxes } from '../session/useInboxes';
import type { Attribute } from '../settings/model/config';
import { DayField } from '../ui/DayField';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { NumberInput } from '../ui/NumberInput';
import { usePhone } from '../ui/mediaQuery';
import { useChange, useTyped } from '../ui/useTyped';
import { allPath } from './buckets';
import { CHANNELS } from './channels';
import { Choice } from './Choice';
import { SORTABLE } from './columns';
import { queryOf } from './filterQuery';
import { type Counts, shownCount } from './listing';
import type { ListQuery } from './listTypes';
import { type Key, t } from './locales';

/** For supervisors. */
const DELETED = 'deleted';

const STATUSES: readonly (readonly [string, Key])[] = [
  ['active', 'statusActive'],
  ['ended', 'statusEnded'],
  ['bot', 'statusBot'],
  ['new', 'statusWaiting'],
  ['open', 'statusOpen'],
  ['pending', 'statusPending'],
  ['on_hold', 'statusOnHold'],
  ['snoozed', 'statusSnoozed'],
  ['resolved', 'statusResolved'],
  ['closed', 'statusClosed'],
  ['answered', 'statusAnswered'],
  ['late', 'statusLate'],
  ['abandoned', 'statusAbandoned'],
  ['merged', 'statusMergedAway'],
  ['rated', 'statusRated'],
  [DELETED, 'statusDeleted'],
];
const STYLES: typeof STATUSES = [
  ['live', 'styleLive'],
  ['live_return', 'styleReturn'],
  ['messaging', 'styleMessaging'],
];
const PERIODS: typeof STATUSES = [
  ['today', 'startedToday'],
  ['yesterday', 'startedYesterday'],
  ['week', 'startedWeek'],
  ['last_week', 'startedLastWeek'],
  ['month', 'startedMonth'],
  ['this_month', 'startedThisMonth'],
  ['last_month', 'startedLastMonth'],
  ['year', 'startedYear'],
  ['days', 'startedDays'],
];
const SCORES: typeof STATUSES = [
  ['bad', 'ratedBad'],
  ['fine', 'ratedFine'],
  ['good', 'ratedGood'],
  ['any', 'hasRating'],
];
const SLA_STATES: typeof STATUSES = [
  ['breached', 'slaBreached'],
  ['overdue', 'slaOverdue'],
];
const named = (of: typeof STATUSES) => of.map(([id, name]) => ({ id, name: t(name) }));

/**
 * These are shown when somebody asks for more, or when they are set. Where there is little room, this holds for all.
 */
const FURTHER = ['comment', 'sla', 'channel', 'priority', 'style', 'attribute'];
const ALL = ['status', 'kind', 'inbox', 'queue', 'team', 'owner', 'label', 'period', 'score', ...FURTHER, 'by'];

/** The query that the address stands for. */
export function useQuery(search: URLSearchParams): ListQuery {
  return queryOf(search, useProperties().attributes, { now: useNow(60_000), zone: useZone() });
}

/** The list of the agent's own conversations, of those that nobody has, or of all, each with its number. */
export function Whose({ counts }: { counts: Counts | undefined }) {
  const [search] = useSearchParams();
  const at = search.get('of');
  const to = (of: string | null) => {
    const next = new URLSearchParams(search);
    if (of === null) next.delete('of');
    else next.set('of', of);
    return allPath(next);
  };
  return (
    <nav className="chips" aria-label={t('whose')}>
      {(
        [
          ['mine', 'ofMine'],
          ['unassigned', 'ofNobody'],
          [null, 'ofAll'],
        ] as const
      ).map(([of, name]) => (
        <Link
          key={name}
          className={`chip ${at === of ? 'acc' : ''}`}
          to={to(of)}
          replace
          aria-current={at === of ? 'page' : undefined}
        >
          {t(name)}
          {counts && <span className="num"> {shownCount(counts[of ?? 'all'])}</span>}
        </Link>
      ))}
    </nav>
  );
}

/**
 * The filters and the order of the list. They stand in the address, so a link shows the same list. beside: in a narrow
 * column.
 */
export function Filters({ beside, children }: { beside: boolean; children: ReactNode }) {
  const centre = useLiveState((s) => s.centre);
  const properties = useProperties();
  const inboxes = useInboxes();
  const attributes = properties.attributes.filter((a) => a.subject === 'conversation');
  const [search] = useSearchParams();
  const [more, setMore] = useState(false);
  const hidden = (usePhone() || beside ? ALL : FURTHER).filter((name) => !search.has(name));
  const shows = (name: string) => more || !hidden.includes(name);
  const attribute = attributes.find((a) => a.key === search.get('attribute'));
  return (
    <div className="chips lfilters" role="group" aria-label={t('filter')}>
      <Typed field="text" label={t('findInList')} type="search" />
      {shows('status') && (
        <Choice
          field="status"
          all={t('anyStatus')}
          of={named(STATUSES).filter(({ id }) => id !== DELETED || allowsSupervisor('conversation.delete'))}
        />
      )}
      {shows('kind') && (
        <Choice
          field="kind"
          all={t('anyKind')}
          of={[
            { id: 'live', name: t('chats') },
            { id: 'ticket', name: t('tickets') },
          ]}
        />
      )}
      {shows('inbox') && (inboxes.length > 0 || search.has('inbox')) && (
        <Choice field="inbox" all={t('anyInbox')} of={properties.inboxes ?? []} />
      )}
      {shows('queue') && <Choice field="queue" all={t('allQueues')} of={centre?.queues ?? []} />}
      {shows('team') && (properties.teams.length > 0 || search.has('team')) && (
        <Choice field="team" all={t('anyTeam')} of={properties.teams} missing={t('teamArchived')} />
      )}
      {shows('owner') && <Owner />}
      {shows('label') && properties.labels.length > 0 && (
        <Choice field="label" all={t('anyLabel')} of={properties.labels} />
      )}
      {shows('period') && <Choice field="period" all={t('startedAnyTime')} of={named(PERIODS)} />}
      {search.get('period') === 'days' && <Days />}
      {shows('score') && <Choice field="score" all={t('anyRating')} of={named(SCORES)} />}
      {(shows('comment') || (search.has('score') && !beside)) && <Commented />}
      {shows('sla') && <Choice field="sla" all={t('anySla')} of={named(SLA_STATES)} />}
      {shows('channel') && <Choice field="channel" all={t('anyChannel')} of={named(Object.entries(CHANNELS))} />}
      {shows('priority') && <Choice field="priority" all={t('anyPriority')} of={named(Object.entries(PRIORITIES))} />}
      {shows('style') && <Choice field="style" all={t('anyStyle')} of={named(STYLES)} />}
      {shows('attribute') && attributes.length > 0 && (
        <Choice
          field="attribute"
          all={t('anyAttribute')}
          of={attributes.map(({ key, name }) => ({ id: key, name }))}
          with={['value', 'unset']}
        />
      )}
      {attribute && <Value key={attribute.key} of={attribute} />}
      {hidden.length > 0 && (
        <button type="button" className="chip" aria-expanded={more} onClick={() => setMore(!more)}>
          <Icon name="filter" />
          {t('moreFilters')}
        </button>
      )}
      {shows('by') && (
        <Choice
          field="by"
          all={t('newestFirst')}
          of={[
            { id: 'due', name: t('timeLeftFirst') },
            ...(inboxes.length > 0 || search.get('by') === 'inbox' ? [{ id: 'inbox', name: t('groupByInbox') }] : []),
            ...SORTABLE.flatMap(({ id, name }) => [
              { id, name: `${t(name)} ↑` },
              { id: `-${id}`, name: `${t(name)} ↓` },
            ]),
          ]}
        />
      )}
      {children}
    </div>
  );
}

/** A filter that is typed. It takes effect when nobody has typed for a moment. */
function Typed({
  field,
  label,
  type,
}: {
  field: string;
  label: string;
  type: 'search' | 'text' | 'url' | 'date' | 'number';
}) {
  const [text, setText] = useTyped(field);
  const input = { dir: 'auto', maxLength: 200, 'aria-label': label, placeholder: label, value: text };
  if (type === 'number') return <NumberInput {...input} className="in" eager change={setText} />;
  return (
    <input
      {...input}
      type={type}
      className={`in ${type === 'search' ? 'ltext' : ''}`}
      onChange={(e) => setText(e.target.value)}
    />
  );
}

/** Switches the filter for ratings with a comment. */
function Commented() {
  const on = useSearchParams()[0].has('comment');
  const change = useChange();
  return (
    <button
      type="button"
      className={`chip ${on ? 'acc' : ''}`}
      aria-pressed={on}
      onClick={() => change({ comment: on ? '' : 'yes' })}
    >
      {on && <Icon name="check" />}
      {t('hasComment')}
    </button>
  );
}

/** The first and the last day on which the conversations started. */
function Days() {
  const [search] = useSearchParams();
  const change = useChange();
  const { first, last } = periodOf(search, useNow(60_000), useZone());
  return (
    <>
      <DayField
        required
        aria-label={t('startedFrom')}
        title={t('startedFrom')}
        max={last}
        value={first}
        onDay={(day) => change({ first: day, last })}
      />
      <DayField
        required
        aria-label={t('startedUpTo')}
        title={t('startedUpTo')}
        min={first}
        value={last}
        onDay={(day) => change({ first, last: day })}
      />
    </>
  );
}

/** The value of the option for conversations without the attribute. No choice is blank. */
const UNSET = ' ';

/** The value of the chosen attribute. */
function Value({ of: { name, type, choices = [] } }: { of: Attribute }) {
  const [search] = useSearchParams();
  const change = useChange();
  const label = t('attributeIs', { name });
  if (type !== 'choice' && type !== 'checkbox')
    return <Typed field="value" label={label} type={type === 'link' ? 'url' : type} />;
  const value = search.get('value') ?? '';
  // A choice that was renamed or removed stays in its conversations, and a report can link to it.
  const offered = value === '' || choices.includes(value) ? choices : [...choices, value];
  const options =
    type === 'choice'
      ? offered.map((c) => [c, c])
      : [
          ['true', t('isChecked')],
          ['false', t('notChecked')],
        ];
  return (
    <select
      className="in"
      aria-label={label}
      value={value || (search.has('unset') ? UNSET : '')}
      onChange={({ target }) =>
        change(target.value === UNSET ? { value: '', unset: '1' } : { value: target.value, unset: '' })
      }
    >
      <option value="">{label}</option>
      {options.map(([id, text]) => (
        <option key={id} value={id} dir="auto">
          {text}
        </option>
      ))}
      <option value={UNSET}>{t('valueNotSet')}</option>
    </select>
  );
}

function Owner() {
  const agents = useLiveState((s) => s.centre?.agents) ?? [];
  const former = useLiveState((s) => s.former).map(({ id, name }) => ({ id, name: t('nameDeactivated', { name }) }));
  const [search] = useSearchParams();
  const change = useChange();
  const finder = useAgentSearch(search.get('owner') ?? '', (owner) => change({ owner }), { deactivated: true });
  return (
    <>
      <Choice field="owner" all={t('allAgents')} of={[...finder.search, ...agents, ...former]} set={finder.change} />
      {finder.sheet}
    </>
  );
}
