import {
  createContext,
  type InputHTMLAttributes,
  type KeyboardEvent,
  type ReactNode,
  useContext,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { Refusal } from '@parley/client';
import { moment } from '../format/clock';
import { HistoryButton } from '../history/HistoryButton';
import type { Version } from '../history/versions';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Unsaved } from '../settings/ConfirmLeave';
import { FormBar } from '../settings/FormBar';
import { t as settingsText } from '../settings/locales';
import { useHold } from '../shell/Upgrade';
import { Confirm } from '../ui/Confirm';
import { NumberInput } from '../ui/NumberInput';
import { t } from './locales';
import type { Draft, Put } from './useDraft';
import './integrations.css';

/** A refusal. `fields` are the names of the inputs that it is about, as far as the form has them. */
type Fault = { text: string; fields: readonly string[] };

const FaultContext = createContext<{ fault: Fault | null; clear: () => void }>({ fault: null, clear: () => {} });

/**
 * Returns the refusal of the command's field `name`, or ''. `clear` ends any refusal; a list calls it when it removes
 * an entry, because that gives the later ones other names.
 */
export function useFault(name: string | undefined) {
  const { fault, clear } = useContext(FaultContext);
  return { error: name && fault?.fields.includes(name) ? fault.text : '', clear };
}

interface Props<F> {
  isNew: boolean;
  draft: Draft<F>;
  put: Put<F>;
  /** What has to be confirmed before the draft is saved. */
  question?: { title: string; text: string } | undefined;
  children: ReactNode;
}

/** The fields of an integration with the button that saves them. It asks before unsaved changes are lost. */
export function IntegrationForm<F>({ isNew, draft, put, question, children }: Props<F>) {
  const live = useLive();
  const box = useRef<HTMLDivElement>(null);
  const [fault, setFault] = useState<Fault | null>(null);
  const [busy, setBusy] = useState(false);
  const [asking, setAsking] = useState(false);
  useHold(draft.changes > 0 ? settingsText('whenSavedOrDiscarded') : '');
  const report = (text: string, about: readonly unknown[]) => {
    const all = box.current?.querySelectorAll<HTMLElement & { name: string }>('input, textarea, fieldset');
    const inputs = [...(all ?? [])].filter(({ name }) => about.includes(name));
    setFault({ text, fields: inputs.map(({ name }) => name) });
    inputs[0]?.closest('details')?.setAttribute('open', '');
    inputs[0]?.focus();
  };
  const faults = useMemo(() => ({ fault, clear: () => setFault(null) }), [fault]);
  const refused = (refusal: unknown) => {
    report(refusalText(refusal), refusal instanceof Refusal ? [refusal.details?.['field']] : []);
    return false;
  };
  const restore = ({ at, value, secrets }: Version) => {
    draft.restore(value);
    live.toast(settingsText('versionRestored', { time: moment(at) }));
    if (secrets.length > 0) report(settingsText('secretNotRestored'), secrets);
  };
  const save = () => {
    setBusy(true);
    setFault(null);
    return draft
      .save(put)
      .then(() => (live.toast(t('integrationSaved')), true), refused)
      .finally(() => setBusy(false));
  };
  /** Returns whether the draft is saved. */
  const submit = async () => {
    if (busy) return false;
    const unread = [...box.current!.querySelectorAll('input')].find((input) => input.validity.customError);
    if (unread) {
      unread.closest('details')?.setAttribute('open', '');
      return unread.reportValidity();
    }
    if (question) setAsking(true);
    return !question && save();
  };
  const onKeyDown = (e: KeyboardEvent) => {
    if (e.key === 'Enter' && e.target instanceof HTMLInputElement) void submit();
  };
  return (
    <div
      ref={box}
      role="presentation"
      className="integration-form form-rows"
      onChange={() => setFault(null)}
      onKeyDown={onKeyDown}
    >
      <FaultContext value={faults}>{children}</FaultContext>
      <FormBar>
        {fault?.fields.length === 0 && (
          <p className="fault grow" role="alert">
            {fault.text}
          </p>
        )}
        {draft.history && <HistoryButton of={draft.history} restore={restore} />}
        <button type="button" className="btn pri" aria-disabled={busy} onClick={() => void submit()}>
          {t(isNew ? 'createIntegration' : 'saveIntegration')}
        </button>
      </FormBar>
      {asking && question && (
        <Confirm
          title={question.title}
          action={t('saveIntegration')}
          run={() => void save()}
          close={() => setAsking(false)}
        >
          <p>{question.text}</p>
        </Confirm>
      )}
      {/* Creating goes on to the page of the new integration and stays there, because its token is shown only once. */}
      <Unsaved changes={draft.changes} save={async () => (await submit()) && !isNew} stops={() => !(isNew && busy)} />
    </div>
  );
}

/** The server's sentence names what is wrong with a field, such as the setting that an address needs. */
export const refusalText = (refusal: unknown): string =>
  refusal instanceof Refusal && refusal.code === 'invalid' ? refusal.message : errorText(refusal);

type TextProps = { label: string; hint?: string; value: string; change: (value: string) => void };

/**
 * One line of text with its label. It shows a refusal of the command's field `name`. A number is whole, unless `step`
 * is "any".
 */
export function TextField({ label, hint, change, ...input }: TextProps & InputHTMLAttributes<HTMLInputElement>) {
  const id = useId();
  const { error } = useFault(input.name);
  const field = {
    id,
    className: 'in',
    dir: input.type === 'url' ? 'ltr' : 'auto',
    autoComplete: 'off',
    'aria-invalid': error ? true : undefined,
    'aria-describedby': error ? `${id}-fault` : hint && `${id}-hint`,
    ...input,
  };
  return (
    <div className="frow">
      <div className="about">
        <label className="lbl" htmlFor={id}>
          {label}
        </label>
        {hint && (
          <p id={`${id}-hint`} className="hint">
            {hint}
          </p>
        )}
      </div>
      <div className="control">
        {input.type === 'number' ? (
          <NumberInput {...field} whole={input.step !== 'any'} change={change} />
        ) : (
          <input onChange={(e) => change(e.target.value)} {...field} />
        )}
        {error && (
          <p id={`${id}-fault`} className="fault" role="alert">
            {error}
          </p>
        )}
      </div>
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
