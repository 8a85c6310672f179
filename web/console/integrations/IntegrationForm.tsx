import { type InputHTMLAttributes, type KeyboardEvent, type ReactNode, useId, useState } from 'react';
import { Refusal } from '@parley/client';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { t } from './locales';
import './integrations.css';

/** The fields of an integration with the button that saves them. A refusal of `save` is shown above it. */
export function IntegrationForm({
  isNew,
  save,
  children,
}: {
  isNew: boolean;
  save: () => Promise<unknown>;
  children: ReactNode;
}) {
  const live = useLive();
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const submit = () => {
    if (busy) return;
    setBusy(true);
    void save()
      .then(
        () => live.toast(t('integrationSaved')),
        (refusal: unknown) => setError(refusalText(refusal)),
      )
      .finally(() => setBusy(false));
  };
  const onKeyDown = (e: KeyboardEvent) => {
    if (e.key === 'Enter' && !e.nativeEvent.isComposing && e.target instanceof HTMLInputElement) submit();
  };
  return (
    <div role="presentation" className="integration-form" onChange={() => setError('')} onKeyDown={onKeyDown}>
      {children}
      {error && (
        <p className="fault" role="alert">
          {error}
        </p>
      )}
      <div className="row">
        <button type="button" className="btn pri" aria-disabled={busy} onClick={submit}>
          {t(isNew ? 'createIntegration' : 'saveIntegration')}
        </button>
      </div>
    </div>
  );
}

/** The server's sentence names what is wrong with a field, such as the setting that an address needs. */
const refusalText = (refusal: unknown): string =>
  refusal instanceof Refusal && refusal.code === 'invalid' ? refusal.message : errorText(refusal);

type TextProps = { label: string; hint?: string; value: string; change: (value: string) => void };

/** One line of text with its label. */
export function TextField({ label, hint, change, ...input }: TextProps & InputHTMLAttributes<HTMLInputElement>) {
  const id = useId();
  return (
    <div>
      <label className="lbl" htmlFor={id}>
        {label}
      </label>
      <input
        id={id}
        className="in"
        dir={input.type === 'url' ? 'ltr' : 'auto'}
        autoComplete="off"
        aria-describedby={hint && `${id}-hint`}
        onChange={(e) => change(e.target.value)}
        {...input}
      />
      {hint && (
        <p id={`${id}-hint`} className="hint">
          {hint}
        </p>
      )}
    </div>
  );
}

export function Tick({
  checked,
  change,
  children,
}: {
  checked: boolean;
  change: (on: boolean) => void;
  children: ReactNode;
}) {
  return (
    <label className="tick">
      <input type="checkbox" checked={checked} onChange={(e) => change(e.target.checked)} />
      <span>{children}</span>
    </label>
  );
}
