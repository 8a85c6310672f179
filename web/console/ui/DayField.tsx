import { type ComponentProps, useState } from 'react';
import { isDay } from '../format/day';

/**
 * A date field whose value acts at once, as in a filter. It keeps what is being typed: a browser reports each key as a
 * date, from the year 0002 on, and starts over when the value is set meanwhile.
 */
export function DayField({
  value,
  onDay,
  ...rest
}: { value: string; onDay: (day: string) => void } & Omit<ComponentProps<'input'>, 'value' | 'onChange'>) {
  const [typed, setTyped] = useState<string | null>(null);
  const change = (day: string) => {
    setTyped(day);
    if (isDay(day) || (day === '' && !rest.required)) onDay(day);
  };
  return (
    <input
      type="date"
      className="in"
      {...rest}
      value={typed ?? value}
      onChange={(e) => change(e.target.value)}
      onBlur={() => setTyped(null)}
    />
  );
}
