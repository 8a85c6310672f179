import type { Properties } from '../session/centre';
import { useLiveState } from '../session/context';
import type { Attribute } from '../settings/model/config';
import { t } from './locales';

/** Returns the attributes by which reports can be grouped and filtered, with the archived ones last. */
export const reportable = (attributes: readonly Attribute[]): Attribute[] =>
  attributes
    .filter(({ subject, type }) => subject === 'conversation' && (type === 'choice' || type === 'checkbox'))
    .toSorted((a, b) => Number(a.archived ?? false) - Number(b.archived ?? false));

/** Returns the attribute of conversations with a key, of any type. */
export const useAttribute = (key: string): Attribute | undefined =>
  useLiveState((s) => s.properties?.attributes.find((a) => a.subject === 'conversation' && a.key === key));

/**
 * Returns the attributes that may say why customers write, the most likely first: one that is called a reason, and
 * then those that most queues require.
 */
export function reasonsOf({ attributes, required }: Pick<Properties, 'attributes' | 'required'>): Attribute[] {
  const called = ({ key, name }: Attribute) => Number(/reason/i.test(`${key} ${name}`));
  const queues = ({ key }: Attribute) => Object.values(required).filter((keys) => keys.includes(key)).length;
  return reportable(attributes)
    .filter(({ type, archived }) => type === 'choice' && !archived)
    .toSorted((a, b) => called(b) - called(a) || queues(b) - queues(a));
}

export const attributeName = ({ name, archived }: Attribute): string =>
  archived ? t('archivedAttribute', { name }) : name;

/** Returns the values that an attribute can be given now. */
export const valuesOf = (attribute: Attribute | undefined): readonly string[] =>
  attribute?.type === 'checkbox' ? ['true', 'false'] : (attribute?.choices ?? []);

/** Names a value of an attribute. The empty one is that of conversations without a value. */
export function valueName(attribute: Attribute | undefined, value: string): string {
  if (value === '') return t('groupNotSet');
  return attribute?.type === 'checkbox' ? t(value === 'true' ? 'valueYes' : 'valueNo') : value;
}
