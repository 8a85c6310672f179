import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { type Key, kindOf, type Thing } from './model/config';
import { type Field, field } from './model/fields';
import { isInert, overruled } from './model/overruled';
import { fieldId } from './paths';
import { unfold } from './reveal';

export interface Bound {
  f: Field;
  id: string;
  of: Thing;
  value: unknown;
  /** The value as shown in a text field. */
  text: string;
  changed: boolean;
  /** The error, once the field was left or Save was pressed. */
  fault: string;
  /** Where the value comes from, if it is inherited. */
  source: string;
  /** No value of the setting has an effect under the other settings. */
  inert: boolean;
  /** Why the setting has no effect; '' if it has. */
  overruled: string;
  set: (value: unknown) => void;
  type: (text: string) => void;
  /** Attributes of the control. */
  aria: { id: string; 'aria-invalid': true | undefined; 'aria-describedby': string | undefined };
}

/** Returns one field of an object, with unsaved changes applied. */
export function useField(key: Key, name: string): Bound {
  const editor = useEditor();
  const { edits, config, typing, submitted } = useEditorState();
  const f = field(kindOf(key), name);
  const of = (config && edits.of(config, key)) ?? {};
  const edit = edits.edit(key, name);
  const id = fieldId(key, name);
  const missing = submitted && !edit && edits.fresh.has(key) && config;
  const found = missing ? edits.faults(config).find((one) => one.key === key && one.name === name) : edit;
  const fault = typing === id ? '' : (found?.fault ?? '');
  const source = of[name] ? undefined : f.source?.(of);
  // An error that is shown stays until it is corrected.
  const begin = () => !fault && document.getElementById(id)?.contains(document.activeElement) && editor.setTyping(id);
  return {
    f,
    id,
    of,
    value: of[name],
    text: edit?.raw ?? f.write(of[name]),
    changed: edit !== undefined && !edits.fresh.has(key),
    fault,
    source: source ? t('inheritedFrom', { label: source }) : '',
    inert: config !== null && isInert(config, edits, key, name),
    overruled: config ? overruled(config, edits, key, name) : '',
    set: (value) => (begin(), editor.set(key, name, value)),
    type: (text) => (begin(), editor.type(key, name, text)),
    aria: ariaOf(id, fault),
  };
}

/** Returns a field whose control also edits other settings, with their errors and their unsaved changes. */
export function withParts(b: Bound, ...parts: Bound[]): Bound {
  const all = [b, ...parts];
  const fault = all.find((one) => one.fault)?.fault ?? '';
  return { ...b, fault, changed: all.some((one) => one.changed), aria: ariaOf(b.id, fault) };
}

const ariaOf = (id: string, fault: string): Bound['aria'] => ({
  id,
  'aria-invalid': fault ? true : undefined,
  'aria-describedby': fault ? `${id}-fault` : undefined,
});

/** The error of a field. It opens the folded group in which it appears. */
export function FaultLine({ b }: { b: Bound }) {
  return b.fault ? (
    <p className="fault" id={`${b.id}-fault`} ref={unfold}>
      {b.fault}
    </p>
  ) : null;
}
