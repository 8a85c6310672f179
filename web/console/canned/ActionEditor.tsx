import type { Action, Row } from '@parley/client';
import { useState } from 'react';
import { useProperties } from '../conversation/properties/Labels';
import { statusWord } from '../conversation/StatusMark';
import { useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { useActiveQueues } from '../session/useQueues';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { isOutdated, keyAndValue, same, valueIn, withValue } from './actions';
import { AttributeValue, checkedText } from './AttributeValue';
import { t } from './locales';

const STATUSES = ['pending', 'on_hold', 'snoozed', 'resolved'] as const;

const PRIORITIES = { urgent: 'doUrgent', high: 'doHigh', normal: 'doNormal', low: 'doLow' } as const;

/** The actions that only rules have. The timeline names them when they are refused. */
const OF_RULES = {
  require_skill: 'doSkill',
  set_style: 'doStyle',
  reply: 'doReply',
  note: 'doNote',
  notify: 'doNotify',
} as const;

/** The names of actions, and the objects that they can refer to. */
export function useNames(actions: readonly Action[]) {
  const ids = actions.filter((a) => a.do === 'assign').map((a) => a.value);
  const { agents } = useAgents(ids.length > 0 ? { ids } : null);
  const queues = useLiveState((s) => s.centre?.queues) ?? [];
  const { labels, attributes } = useProperties();
  const valueName = (pair: string): string => {
    const [key, value] = keyAndValue(pair);
    const { name = key, type } = attributes.find((a) => a.key === key) ?? {};
    if (value === '') return t('doClear', { name });
    return t('doValue', { name, value: type === 'checkbox' ? checkedText(value) : value });
  };
  const name = ({ do: what, value }: Action): string => {
    if (what in OF_RULES) return t(OF_RULES[what as keyof typeof OF_RULES], { name: value });
    if (what === 'set_attribute') return valueName(value);
    if (what === 'set_status')
      return t('doStatus', { status: statusWord({ status: value as Row['status'], route: 'idle' }) });
    if (what === 'assign') return t('doAssign', { name: agents.find((a) => a.id === value)?.name ?? '' });
    if (what === 'transfer') return t('doTransfer', { name: queues.find((q) => q.id === value)?.name ?? '' });
    if (what === 'set_priority') return t(PRIORITIES[value as keyof typeof PRIORITIES]);
    return t(what === 'add_label' ? 'doLabel' : 'doUnlabel', { name: labels.find((l) => l.id === value)?.name ?? '' });
  };
  return { queues: useActiveQueues(), labels, attributes, name };
}

/** The actions that will run; each can be removed. */
export function ActionChips({
  actions,
  set,
}: {
  actions: readonly Action[];
  set: (actions: readonly Action[]) => void;
}) {
  const { name } = useNames(actions);
  if (actions.length === 0) return null;
  return (
    <ul className="actchips" aria-label={t('whenSent')}>
      {actions.map((a) => (
        <li key={`${a.do} ${a.value}`} className="chip acc">
          <bdi className="cut" title={name(a)}>
            {name(a)}
          </bdi>
          <button
            type="button"
            aria-label={t('withoutAction', { name: name(a) })}
            title={t('withoutAction', { name: name(a) })}
            onClick={() => set(actions.filter((b) => !same(a)(b)))}
          >
            <Icon name="x" className="sm" />
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Selects the actions that run when a response is sent. */
export function ActionEditor({
  id,
  actions,
  set,
}: {
  id: string;
  actions: readonly Action[];
  set: (actions: readonly Action[]) => void;
}) {
  const { queues, labels, attributes, name } = useNames(actions);
  const settable = attributes.filter((a) => a.subject === 'conversation' && !a.archived);
  // An attribute can have 200 choices, so its value is chosen in a second step.
  const [attribute, setAttribute] = useState<(typeof settable)[number]>();
  const { agents } = useAgents({ can_reply: true });
  const finder = useAgentSearch('', (value) => set([...actions, { do: 'assign', value }]), { can_reply: true });
  const all: Action[] = [
    ...STATUSES.map((value): Action => ({ do: 'set_status', value })),
    ...labels.flatMap(({ id: value, archived }): Action[] => [
      ...(archived ? [] : [{ do: 'add_label', value } as const]),
      { do: 'remove_label', value },
    ]),
    ...Object.keys(PRIORITIES).map((value): Action => ({ do: 'set_priority', value })),
    ...agents.map(({ id: value }): Action => ({ do: 'assign', value })),
    ...queues.map(({ id: value }): Action => ({ do: 'transfer', value })),
  ];
  const choose = (value: string) => {
    const chosen = settable.find((a) => a.id === value);
    setAttribute(chosen);
    if (chosen) return;
    const action = all[Number(value)];
    if (action) set([...actions, action]);
    else finder.change(value);
  };
  return (
    <>
      <label htmlFor={id}>{t('whenSent')}</label>
      <ActionChips actions={actions} set={set} />
      {actions
        .filter((a) => isOutdated(a, attributes))
        .map((a) => (
          <p key={a.value} className="t-bad">
            <bdi>{name(a)}</bdi>. {t('valueUnusable')}
          </p>
        ))}
      <select id={id} className="in" value="" onChange={(e) => choose(e.target.value)}>
        <option value="">{t('addAction')}</option>
        {finder.search.map((entry) => (
          <option key={entry.id} value={entry.id}>
            {entry.name}
          </option>
        ))}
        {settable.map((a) => (
          <option key={a.id} value={a.id}>
            {t('doAttribute', { name: a.name })}
          </option>
        ))}
        {all.map(
          (a, i) =>
            !actions.some(same(a)) && (
              <option key={`${a.do} ${a.value}`} value={i}>
                {name(a)}
              </option>
            ),
        )}
      </select>
      {attribute && (
        <AttributeValue
          key={attribute.id}
          of={attribute}
          value={valueIn(actions, attribute.key)}
          set={(value) => set(withValue(actions, attribute.key, value))}
        />
      )}
      {finder.sheet}
    </>
  );
}
