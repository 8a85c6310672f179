import { type InputHTMLAttributes, useEffect, useId, useRef, useState } from 'react';
import { losesDigits } from '../../kit/number';
import { numberText, typedNumber } from '../format/typedNumber';

interface Props extends Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange'> {
  /** The number with a decimal point, or empty. */
  value: string;
  /** A text that is refused is passed on with REFUSED at its end, so that no program can read it as a number. */
  change: (value: string) => void;
  whole?: boolean;
  /** Says at once what is wrong, and not only after the field was left or its form was submitted. */
  eager?: boolean;
}

const REFUSED = '?';

function textOf(value: string): string {
  const isNumber = value.trim() !== '' && Number.isFinite(Number(value)) && !losesDigits(value);
  return isNumber ? numberText(Number(value)) : value;
}

/**
 * A field for a number. Browsers drop or reinterpret the commas and points of `type="number"` without telling the
 * page. After the field was left, it shows the number as it was read.
 */
export function NumberInput({ value, change, whole = false, eager = false, ...input }: Props) {
  const id = useId();
  const box = useRef<HTMLInputElement>(null);
  const [checked, setChecked] = useState(true);
  // The typed text stays until the value is changed elsewhere. `value` is the one to which the text has led.
  const [typed, setTyped] = useState<{ text: string; value?: string }>();
  if (typed && typed.value !== value) setTyped(typed.value === undefined ? { ...typed, value } : undefined);
  const text = typed?.text ?? textOf(value);
  const { problem } = typedNumber(text, whole);
  useEffect(() => box.current?.setCustomValidity(problem), [problem]);
  const shown = problem !== '' && (checked || eager);
  const type = (next: string) => {
    const read = typedNumber(next, whole);
    setTyped({ text: next });
    setChecked(false);
    change(read.problem ? next + REFUSED : read.digits);
  };
  return (
    <>
      <input
        autoComplete="off"
        inputMode={whole ? 'numeric' : undefined}
        {...input}
        {...(shown && { 'aria-invalid': true, 'aria-describedby': id })}
        ref={box}
        type="text"
        value={text}
        onChange={(e) => type(e.target.value)}
        onBlur={() => (problem ? setChecked(true) : setTyped(undefined))}
        onInvalid={(e) => (e.preventDefault(), setChecked(true), e.currentTarget.focus())}
      />
      {shown && (
        <p id={id} className="fault t-bad" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
