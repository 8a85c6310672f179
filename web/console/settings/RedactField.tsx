import { t } from './locales';
import type { Key } from './model/config';
import { REDACT_KINDS } from './model/fields';
import { Row } from './Row';
import { useField } from './useField';

/** The kinds of numbers that an inbox masks, as check boxes. */
export function RedactField({ of: key }: { of: Key }) {
  const b = useField(key, 'redact');
  const chosen = (b.value as string[] | undefined) ?? [];
  return (
    <Row b={b} group hint={t('redactHint')}>
      {Object.entries(REDACT_KINDS).map(([kind, label]) => (
        <label key={kind} className="tick">
          <input
            type="checkbox"
            checked={chosen.includes(kind)}
            onChange={(e) => b.set(e.target.checked ? [...chosen, kind].sort() : chosen.filter((k) => k !== kind))}
          />{' '}
          {t(label)}
        </label>
      ))}
    </Row>
  );
}
