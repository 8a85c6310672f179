import { type AriaAttributes, useRef } from 'react';
import { flushSync } from 'react-dom';
import { languageName } from '../offers/Offers';
import { Icon } from '../ui/Icon';
import { LanguageInput } from './LanguageInput';
import { t } from './locales';
import { joinVersions, splitVersions, VARIABLES, type Version } from './model/versions';

/** Edits an automatic text, with one field for each of its languages. */
export function TextVersions({
  value,
  set,
  invalid,
  id,
  placeholder,
  variables = VARIABLES,
}: {
  value: string;
  set: (value: string) => void;
  invalid: AriaAttributes;
  /** The id of the first field, if it has a label. */
  id?: string;
  placeholder?: string;
  variables?: readonly string[];
}) {
  const box = useRef<HTMLDivElement>(null);
  const versions = splitVersions(value);
  const fields = () => [...box.current!.querySelectorAll('textarea')];
  const change = (next: Version[]) => {
    flushSync(() => set(joinVersions(next)));
    fields().at(-1)!.focus();
  };
  /** The index of the field that had the focus last, into which variables are inserted. */
  const current = useRef(0);
  const insert = (variable: string) => {
    const index = Math.min(current.current, versions.length - 1);
    const field = fields()[index]!;
    field.setRangeText(variable, field.selectionStart, field.selectionEnd, 'end');
    set(joinVersions(versions.with(index, { ...versions[index]!, text: field.value })));
    field.focus();
  };
  return (
    <div className="text-versions" ref={box}>
      {versions.map(({ language, text }, i) => {
        const name = language ? languageName(language) : t(versions.length > 1 ? 'otherLanguages' : 'automaticText');
        return (
          <div key={i}>
            {versions.length > 1 && (
              <div className="row">
                <b className="meta">{name}</b>
                {language && (
                  <button
                    type="button"
                    className="ib sm"
                    aria-label={t('removeVersion', { name })}
                    title={t('removeVersion', { name })}
                    onClick={() => change(versions.toSpliced(i, 1))}
                  >
                    <Icon name="x" className="sm" />
                  </button>
                )}
              </div>
            )}
            <textarea
              {...invalid}
              {...(i === 0 && { id, placeholder })}
              className={`in area ${invalid['aria-invalid'] ? 'bad' : ''}`}
              aria-label={id && versions.length === 1 ? undefined : name}
              dir="auto"
              rows={3}
              value={text}
              onFocus={() => (current.current = i)}
              onChange={(e) => set(joinVersions(versions.with(i, { language, text: e.target.value })))}
            />
          </div>
        );
      })}
      <div className="row">
        <select className="in" aria-label={t('insertVariable')} value="" onChange={(e) => insert(e.target.value)}>
          <option value="">{t('insertVariable')}</option>
          {variables.map((name) => (
            <option key={name}>{`{{${name}}}`}</option>
          ))}
        </select>
        <LanguageInput
          aria-label={t('addVersion')}
          placeholder={t('addVersion')}
          value=""
          without={versions.map((v) => v.language)}
          set={(language) => change([...versions, { language, text: '' }])}
        />
      </div>
      {value.includes('{{customer.') && <p className="hint">{t('fallbackMeans')}</p>}
    </div>
  );
}
