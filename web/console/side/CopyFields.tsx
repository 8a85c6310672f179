import type { Row } from '@parley/client';
import { type Ref, useImperativeHandle, useRef, useState } from 'react';
import { readRecipients } from './addresses';
import { Field, useFocusProblem } from './Field';
import { t } from './locales';
import { useStoredForm } from './useStoredForm';
import './side.css';

export interface Copies {
  cc?: string[];
  bcc?: string[];
}

/** Returns who gets a copy, or shows an error and returns undefined. */
export type ReadCopies = () => Copies | undefined;

interface Props {
  row: Row;
  /** The people who get a copy because of Reply to all. */
  others: readonly string[] | undefined;
  /** The agent has just opened the fields. */
  focus: boolean;
  ref: Ref<ReadCopies>;
}

/** The people whom an agent adds to a reply to a ticket. */
export function CopyFields({ row, others = [], focus, ref }: Props) {
  const [form, change] = useStoredForm(row.conv, 'copies', { cc: '', bcc: '' });
  const [errors, setErrors] = useState<Partial<typeof form>>({});
  const box = useRef<HTMLDivElement>(null);
  const focusProblem = useFocusProblem(box);
  useImperativeHandle(ref, () => () => {
    const read = readRecipients({ cc: [...others, form.cc].join('\n'), bcc: form.bcc }, row, row.copies);
    const { cc, bcc } = read.recipients;
    setErrors(read.errors);
    if (read.errors.cc || read.errors.bcc) return void focusProblem();
    return { ...(cc.length > 0 && { cc }), ...(bcc.length > 0 && { bcc }) };
  });
  const field = (name: keyof typeof form) => ({
    name,
    value: form[name],
    error: errors[name],
    set: (value: string) => {
      change({ [name]: value });
      setErrors({ ...errors, [name]: undefined });
    },
  });
  return (
    <div className="side-copies" ref={box}>
      <Field label={t('mailHeaderCc')} first={focus} {...field('cc')} />
      <Field label={t('mailHeaderBcc')} {...field('bcc')} />
    </div>
  );
}
