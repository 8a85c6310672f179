import { type ReactNode, useId, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { numberText } from '../format/typedNumber';
import { parseSpan } from '../settings/model/span';
import { NumberInput } from '../ui/NumberInput';
import { useAgentMenu } from '../settings/useShownAgents';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { type Fault, MAX } from './rule';
import type { Input, Option } from './vocabulary';

/** The attributes that tie a control to the text of its fault. */
export interface Invalid {
  'aria-invalid'?: true;
  'aria-describedby'?: string;
}

/** Shows a control with the fault of a field, or of the entry with this index in it. */
export function WithFault({
  faults,
  field,
  index,
  children,
}: {
  faults: readonly Fault[];
  field: string;
  index?: number;
  children: (invalid: Invalid) => ReactNode;
}) {
  const id = useId();
  const fault = faults.find((f) => f.field === field && f.index === index);
  return (
    <>
      {children(fault ? { 'aria-invalid': true, 'aria-describedby': id } : {})}
      {fault && (
        <p id={id} className="fault" dir="auto">
          {fault.text}
        </p>
      )}
    </>
  );
}

/** One part of the form, with the words that lead to it on the left. */
export function Clause({
  title,
  means,
  readOnly,
  children,
}: {
  title: string;
  means?: string;
  readOnly: boolean;
  children: ReactNode;
}) {
  return (
    <section>
      <h2>
        {title}
        {means && <span>{means}</span>}
      </h2>
      <fieldset className="rule-clause" aria-label={title} disabled={readOnly}>
        {children}
      </fieldset>
    </section>
  );
}

interface ControlProps extends Invalid {
  label: string;
  value: string;
  set: (value: string) => void;
}

/** Selects one of the options. A value that is not among them, or hidden, is kept until another one is chosen. */
export function Select({
  label,
  value,
  set,
  options,
  ...invalid
}: ControlProps & { options: readonly Option[] | ReadonlyMap<string, Option> }) {
  // There may be hundreds of options, and each key that is typed in the form renders this control.
  const elements = useMemo(() => {
    const shown = [...options.values()].filter((o) => !o.hidden || o.id === value);
    if (!shown.some((o) => o.id === value))
      shown.unshift({ id: value, name: value || t(shown.length > 0 ? 'chooseValue' : 'noValues') });
    return (
      <>
        {shown.map((o) => (
          <option key={o.id} value={o.id} dir="auto">
            {o.name}
          </option>
        ))}
      </>
    );
  }, [options, value]);
  return (
    <select {...invalid} className="in" aria-label={label} value={value} onChange={(e) => set(e.target.value)}>
      {elements}
    </select>
  );
}

/** Selects an agent or one of some other options. In a large centre, agents are searched. */
export function AgentSelect({
  options,
  among,
  set,
  ...props
}: ControlProps & { options: readonly Option[]; among?: Input['agents'] }) {
  const { listed, change, sheet } = useAgentMenu(props.value, set, among);
  return (
    <>
      <Select {...props} set={change} options={listed(options)} />
      {sheet}
    </>
  );
}

/** The value of a condition or an action. */
export function ValueInput({ input, ...props }: Omit<ControlProps, 'label'> & { input: Input }) {
  const id = useId();
  if (input.agents)
    return (
      <AgentSelect {...props} among={input.agents} label={t('ruleValue')} options={[...input.options!.values()]} />
    );
  if (input.options) return <Select {...props} label={t('ruleValue')} options={input.options} />;
  const { value, set, ...invalid } = props;
  const field = { ...invalid, className: 'in rule-value', 'aria-label': t('ruleValue'), dir: 'auto', value };
  if (input.type === 'number') return <NumberInput {...field} change={set} />;
  return (
    <>
      <input
        {...field}
        type={input.type ?? 'text'}
        autoComplete="off"
        list={input.suggestions && id}
        onChange={(e) => set(e.target.value)}
      />
      {input.suggestions && (
        <datalist id={id}>
          {input.suggestions.map((o) => (
            <option key={o.id} value={o.id} label={o.name} />
          ))}
        </datalist>
      )}
    </>
  );
}

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

function durationText(ms: number): string {
  const [unit, size] = UNITS.find(([, one]) => ms % one === 0) ?? ['s', 1_000];
  return `${numberText(ms / size)} ${unit}`;
}

/** A duration such as `2 h`; a number alone is minutes. It is undefined if empty, and NaN if it cannot be read. */
export function DurationField({
  label,
  none,
  value,
  set,
  ...invalid
}: Invalid & { label: string; none: string; value: number | undefined; set: (ms: number | undefined) => void }) {
  const [text, setText] = useState(value ? durationText(value) : '');
  const type = (typed: string) => {
    setText(typed);
    set(typed.trim() === '' ? undefined : (parseSpan(typed, 'min') ?? NaN));
  };
  return (
    <label className="rule-duration">
      <span>{label}</span>
      <input
        {...invalid}
        className="in"
        dir="auto"
        autoComplete="off"
        placeholder={none}
        value={text}
        onChange={(e) => type(e.target.value)}
        onBlur={() => value && setText(durationText(value))}
      />
    </label>
  );
}

/** The conditions or actions of a field, each on a line that can be removed, and a button that adds one. */
export function Rows<T>({
  field,
  value,
  set,
  faults,
  fresh,
  add,
  remove,
  children,
}: {
  field: 'all' | 'any' | 'actions';
  value: readonly T[];
  set: (value: T[]) => void;
  faults: readonly Fault[];
  fresh: T;
  add: string;
  remove: string;
  children: (one: T, put: (one: T) => void, invalid: Invalid) => ReactNode;
}) {
  const list = useRef<HTMLUListElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const append = () => {
    flushSync(() => set([...value, fresh]));
    list.current!.lastElementChild!.querySelector('select')!.focus();
  };
  const drop = (index: number) => {
    flushSync(() => set(value.toSpliced(index, 1)));
    button.current!.focus();
  };
  return (
    <>
      {value.length > 0 && (
        <ul ref={list}>
          {value.map((one, index) => (
            <li key={index}>
              <WithFault faults={faults} field={field} index={index}>
                {(invalid) => (
                  <div className="rule-row">
                    <div>{children(one, (next) => set(value.with(index, next)), invalid)}</div>
                    <button type="button" className="ib" aria-label={remove} title={remove} onClick={() => drop(index)}>
                      <Icon name="x" />
                    </button>
                  </div>
                )}
              </WithFault>
            </li>
          ))}
        </ul>
      )}
      <WithFault faults={faults} field={field}>
        {(invalid) => (
          <button
            {...invalid}
            ref={button}
            type="button"
            className="btn sm"
            disabled={value.length >= MAX[field]}
            onClick={append}
          >
            <Icon name="plus" className="sm" />
            {add}
          </button>
        )}
      </WithFault>
    </>
  );
}
