import { keyAndValue } from '../canned/actions';
import { shorten } from '../../kit/shorten';
import type { Part } from '../conversation/timeline/activity';
import { t as settings } from '../settings/locales';
import { spanWords } from '../settings/model/span';
import { list, t } from './locales';
import { type Action, type Condition, type Entry, type Policy, type Rule, TARGETS } from './rule';
import { splitVersions } from '../settings/model/versions';
import { type Input, valueName, type Vocabulary } from './vocabulary';

/** Stands for a value that has not been entered yet. */
const MISSING = '[…]';

/** How many characters of a text are quoted. */
const QUOTED = 60;

/** Returns a text with parts in place of its {placeholders}. */
function compose(text: string, values: Record<string, Part[]>): Part[] {
  return text.split(/\{(\w+)\}/).flatMap((piece, i) => (i % 2 === 0 ? piece || [] : values[piece]!));
}

function joined(format: Intl.ListFormat, items: readonly Part[][]): Part[] {
  return format
    .formatToParts(items.map((_, i) => String(i)))
    .flatMap(({ type, value }) => (type === 'element' ? items[Number(value)]! : value));
}

/** Returns the beginning of a text, in its first language. */
function excerpt(text: string): string {
  const first = splitVersions(text).find((v) => v.text !== '')?.text ?? text;
  const start = first.length > QUOTED ? shorten(first, QUOTED) : first;
  return start === first ? first : `${start}…`;
}

function valueText(input: Input, value: string, cut: typeof excerpt): Part[] {
  if (value === '') return [MISSING];
  if (input.options) return [{ b: input.options.get(value)?.name ?? value }];
  return [{ b: input.type ? value : t('ruleQuoted', { text: cut(value) }) }];
}

/** The operator of a condition in the editor, where `present` with the value false is one of its own. */
export type Operator = Condition['op'] | 'absent';

export const operatorOf = ({ op, value }: Condition): Operator =>
  op === 'present' && value === 'false' ? 'absent' : op;

export function operatorName(op: Operator, { type }: Input): string {
  const names = list('ruleOps');
  return names[`${type}.${op}`] ?? names[op] ?? op;
}

/** Describes a condition. `cut` shortens a text. */
export function conditionText(condition: Condition, words: Vocabulary, cut = excerpt): Part[] {
  const { field, op, value = '' } = condition;
  const input = words.fieldInput(field);
  const start = `${words.fieldName(field)} ${operatorName(operatorOf(condition), input)}`;
  if (op === 'present') return [start];
  const word = valueName(field, value);
  return [`${start} `, ...(word ? [{ b: word }] : valueText(input, value, cut))];
}

/** Returns the conditions as a clause; empty if there are none. */
function conditionsText({ all = [], any = [] }: Entry, words: Vocabulary): Part[] {
  const each = all.map((c) => conditionText(c, words));
  const one = joined(
    words.or,
    any.map((c) => conditionText(c, words)),
  );
  if (any.length > 0) each.push(all.length > 0 && any.length > 1 ? ['(', ...one, ')'] : one);
  return joined(words.and, each);
}

/** Returns the name of an action, without the place of its value. */
export const actionName = (action: Action['do']): string =>
  (list('ruleActions')[action] ?? action).replace(/:?\s*\{value\}$/, '').replace('{value}', '…');

function actionValue(action: Action, words: Vocabulary, cut: typeof excerpt): Part[] {
  if (action.do !== 'set_attribute' || action.value === '')
    return valueText(words.actionInput(action.do), action.value, cut);
  const [key, value] = keyAndValue(action.value);
  return [
    { b: words.attributeName(key) },
    ' = ',
    ...(value ? valueText(words.attributeInput(key), value, cut) : [{ b: settings('none') }]),
  ];
}

/** Describes an action. `cut` shortens a text. */
export function actionText(action: Action, words: Vocabulary, cut = excerpt): Part[] {
  return compose(list('ruleActions')[action.do] ?? action.do, { value: actionValue(action, words, cut) });
}

const duration = (ms: number): Part[] => [{ b: spanWords(ms) }];

/** Describes a rule in one sentence. */
export function ruleSentence(rule: Rule, words: Vocabulary): Part[] {
  const conditions = conditionsText(rule, words);
  const actions = rule.actions.map((a) =>
    rule.on === 'visit'
      ? compose(t('showText', { value: '{value}' }), { value: actionValue(a, words, excerpt) })
      : actionText(a, words),
  );
  const [always, sometimes] = rule.after_ms
    ? (['ruleLater', 'ruleLaterIf'] as const)
    : (['ruleAtOnce', 'ruleAtOnceIf'] as const);
  return compose(t(conditions.length > 0 ? sometimes : always), {
    event: [list('ruleEvents')[rule.on] ?? rule.on],
    time: duration(rule.after_ms ?? 0),
    conditions,
    actions: actions.length > 0 ? joined(words.and, actions) : [MISSING],
  });
}

/** Describes a policy in one sentence. */
export function policySentence(policy: Policy, words: Vocabulary): Part[] {
  const conditions = conditionsText(policy, words);
  const targets = TARGETS.flatMap((target) =>
    policy[target] ? [compose(list('policyTargets')[target]!, { time: duration(policy[target]) })] : [],
  );
  return compose(t(conditions.length > 0 ? 'policyIf' : 'policyAlways'), {
    conditions,
    targets: targets.length > 0 ? joined(words.and, targets) : [MISSING],
    hours: [t(policy.calendar_hours ? 'inCalendarHours' : 'inBusinessHours')],
  });
}

export const plainText = (parts: readonly Part[]): string =>
  parts.map((p) => (typeof p === 'string' ? p : p.b)).join('');
