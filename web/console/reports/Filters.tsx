import type { ReactNode } from 'react';
import { durationText } from '../format/units';
import { useLiveState } from '../session/context';
import { useInboxes } from '../session/useInboxes';
import { useTeams } from '../session/useTeams';
import { DayField } from '../ui/DayField';
import { useAgentSearch } from '../ui/FindAgent';
import type { useChange } from '../ui/useTyped';
import { attributeName, reportable, useAttribute, valueName, valuesOf } from './attributes';
import { groupNames } from './columns';
import { list, t } from './locales';
import {
  ALL_ABANDONED,
  type Choice,
  filtersByAgent,
  filtersByAttribute,
  filtersByInbox,
  filtersByTeam,
  isInterval,
  LIMITS,
  PERIODS,
  shortOf,
  shownOf,
  TIMED,
  whereOf,
} from './report';

/** In the list of groupings, an attribute is its key behind this prefix. */
const BY_ATTRIBUTE = 'attribute:';

/** The period, the grouping, the options and the filters of a report. */
export function Filters({ choice, set }: { choice: Choice; set: ReturnType<typeof useChange> }) {
  const centre = useLiveState((s) => s.centre);
  const former = useLiveState((s) => s.former);
  const finder = useAgentSearch(choice.agent, (agent) => set({ agent }), { deactivated: true });
  const teams = useTeams();
  const inboxes = useInboxes();
  const attributes = reportable(useLiveState((s) => s.properties?.attributes) ?? []);
  const where = whereOf(choice);
  const [grouping, filtering] = [useAttribute(choice.attribute), useAttribute(where.key)];
  const unused = [teams.length === 0 && 'team', inboxes.length === 0 && 'inbox'];
  const groups = shownOf(choice.metric).filter((by) => !unused.includes(by) || by === choice.by);
  const shorts = shortOf(choice.metric);
  const names = (of: readonly string[], texts: Readonly<Record<string, string>>) =>
    of.map((id) => (
      <option key={id} value={id}>
        {texts[id]}
      </option>
    ));
  const people = (of: readonly { id: string; name: string }[]) =>
    of.map(({ id, name }) => (
      <option key={id} value={id} dir="auto">
        {name}
      </option>
    ));
  // An address may name an attribute that reports cannot use. The list shows it, and the report says what is wrong.
  const attributeOptions = (prefix: string, key: string, name = key) => (
    <>
      {people(attributes.map((a) => ({ id: prefix + a.key, name: attributeName(a) })))}
      {key && !attributes.some((a) => a.key === key) && people([{ id: prefix + key, name }])}
    </>
  );
  const select = (
    label: string,
    name: string,
    value: string,
    options: ReactNode,
    change = (to: string) => set({ [name]: to }),
  ) => (
    <label>
      <span>{label}</span>
      <select className="in" value={value} onChange={(e) => change(e.target.value)}>
        {options}
      </select>
    </label>
  );
  return (
    <div className="card rep-choice">
      <label>
        <span>{t('period')}</span>
        <select
          className="in"
          value={choice.period}
          onChange={(e) =>
            set({
              period: e.target.value,
              ...(isInterval(choice.by) && { by: '' }),
              ...(e.target.value === 'days' && { first: choice.first, last: choice.last }),
            })
          }
        >
          {names(PERIODS, list('periods'))}
        </select>
      </label>
      {choice.period === 'days' &&
        (['first', 'last'] as const).map((day) => (
          <label key={day}>
            <span>{day === 'first' ? t('firstDay') : t('lastDay')}</span>
            <DayField required value={choice[day]} onDay={(chosen) => set({ [day]: chosen })} />
          </label>
        ))}
      {choice.metric !== 'states' &&
        choice.metric !== 'overview' &&
        select(
          t('groupedBy'),
          'by',
          choice.attribute ? BY_ATTRIBUTE + choice.attribute : choice.by,
          <>
            {names(
              groups.filter((by) => by !== 'attribute'),
              groupNames(choice),
            )}
            {groups.includes('attribute') && (attributes.length > 0 || choice.attribute) && (
              <optgroup label={list('groupNames')['attribute']}>
                {attributeOptions(BY_ATTRIBUTE, choice.attribute, grouping?.name)}
              </optgroup>
            )}
          </>,
          (by) =>
            set(
              by.startsWith(BY_ATTRIBUTE)
                ? { by: 'attribute', attribute: by.slice(BY_ATTRIBUTE.length) }
                : { by, attribute: '' },
            ),
        )}
      {choice.metric === 'service_level' &&
        select(
          t('limitOfLevel'),
          'within',
          String(choice.within || ''),
          <>
            <option value="">{t('limitOfQueue')}</option>
            {LIMITS.map((s) => (
              <option key={s} value={s}>
                {durationText(s * 1000)}
              </option>
            ))}
          </>,
        )}
      {shorts.length > 0 &&
        select(
          t('abandonedChats'),
          'short',
          String(choice.short || ''),
          <>
            <option value="">{t('allAbandonedCount')}</option>
            {shorts.map((s) => (
              <option key={s} value={s}>
                {s === ALL_ABANDONED ? t('noAbandonedCount') : t('abandonedFrom', { time: durationText(s * 1000) })}
              </option>
            ))}
          </>,
        )}
      {TIMED.includes(choice.metric) &&
        select(
          t('hoursCounted'),
          'hours',
          choice.business ? 'business' : '',
          <>
            <option value="">{t('allHours')}</option>
            <option value="business">{t('businessHoursOnly')}</option>
          </>,
        )}
      {filtersByInbox(choice.metric) &&
        (inboxes.length > 0 || choice.inbox !== '') &&
        select(
          list('groupNames')['inbox']!,
          'inbox',
          choice.inbox,
          <>
            <option value="">{t('everyInbox')}</option>
            {people(inboxes)}
            {choice.inbox && !inboxes.some(({ id }) => id === choice.inbox) && <option value={choice.inbox}>…</option>}
          </>,
        )}
      {select(
        t('queue'),
        'queue',
        choice.queue,
        <>
          <option value="">{t('allQueues')}</option>
          {people(centre?.queues ?? [])}
        </>,
      )}
      {filtersByTeam(choice.metric) &&
        (teams.length > 0 || choice.team !== '') &&
        select(
          list('groupNames')['team']!,
          'team',
          choice.team,
          <>
            <option value="">{t('allTeams')}</option>
            {people(teams)}
            {choice.team && !teams.some(({ id }) => id === choice.team) && (
              <option value={choice.team}>{t('archivedTeam')}</option>
            )}
          </>,
        )}
      {filtersByAgent(choice.metric) &&
        select(
          list('groupNames')['agent']!,
          'agent',
          choice.agent,
          <>
            <option value="">{t('everyAgent')}</option>
            {people([...finder.search, ...(centre?.agents ?? []), ...former])}
          </>,
          finder.change,
        )}
      {filtersByAttribute(choice.metric) &&
        (attributes.length > 0 || where.key !== '') &&
        select(
          list('groupNames')['attribute']!,
          'where',
          where.key,
          <>
            <option value="">{t('noAttributeFilter')}</option>
            {attributeOptions('', where.key, filtering?.name)}
          </>,
        )}
      {where.key !== '' &&
        select(
          filtering?.name ?? where.key,
          'where',
          choice.where,
          <>
            <option value={where.key}>{t('everyValue')}</option>
            {people(
              [...new Set([...valuesOf(filtering), where.value ?? '', ''])].map((value) => ({
                id: `${where.key}:${value}`,
                name: valueName(filtering, value),
              })),
            )}
          </>,
        )}
      {finder.sheet}
    </div>
  );
}
