import { type ReactNode, useContext, useState } from 'react';
import { useLocation } from 'react-router';
import { t } from './locales';
import { FoldTitle } from './Section';
import { type Bound, FaultLine } from './useField';

/**
 * One setting: its label and one sentence on the left, and its control on the right. The definition is behind "Learn
 * more". A setting without effect is left out, unless it is changed or the address names it.
 */
export function Row({
  b,
  hint = b.f.hint,
  group = false,
  below = false,
  titled = false,
  children,
}: {
  b: Bound;
  hint?: ReactNode;
  /** The setting has several controls, which the label names together. */
  group?: boolean;
  /** The control needs the whole width, below the label. */
  below?: boolean;
  /** The title of the section says the same as the label, which only screen readers get. */
  titled?: boolean;
  children: ReactNode;
}) {
  const [explained, setExplained] = useState(false);
  const repeats = useContext(FoldTitle) === b.f.label;
  const named = useLocation().hash === `#${b.f.name}`;
  if (b.inert && !b.changed && !b.fault && !named) return null;
  const [Box, Label] = group ? (['fieldset', 'span'] as const) : (['div', 'label'] as const);
  const label = `${b.id}-label`;
  return (
    <Box
      className={`frow ${below ? 'below' : ''}`}
      {...(group && { id: b.id, tabIndex: -1, 'aria-labelledby': label })}
    >
      <div className="about">
        <Label className={titled || repeats ? 'vh' : 'lbl'} id={label} {...(!group && { htmlFor: b.id })}>
          {b.f.label}
          {b.changed && <span className="was"> {t('notSaved')}</span>}
        </Label>
        <p className="hint">
          {hint}{' '}
          {b.f.doc !== hint && (
            <button
              type="button"
              className="learn"
              aria-expanded={explained}
              aria-describedby={label}
              onClick={() => setExplained(!explained)}
            >
              {t('learnMore')}
            </button>
          )}
        </p>
      </div>
      <div className="control">
        {children}
        <FaultLine b={b} />
        {b.source && <p className="hint">{b.source}</p>}
        {b.overruled && <p className="hint t-warn">{b.overruled}</p>}
      </div>
      {explained && <p className="definition">{b.f.doc}</p>}
    </Box>
  );
}
