import { Refusal } from '@parley/client';
import { keyAndValue } from '../canned/actions';
import type { components } from '../../client/gen/api';
import { blank } from '../../kit/blank';
import { locale, number } from '../i18n';
import { refusal } from '../session/errorText';
import { t as settings } from '../settings/locales';
import { spanWords } from '../settings/model/span';
import { t } from './locales';
import { splitVersions } from '../settings/model/versions';

type Schemas = components['schemas'];

export type Rule = Omit<Schemas['PutRule'], 'expect' | 'refuse_costly'>;
export type Policy = Omit<Schemas['ListedPolicy'], 'problems'>;
export type Condition = Schemas['Condition'];
export type Action = Schemas['Action'];
export type Problem = Schemas['RuleProblem'];
export type RuleField = Schemas['RuleField'];

/** What rules and policies have in common. */
export type Entry = Pick<Rule, 'id' | 'name' | 'all' | 'any' | 'order' | 'off'>;

/** The limits of gateway/protocol/rules.go. */
export const MAX = {
  name: 100,
  value: 500,
  all: 20,
  any: 50,
  actions: 10,
  ms: 28 * 86_400_000,
  onPageMs: 600_000,
} as const;

/** What is known of a visitor, as in engine/centre/proactive.go. */
const VISIT_FIELDS = ['inbox', 'page', 'language', 'open_hours'];
export const VISIT_VARIABLES = ['agent.name', 'queue.name', 'inbox.name'];

export const TARGETS = ['first_reply_ms', 'next_reply_ms', 'resolve_ms'] as const;

/** Why something cannot be saved. The field and the index in its list are those of the protocol; '' is no field. */
export interface Fault {
  field: string;
  index?: number;
  text: string;
  /** The version that somebody else has saved meanwhile. */
  theirs?: Entry;
}

/** Returns the fault that the server has found. */
export function faultOf(error: unknown): Fault {
  const { said } = refusal(error);
  if (!(error instanceof Refusal)) return { field: '', text: said };
  const { field = '', index } = error.details as Partial<Fault>;
  // The translation of this code is general. Only the English message says what is wrong with a pattern.
  const text = error.code === 'invalid' && locale() !== 'en' ? `${said} (${error.message})` : said;
  return { field, index, text };
}

export const nameFaults = ({ name }: Entry): Fault[] => (blank(name) ? [{ field: 'name', text: t('nameNeeded') }] : []);

/** The fields do not cut what is pasted, because the beginning of a value or a pattern means something else. */
function lengthFault(value: string): string {
  const { length } = [...value];
  return length > MAX.value ? settings('mostChars', { most: number(MAX.value), n: number(length) }) : '';
}

function conditionFaults(entry: Entry & { on?: Rule['on'] }): Fault[] {
  return (['all', 'any'] as const).flatMap((field) =>
    (entry[field] ?? []).flatMap(({ field: tested, op, value = '' }, index) => {
      if (entry.on === 'visit' && !isTestable(tested, entry.on)) return { field, index, text: t('unknownOfVisitor') };
      const text = op !== 'present' && value === '' ? t('valueNeeded') : lengthFault(value);
      return text ? { field, index, text } : [];
    }),
  );
}

/** A duration is NaN if its text could not be read. */
function durationFaults(field: string, ms: number | undefined, min: number, max: number = MAX.ms): Fault[] {
  if (ms === undefined || ms === 0 || (ms >= min && ms <= max)) return [];
  return [
    {
      field,
      text: t(max === MAX.ms ? 'durationNeeded' : 'timeOnPageNeeded', { min: spanWords(min), max: spanWords(max) }),
    },
  ];
}

/** Reports whether a rule may set the style, which is fixed once a conversation has started. */
export const maySetStyle = (rule: Rule): boolean => rule.on === 'started' && !rule.after_ms;

/** Reports whether a field has a value when the event happens. */
export const isTestable = (field: string, on: Rule['on']): boolean =>
  on === 'visit' ? VISIT_FIELDS.includes(field) : field !== 'target' || on.startsWith('target_');

/** Returns what changes with the trigger. A proactive message has one reply, and no other rule has an author. */
export function withTrigger(rule: Rule, on: Rule['on']): Partial<Rule> {
  if (on !== 'visit') return { on, author: undefined };
  return { on, actions: [rule.actions.find((a) => a.do === 'reply') ?? { do: 'reply', value: '' }] };
}

function actionFault(rule: Rule, action: Action): string {
  if (action.do === 'set_style' && !maySetStyle(rule)) return t('styleOnlyAtStart');
  const versions = action.do === 'reply' || action.do === 'note' ? splitVersions(action.value).slice(1) : [];
  if (versions.some(({ text }) => blank(text))) return settings('versionNeeded');
  const value = action.do === 'set_attribute' ? keyAndValue(action.value)[0] : action.value;
  return blank(value) ? t('valueNeeded') : '';
}

/** Returns the faults of a rule, except for its name, that the page can describe in the reader's language. */
export function ruleFaults(rule: Rule): Fault[] {
  return [
    ...durationFaults('after_ms', rule.after_ms, 1_000, rule.on === 'visit' ? MAX.onPageMs : MAX.ms),
    ...conditionFaults(rule),
    ...(rule.actions.length === 0 ? [{ field: 'actions', text: t('actionNeeded') }] : []),
    ...rule.actions
      .map((action, index) => ({ field: 'actions', index, text: actionFault(rule, action) }))
      .filter((fault) => fault.text !== ''),
  ];
}

/** Returns the faults of a policy, except for its name, that the page can describe in the reader's language. */
export function policyFaults(policy: Policy): Fault[] {
  const none = TARGETS.every((field) => policy[field] === undefined || policy[field] === 0);
  return [
    ...conditionFaults(policy),
    ...(none ? [{ field: TARGETS[0], text: t('targetNeeded') }] : []),
    ...TARGETS.flatMap((field) => durationFaults(field, policy[field], 10_000)),
  ];
}
