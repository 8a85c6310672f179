import { useId } from 'react';
import type { Attribute } from '../settings/model/config';
import { NumberInput } from '../ui/NumberInput';
import { t } from './locales';

/** The name of the value of a checkbox. */
export const checkedText = (value: string): string => t(value === 'true' ? 'valueChecked' : 'valueUnchecked');

interface Props {
  of: Attribute;
  /** Empty if the response does not set the attribute. */
  value: string;
  set: (value: string) => void;
}

/** The field for the value that a response gives to an attribute. */
export function AttributeValue({ of: { name, type, choices = [] }, value, set }: Props) {
  const id = useId();
  const field = { id, className: 'in', value, onChange: (e: { target: { value: string } }) => set(e.target.value) };
  return (
    <>
      <label htmlFor={id}>{t('attributeValue', { name })}</label>
      {type === 'choice' || type === 'checkbox' ? (
        <select {...field}>
          <option value="">{t('valueUnchanged')}</option>
          {(type === 'choice' ? choices : ['true', 'false']).map((choice) => (
            <option key={choice} value={choice} dir="auto">
              {type === 'choice' ? choice : checkedText(choice)}
            </option>
          ))}
        </select>
      ) : type === 'number' ? (
        <NumberInput id={id} className="in" dir="auto" value={value} change={set} />
      ) : (
        <input {...field} type={type === 'link' ? 'url' : type} dir="auto" maxLength={1_000} />
      )}
    </>
  );
}
