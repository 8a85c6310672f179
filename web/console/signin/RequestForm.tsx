import { type InputHTMLAttributes, type ReactNode, useId } from 'react';
import { t } from './locales';
import type { Request } from './useRequest';
import './signin.css';

interface Props {
  request: Request;
  send: () => Promise<unknown>;
  action: string;
  children?: ReactNode;
  /** Shown below the button. */
  footer?: ReactNode;
}

/** A form for one request. It shows the refusal, and asks for the current password if the server needs that. */
export function RequestForm({ request, send, action, children, footer }: Props) {
  return (
    <form className="signin-stack" onSubmit={(e) => (e.preventDefault(), request.run(send))}>
      {children}
      <Problem text={request.problem} />
      {request.present !== undefined && (
        <Input
          label={t('password')}
          type="password"
          autoComplete="current-password"
          value={request.present}
          change={request.setPresent}
        />
      )}
      <button className="btn pri" type="submit" aria-disabled={request.busy}>
        {action}
      </button>
      {footer}
    </form>
  );
}

export function Problem({ text }: { text: string }) {
  return (
    text !== '' && (
      <p className="t-bad signin-problem" role="alert">
        {text}
      </p>
    )
  );
}

export function Input({
  label,
  change,
  ...input
}: { label: string; change?: (value: string) => void } & InputHTMLAttributes<HTMLInputElement>) {
  const id = useId();
  return (
    <div>
      <label className="lbl" htmlFor={id}>
        {label}
      </label>
      <input
        id={id}
        className="in"
        required
        autoFocus
        autoCapitalize="none"
        spellCheck={false}
        onChange={(e) => change?.(e.target.value)}
        {...input}
      />
    </div>
  );
}
