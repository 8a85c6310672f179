import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { type Key, kindOf, type Thing } from './model/config';
import { type Field, field } from './model/fields';
import { overruled } from './model/overruled';
import { fieldId } from './paths';

export interface Bound {
  f: Field;
  id: string;
  of: Thing;
  value: unknown;
  /** The value as shown in a text field. */
  text: string;
  changed: boolean;
  fault: string;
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
  const { edits, config } = useEditorState();
  const f = field(kindOf(key), name);
  const of = (config && edits.of(config, key)) ?? {};
  const edit = edits.edit(key, name);
  const id = fieldId(key, name);
  const fault = edit?.fault ?? '';
  return {
    f,
    id,
    of,
    value: of[name],
    text: edit?.raw ?? f.write(of[name]),
    changed: edit !== undefined && !edits.fresh.has(key),
    fault,
    overruled: config ? overruled(config, edits, key, name) : '',
    set: (value) => editor.set(key, name, value),
    type: (text) => editor.type(key, name, text),
    aria: { id, 'aria-invalid': fault ? true : undefined, 'aria-describedby': fault ? `${id}-fault` : undefined },
  };
}

export function Label({ b }: { b: Bound }) {
  return (
    <label className="lbl" htmlFor={b.id}>
      {b.f.label}
      {b.changed && <span className="was"> {t('notSaved')}</span>}
    </label>
  );
}

export function FaultLine({ b }: { b: Bound }) {
  return b.fault ? (
    <p className="fault" id={`${b.id}-fault`}>
      {b.fault}
    </p>
  ) : null;
}
