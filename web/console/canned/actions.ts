import type { Action } from '@parley/client';
import type { Attribute } from '../settings/model/config';

export const same = (a: Action) => (b: Action) => a.do === b.do && a.value === b.value;

/** Splits the value of the action set_attribute. The attribute's value may contain `=` too. */
export function keyAndValue(pair: string): [key: string, value: string] {
  const [key = '', ...value] = pair.split('=');
  return [key, value.join('=')];
}

/** The key of the attribute that an action sets, if it sets one. */
const keyOf = (a: Action) => (a.do === 'set_attribute' ? keyAndValue(a.value)[0] : undefined);

/** Whether an action sets an archived attribute, or a choice that was renamed or removed. */
export function isOutdated(action: Action, attributes: readonly Attribute[]): boolean {
  const attribute = attributes.find((a) => a.key === keyOf(action));
  const [, value] = keyAndValue(action.value);
  if (!attribute || value === '') return false;
  return attribute.archived === true || (attribute.type === 'choice' && !attribute.choices?.includes(value));
}

/** The value that some actions give to an attribute; empty if they give it none. */
export function valueIn(list: readonly Action[], key: string): string {
  return keyAndValue(list.findLast((a) => keyOf(a) === key)?.value ?? '')[1];
}

/** Replaces the action that sets an attribute. With an empty value the list has none. */
export function withValue(list: readonly Action[], key: string, value: string): Action[] {
  const others = list.filter((a) => keyOf(a) !== key);
  return value === '' ? others : [...others, { do: 'set_attribute', value: `${key}=${value}` }];
}

/** Adds the actions that a list does not have yet. A new value of an attribute replaces the earlier one. */
export function withActions(list: readonly Action[], more: readonly Action[]): Action[] {
  const replaced = new Set(more.flatMap((a) => keyOf(a) ?? []));
  const kept = list.filter((a) => !replaced.has(keyOf(a) ?? ''));
  return [...kept, ...more.filter((a) => !kept.some(same(a)))];
}
