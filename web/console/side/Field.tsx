import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useId, useReducer } from 'react';
import { Icon } from '../ui/Icon';

interface Props {
  name: 'to' | 'cc' | 'bcc' | 'subject' | 'text';
  label: string;
  value: string;
  set: (value: string) => void;
  error: string | undefined;
  hint?: string;
  /** The field gets the focus when it appears. */
  first?: boolean;
  /** A button beside the field. */
  children?: ReactNode;
}

const FOR_ADDRESSES = { inputMode: 'email', autoCapitalize: 'none', autoCorrect: 'off', spellCheck: false } as const;

/** A field of an e-mail. Each is a text area, so that a long list of recipients stays in sight. */
export function Field({ name, label, value, set, error, hint, first, children }: Props) {
  const id = useId();
  const addresses = name !== 'subject' && name !== 'text';
  const onKeyDown = (e: KeyboardEvent) => {
    if (e.key === 'Enter' && name === 'subject') e.preventDefault();
  };
  return (
    <div className={`side-field is-${name}`}>
      <label htmlFor={id}>{label}</label>
      <textarea
        id={id}
        name={name}
        className="in"
        dir={addresses ? 'ltr' : 'auto'}
        rows={name === 'text' ? 5 : 1}
        {...(addresses && FOR_ADDRESSES)}
        value={value}
        autoFocus={first}
        data-first={first || undefined}
        aria-invalid={Boolean(error)}
        aria-describedby={`${id}-more`}
        onChange={(e) => set(e.target.value)}
        onKeyDown={onKeyDown}
      />
      {children}
      <div id={`${id}-more`} className="meta">
        {error ? <Problem text={error} /> : hint}
      </div>
    </div>
  );
}

export function Problem({ text }: { text: string | undefined }) {
  if (!text) return null;
  return (
    <div className="side-problem t-bad" role="alert" tabIndex={-1}>
      <Icon name="oct" className="sm" />
      <span>{text}</span>
    </div>
  );
}

/** Returns a function that moves the focus to the first error inside an element, once the errors are drawn. */
export function useFocusProblem(within: RefObject<HTMLElement | null>): () => void {
  const [requests, request] = useReducer((n: number) => n + 1, 0);
  useEffect(() => {
    if (requests > 0) within.current?.querySelector<HTMLElement>('[aria-invalid=true], .side-problem')?.focus();
  }, [requests, within]);
  return request;
}
