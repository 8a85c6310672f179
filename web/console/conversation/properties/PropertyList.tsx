import type { BodyOf, EventOf, Row } from '@parley/client';
import { type KeyboardEvent, type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from 'react';
import { useLocation } from 'react-router';
import { day } from '../../format/clock';
import { numberText, typedNumber } from '../../format/typedNumber';
import { number } from '../../i18n';
import { type Key, t } from '../../lists/locales';
import { useLive, useNow } from '../../session/context';
import { errorText } from '../../session/errorText';
import { allows, masksContacts } from '../../session/role';
import type { Attribute } from '../../settings/model/config';
import { RequiredSkills } from '../../skills/RequiredSkills';
import { requirementsText } from '../../skills/skills';
import { Icon } from '../../ui/Icon';
import { usePaged } from '../../ui/Pager';
import { rich } from '../../ui/rich';
import { Chips, LabelPicker, PRIORITIES, type Subject, useProperties } from './Labels';

export { Chips, ConvLabels } from './Labels';
export { reportRequired } from './reportRequired';

type Values = Readonly<Record<string, unknown>>;

interface Props {
  of: Subject;
  /** The conversation, if the list is about one. */
  row?: Row;
  labels: readonly string[] | undefined;
  values: Values | undefined;
  /** The queue whose required attributes are marked. */
  queue?: string;
  /** Called after a change that causes no event. */
  changed?: () => void;
}

/**
 * If there are more attributes than this, only those with a value and the required ones are shown until the user
 * expands the list.
 */
const MANY = 8;
/** Attributes of a page. */
const PAGE = 20;

/** The labels and attributes of a conversation or a customer, editable in place. */
export function PropertyList({ of, row, labels = [], values = {}, queue = '', changed }: Props) {
  const { attributes, required } = useProperties();
  const [picking, setPicking] = useState(false);
  const [all, setAll] = useState(false);
  const subject = 'conv' in of ? 'conversation' : 'contact';
  const editable = allows('conv' in of ? 'conversation.label' : 'contact.edit');
  const hidden = subject === 'contact' && masksContacts();
  const must = required[queue] ?? [];
  const own = attributes.filter((a) => !hidden && a.subject === subject && (!a.archived || a.key in values));
  const shown = all || own.length <= MANY ? own : own.filter((a) => a.key in values || must.includes(a.key));
  const { state, key: visit } = useLocation() as { state: { attribute?: string } | null; key: string };
  const first = Math.max(
    0,
    shown.findIndex((a) => a.key === state?.attribute),
  );
  const page = usePaged(shown, PAGE, t('pages'), { reset: visit, first });
  return (
    <>
      <fieldset className="props-set" role="none" disabled={!editable}>
        <dl className="kv props">
          {row && <Priority row={row} />}
          <dt>{t('labels')}</dt>
          <dd className="lbs">
            <Chips ids={labels} />
            {editable && (
              <button
                type="button"
                className="ib"
                aria-label={t('changeLabels')}
                title={t('changeLabels')}
                onClick={() => setPicking(true)}
              >
                <Icon name="plus" className="sm" />
              </button>
            )}
          </dd>
          {row && <RequiredSkills row={row} />}
          {page.shown.map((a) => (
            <Field key={a.key} of={of} a={a} value={values[a.key]} must={must.includes(a.key)} changed={changed} />
          ))}
        </dl>
      </fieldset>
      {page.pager}
      {shown.length < own.length && (
        <button type="button" className="more" onClick={() => setAll(true)}>
          {t('allAttributes', { n: own.length })}
        </button>
      )}
      {picking && <LabelPicker of={of} present={labels} changed={changed} close={() => setPicking(false)} />}
    </>
  );
}

function Priority({ row: { conv, priority, status } }: { row: Row }) {
  const live = useLive();
  const id = useId();
  const set = (next: string) =>
    live.connection
      .call('set_priority', { conv, priority: next as BodyOf<'set_priority'>['priority'] })
      .catch((error: unknown) => live.toast(`${t('priorityNotChanged')}. ${errorText(error)}`, { bad: true }));
  return (
    <>
      <dt>
        <label htmlFor={id}>{t('convPriority')}</label>
      </dt>
      <dd>
        <select
          id={id}
          className="in"
          disabled={status === 'closed'}
          value={priority ?? 'normal'}
          onChange={(e) => void set(e.target.value)}
        >
          {Object.entries(PRIORITIES).map(([value, name]) => (
            <option key={value} value={value}>
              {t(name)}
            </option>
          ))}
        </select>
      </dd>
    </>
  );
}

/**
 * The name of an attribute and a control for its type. The value is saved on Enter or when the control loses the
 * focus; Escape restores the previous one.
 */
function Field({
  of,
  a,
  value,
  must,
  changed,
}: {
  of: Subject;
  a: Attribute;
  value: unknown;
  must: boolean;
  changed?: () => void;
}) {
  const live = useLive();
  const id = useId();
  const box = useRef<HTMLInputElement & HTMLSelectElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
  const [problem, setProblem] = useState('');
  const { state, key: visit } = useLocation() as { state: { attribute?: string } | null; key: string };
  const focusIfRequested = useEffectEvent(() => {
    if (state?.attribute !== a.key || !('conv' in of)) return;
    box.current?.scrollIntoView({ block: 'center' });
    box.current?.focus();
  });
  useEffect(() => focusIfRequested(), [visit]);
  const put = (next: unknown) => {
    setProblem('');
    if (next === (value ?? null)) return setTyped(null);
    live.connection.call('set_attributes', { ...of, values: { [a.key]: next } }).then(
      () => (setTyped(null), changed?.()),
      (error: unknown) =>
        setProblem(
          (error as { code?: string }).code === 'invalid'
            ? t(a.type === 'link' ? 'needsLink' : 'valueRefused')
            : errorText(error),
        ),
    );
  };
  const save = () => {
    const field = box.current!;
    if (typed === null && !field.validity.badInput) return;
    if (field.validity.badInput) return setProblem(t('valueRefused'));
    const text = field.value.trim();
    if (text === '' || a.type !== 'number') return put(text || null);
    const read = typedNumber(text);
    if (read.problem) setProblem(read.problem);
    else put(Number(read.digits));
  };
  const keys = (e: KeyboardEvent) => {
    if (e.key === 'Enter') save();
    else if (e.key === 'Escape' && typed !== null) void (e.stopPropagation(), setTyped(null), setProblem(''));
  };
  const common = {
    id,
    ref: box,
    disabled: a.archived,
    'aria-required': must || undefined,
    'aria-invalid': problem !== '' || undefined,
    'aria-describedby': problem === '' ? undefined : `${id}-p`,
  };
  const missing = must && value === undefined;
  const control = () => {
    if (a.type === 'checkbox')
      return (
        <input
          {...common}
          ref={(at) =>
            void (
              ((box as { current: HTMLInputElement | null }).current = at),
              at && (at.indeterminate = value === undefined)
            )
          }
          type="checkbox"
          checked={value === true}
          onChange={(e) => put(e.target.checked)}
        />
      );
    if (a.type === 'choice') {
      const gone = typeof value === 'string' && !a.choices?.includes(value);
      return (
        <select {...common} className="in" value={String(value ?? '')} onChange={(e) => put(e.target.value || null)}>
          <option value="" />
          {[...(gone ? [value] : []), ...(a.choices ?? [])].map((c) => (
            <option key={c} dir="auto">
              {c}
            </option>
          ))}
        </select>
      );
    }
    return (
      <input
        {...common}
        className="in"
        type={a.type === 'link' ? 'url' : a.type === 'date' ? 'date' : 'text'}
        dir="auto"
        autoComplete="off"
        value={typed ?? (typeof value === 'number' ? numberText(value) : String(value ?? ''))}
        onChange={(e) => setTyped(e.target.value)}
        onBlur={save}
        onKeyDown={keys}
      />
    );
  };
  return (
    <>
      <dt className={missing ? 't-warn' : ''}>
        <label htmlFor={id} dir="auto">
          {a.name}
        </label>
        {must && <span className="req">{t('requiredToResolve')}</span>}
      </dt>
      <dd>
        {control()}
        {a.type === 'link' && typeof value === 'string' && /^https?:/.test(value) && (
          <a
            className="ib"
            href={value}
            target="_blank"
            rel="noreferrer noopener"
            aria-label={t('openLink', { name: a.name })}
            title={value}
          >
            <Icon name="arrow" className="sm" />
          </a>
        )}
        {problem !== '' && (
          <p id={`${id}-p`} className="t-bad" role="alert">
            {problem}
          </p>
        )}
      </dd>
    </>
  );
}

/** The value of an attribute in words. Digits are not grouped, because a number may be that of an order. */
export function said(value: unknown, type: string | undefined, now: number): string {
  if (value === null || value === undefined) return t('noValue');
  if (typeof value === 'boolean') return t(value ? 'isChecked' : 'notChecked');
  return typeof value === 'number'
    ? number(value, { maximumFractionDigits: 20, useGrouping: false })
    : type === 'date'
      ? day(new Date(`${String(value)}T12:00`).getTime(), now)
      : String(value);
}

/** A change of priority, skills, labels or attributes in the timeline, made by a person or by the website. */
export function Changed({ event }: { event: EventOf<'labelled' | 'attributes_set' | 'priority_set' | 'skills_set'> }) {
  const self = useLive().session.agent.id;
  const { attributes } = useProperties();
  const now = useNow(60_000);
  const { by } = event;
  /** One sentence, in the form for the reader, for a colleague or a program, or for the customer's side. */
  const sentence = (you: Key, name: Key, customer: Key, values: Record<string, ReactNode>) => (
    <>
      {rich(t(!by || by.kind === 'customer' ? customer : by.id === self ? you : name), {
        name: bold(by?.name),
        ...values,
      })}{' '}
    </>
  );
  if (event.ev === 'priority_set') {
    const value = bold(t(PRIORITIES[event.body.priority ?? 'normal']));
    return sentence('youSetPriority', 'nameSetPriority', 'priorityWasSet', { value });
  }
  // Nodes of 0.3.0 send null for empty skills and values.
  if (event.ev === 'skills_set') {
    const { skills } = event.body;
    return skills?.length
      ? sentence('youSetSkills', 'nameSetSkills', 'skillsWereSet', { skills: bold(requirementsText(skills)) })
      : sentence('youClearedSkills', 'nameClearedSkills', 'skillsWereCleared', {});
  }
  if (event.ev === 'labelled') {
    const { added, removed } = event.body;
    return (
      <>
        {added && sentence('youAddedLabels', 'nameAddedLabels', 'siteAddedLabels', { labels: <Chips ids={added} /> })}
        {removed &&
          sentence('youRemovedLabels', 'nameRemovedLabels', 'siteRemovedLabels', { labels: <Chips ids={removed} /> })}
      </>
    );
  }
  const { form = [] } = event.body;
  // An answer keeps the label under which it was given. The website may have set further attributes with it.
  const others = Object.entries(event.body.values ?? {}).filter(([key]) => !form.some((answer) => answer.key === key));
  return [...form, ...others.map(([key, value]) => ({ key, value, label: '' }))].map(({ key, value, label }) => {
    const a = attributes.find((one) => one.key === key);
    const values = { attribute: <bdi>{label || (a?.name ?? key)}</bdi>, value: bold(said(value, a?.type, now)) };
    return (
      <span key={key}>
        {label ? (
          <>{rich(t('customerAnswered'), values)} </>
        ) : value === null ? (
          sentence('youClearedAttribute', 'nameClearedAttribute', 'siteClearedAttribute', values)
        ) : (
          sentence('youSetAttribute', 'nameSetAttribute', 'customerSetAttribute', values)
        )}
      </span>
    );
  });
}

const bold = (text: string | undefined) => (
  <b>
    <bdi>{text}</bdi>
  </b>
);
