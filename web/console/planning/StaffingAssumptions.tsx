import { useId, useState } from 'react';
import { number, tag } from '../i18n';
import { useTyped } from '../ui/useTyped';
import { type Assumed, type Assumption, ASSUMPTION_NAMES, ASSUMPTIONS } from './assumptions';
import { t } from './locales';

/** Returns the sign of an assumption's unit, such as % or min. */
export const unitOf = (name: Assumption) =>
  new Intl.NumberFormat(tag(), { style: 'unit', unit: ASSUMPTIONS[name].unit })
    .formatToParts(10)
    .find((part) => part.type === 'unit')?.value ?? '';

/** The fields of the assumptions. They keep their values in the address. */
export function StaffingAssumptions({ assumed }: { assumed: Assumed }) {
  const agents = number(4 / (1 + (3 * assumed.slowdown) / 100), { maximumFractionDigits: 1 });
  const hints = {
    shrinkage: t('staffingShrinkageHint'),
    occupancy: t('staffingOccupancyHint'),
    slowdown: t('staffingSlowdownHint', { agents }),
    extra: t('staffingExtraHint'),
    ticket: t('staffingTicketWorkHint'),
  };
  return (
    <div className="staffing-fields">
      {ASSUMPTION_NAMES.map((name) => (
        <Field key={name} name={name} hint={hints[name]} invalid={Number.isNaN(assumed[name])} />
      ))}
    </div>
  );
}

function Field({ name, hint, invalid }: { name: Assumption; hint: string; invalid: boolean }) {
  const { label, min, max, suggested } = ASSUMPTIONS[name];
  const [text, setText] = useTyped(name);
  const [editing, setEditing] = useState(false);
  const hintId = useId();
  return (
    <div>
      <label>
        <span>{t(label)}</span>
        <div className="in">
          <input
            // A field of the type number drops a decimal comma, so that 2,5 becomes 25. The decimal keypad has no minus.
            inputMode={min < 0 ? 'text' : 'decimal'}
            autoComplete="off"
            placeholder={String(suggested)}
            value={text || (editing ? '' : suggested)}
            aria-invalid={invalid || undefined}
            aria-describedby={hintId}
            onChange={(e) => (setEditing(true), setText(e.target.value))}
            onBlur={() => setEditing(false)}
          />
          <span className="u">{unitOf(name)}</span>
        </div>
      </label>
      <p id={hintId} className={invalid ? 'hint t-bad' : 'hint'} role={invalid ? 'alert' : undefined}>
        {invalid ? t('staffingBounds', { min: number(min), max: number(max) }) : hint}
      </p>
    </div>
  );
}
