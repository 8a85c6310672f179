import { t as settings } from '../settings/locales';
import { spanWords } from '../settings/model/span';
import { type Key, list, t } from './locales';
import type { Action, Condition } from './rule';
import { actionText, conditionText, plainText } from './sentence';
import type { Vocabulary } from './vocabulary';

const FIELDS: Record<string, Key> = {
  name: 'name',
  on: 'ruleWhen',
  after_ms: 'ruleDelay',
  all: 'ifAll',
  any: 'ifAny',
  actions: 'ruleThen',
  author: 'messageAuthor',
  order: 'entryOrder',
  off: 'entryOff',
  calendar_hours: 'countCalendarHours',
};

/** Returns the name of a field of a rule or a policy, as its editor has it. */
export function ruleFieldName(field: string): string {
  return FIELDS[field] ? t(FIELDS[field]) : (list('policyTargetNames')[field] ?? field);
}

/** Formats a value of such a field for the audit log, where texts are not shortened. */
export function ruleValueText(field: string, value: unknown, words: Vocabulary): string {
  if (field === 'off' || field === 'calendar_hours') return settings(value ? 'yes' : 'no');
  if (value === undefined) return settings('none');
  if (field === 'on') return list('ruleEvents')[value as string] ?? String(value);
  if (field === 'author') return words.fieldInput('agent').options!.get(value as string)?.name ?? String(value);
  if (field.endsWith('_ms')) return spanWords(value as number);
  if (field === 'actions') return (value as Action[]).map((a) => plainText(actionText(a, words, whole))).join('; ');
  if (field !== 'all' && field !== 'any') return String(value);
  return (value as Condition[]).map((c) => plainText(conditionText(c, words, whole))).join('; ');
}

const whole = (text: string) => text;
