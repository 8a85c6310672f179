import { keyAndValue } from '../canned/actions';
import { idsIn, unusable } from '../history/versions';
import type { Config } from '../settings/model/config';
import { type Action, type Condition, type Entry, type Fault } from './rule';

/** Returns the change that turns the draft into a version. It keeps the draft's id and its place in the list. */
export function changeTo<T extends Entry>(draft: T, version: T): Partial<T> {
  const cleared = Object.fromEntries(Object.keys(draft).map((field) => [field, undefined]));
  return { ...cleared, ...version, id: draft.id, order: draft.order };
}

/** Returns a fault for each condition and action that names something archived, deactivated or deleted. */
export function referenceFaults(config: Config, entry: Entry & { actions?: Action[]; author?: string }): Fault[] {
  const ofCondition = ({ field, value }: Condition) =>
    unusable(config, idsIn(value), field.startsWith('attribute.') ? [field.slice('attribute.'.length)] : []);
  const ofAction = (action: Action) =>
    action.do === 'set_attribute'
      ? unusable(config, [], [keyAndValue(action.value)[0]])
      : unusable(config, idsIn([action.value, entry.author]));
  return [
    ...(['all', 'any'] as const).flatMap((field) =>
      (entry[field] ?? []).map((condition, index) => ({ field, index, text: ofCondition(condition) })),
    ),
    ...(entry.actions ?? []).map((action, index) => ({ field: 'actions', index, text: ofAction(action) })),
  ].filter(({ text }) => text !== '');
}
