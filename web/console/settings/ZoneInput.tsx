import { type InputHTMLAttributes, useId } from 'react';
import { t } from './locales';
import { suggestZone, zones } from './model/hours';

interface Props extends InputHTMLAttributes<HTMLInputElement> {
  value: string;
  set: (zone: string) => void;
  /** The zone that is offered while the field is empty. */
  proposal?: string;
}

/** A time zone, chosen from a list that typing narrows. For the name of a city it offers the zone. */
export function ZoneInput({ value, set, proposal, ...input }: Props) {
  const list = useId();
  const suggestion = value === '' ? proposal : suggestZone(value);
  return (
    <>
      <input
        {...input}
        className={`in ${input['aria-invalid'] ? 'bad' : ''}`}
        type="text"
        dir="ltr"
        spellCheck={false}
        autoComplete="off"
        list={list}
        value={value}
        onChange={(e) => set(e.target.value.trimStart().replaceAll(' ', '_'))}
      />
      <datalist id={list}>
        {zones().map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
      {suggestion && (
        <button type="button" className="btn sm suggestion" onClick={() => set(suggestion)}>
          {t('useZone', { zone: suggestion })}
        </button>
      )}
    </>
  );
}
