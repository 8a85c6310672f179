import type { Inbox, Start } from '@parley/client';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { blank } from '../kit/blank';
import { oct } from '../kit/icons';
import { readNumber } from '../kit/number';
import { answerWords, availabilityWords } from './availability';
import { emailFault } from './format';
import { useCalm, useEffectEvent } from './hooks';
import { autoDir, errorText, i18n, number, t } from './i18n';
import { Avatar, Icon } from './icon';
import { later } from './later';
import type { Session } from './session';
import type { StartForm } from './startForm';

const Articles = later(() => import('./helpCentre').then((m) => m.Articles));
const Direct = later(() => import('./conversation').then((m) => m.Direct));

/** Keys of the parts of the form that are no fields of the inbox. No attribute has such a key. */
const TEXT = ' text';
const TOPIC = ' topic';
const CONSENT = ' consent';
const FORM = ' form';

type Asked = NonNullable<Inbox['form']>[number];
type Typed = Record<string, string | boolean>;
type Faults = Record<string, string | undefined>;

/** What a ticket needs unless the inbox asks for something else. */
const TICKET: readonly Asked[] = [
  { key: 'email', required: true },
  { key: 'subject', required: true },
];

/**
 * The form that starts a conversation: the fields that the inbox asks for, the topic, the first message and the
 * consent. While nobody is available it can be the form for a ticket, which has other fields. The input is kept when it
 * changes, after an error and a reload. A chat that asks for nothing has only the message field. The
 * chat loads this file when it shows the form.
 */
export function Form({ session }: { session: Session }) {
  const { inbox } = session;
  const known = session.customer.identity;
  const [typed, setTyped] = useState<Typed>(() => ({ ...known, ...session.form.values }));
  const [faults, setFaults] = useState<Faults>(() => told(session.form.fault));
  /** Begins the conversation for which articles are shown. */
  const [asked, setAsked] = useState<((arrival?: string) => void) | null>(null);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (inbox?.articles) void Articles.early();
  }, [inbox?.articles]);
  // The answer to an agent passes the bot. A proactive message without an agent has the name of the centre.
  const toAgent = session.form.proactive !== null && session.form.proactive.from !== (inbox?.centre || inbox?.name);
  const open = session.availabilityFor(String(typed[TOPIC] ?? ''), toAgent);
  const only = open?.state === 'message' && open.ticket === true;
  const ticket = session.form.byMail || only;
  const askedFor = ticket
    ? (inbox?.ticket_form ?? TICKET)
    : inbox?.no_form
      ? []
      : (inbox?.form ?? ['name', 'email'].map((key): Asked => ({ key, required: !inbox?.anonymous })));
  // The site has said who a signed-in customer is, but perhaps no e-mail address.
  const fields = askedFor.flatMap((field) => {
    if (
      field.key === 'text' ||
      (session.customer.signedIn && (field.key === 'name' || (field.key === 'email' && !ticket)))
    )
      return [];
    return session.customer.signedIn && field.key === 'email' ? { ...field, required: false } : field;
  });
  // A field that the form no longer has stays if something was typed into it.
  const seen = useRef(new Map<string, Asked>()).current;
  for (const field of [...(inbox?.ticket_form ?? TICKET), ...askedFor, ...(inbox?.form ?? [])])
    seen.set(field.key, field);
  const left = [...seen.values()].filter(
    ({ key }) =>
      key !== 'name' &&
      typeof typed[key] === 'string' &&
      (key !== 'email' || typed.email !== known.email) &&
      !fields.some((f) => f.key === key),
  );
  fields.push(...left.map((field) => ({ ...field, required: false })));
  const labelOf = ({ key, name }: Asked) => name ?? inbox?.labels?.[key] ?? t(key as 'name' | 'email' | 'subject');
  const topics = inbox?.topics ?? [];
  const keys = [
    ...fields.map((f) => f.key),
    ...(topics.length > 0 ? [TOPIC] : []),
    TEXT,
    ...(inbox?.consent ? [CONSENT] : []),
  ];
  const direct = inbox?.no_form && keys.length === 1 && !ticket;
  const textOf = (key: string) => (key === TEXT ? session.drafts.get('new') : String(typed[key] ?? ''));
  // The server may have refused the form because it has changed. A node of release 0.3 sends it only in hello.
  useEffect(() => {
    if (!told(session.form.fault)[FORM]) return;
    session.connection.stop();
    session.start();
  }, [session]);
  const wasOnly = useRef(false);
  wasOnly.current ||= only;
  // The page may identify the visitor while they are typing; this fills in only the empty fields.
  useEffect(
    () => setTyped((now) => ({ ...now, name: now.name || known.name, email: now.email || known.email })),
    [known.name, known.email],
  );

  const focusFirst = useEffectEvent(() => {
    // A visitor whose chat was removed or became a form in mid-sentence goes on typing the message.
    const text =
      (session.form.removed || (inbox?.no_form && textOf(TEXT))) &&
      (document.getElementById(idOf(TEXT)) as HTMLTextAreaElement | null);
    if (text) text.selectionStart = text.value.length;
    const empty =
      text ||
      [
        ...(form.current?.querySelectorAll<HTMLInputElement>('input:not([type=checkbox]), select, textarea') ?? []),
      ].find((e) => !e.value);
    if (session.host.focused) empty?.focus();
  });
  useLayoutEffect(() => focusFirst(), [session.host.mode.open, direct]);

  // The button that leads back from the articles disappears with the focus.
  useEffect(() => (asked ? () => document.getElementById(idOf(TEXT))?.focus() : undefined), [asked]);

  function put(key: string, value: string | boolean): void {
    const now = { ...typed };
    if (key === TEXT) session.drafts.edit('new', String(value));
    else session.form.values = Object.assign(now, { [key]: value });
    setTyped(now);
    if (!faults[key]) return;
    const still: Faults = { ...faults, [FORM]: undefined, [key]: check(key, value) };
    setFaults(Object.values(still).some(Boolean) ? { ...still, [FORM]: faults[FORM] } : {});
  }

  /** Returns what is wrong with the value of one part of the form. */
  function check(key: string, value: string | boolean = ''): string | undefined {
    const text = String(value);
    const { limits } = session;
    if (key === TEXT && blank(text)) return t('textMissing');
    if (key === TEXT) return [...text].length > limits.text ? t('textLong', { n: number(limits.text) }) : undefined;
    if (key === TOPIC) return topics.includes(text) ? undefined : t('topicMissing');
    if (key === CONSENT) return value === inbox?.consent ? undefined : t('consentMissing');
    return read(
      fields.find((f) => f.key === key)!,
      value,
    ).fault;
  }

  function submit(event?: Event): void {
    event?.preventDefault();
    const found: Faults = {};
    const answers: NonNullable<Start['answers']> = {};
    // The server takes no answers to fields that the form no longer has, so they become part of the message.
    const rest = { ...typed };
    let text = '';
    for (const field of fields) {
      const { key, type } = field;
      if (left.some((f) => f.key === key) && (type || (key === 'subject' && !ticket))) {
        if (!blank(textOf(key))) text += `${labelOf(field)}: ${textOf(key)}\n`;
        delete rest[key];
        continue;
      }
      const { fault, value } = read(field, typed[field.key] ?? '');
      found[field.key] = fault;
      if (value !== undefined && field.type) answers[field.key] = value;
    }
    text += textOf(TEXT);
    found[TEXT] = check(TEXT, textOf(TEXT)) ?? check(TEXT, text);
    for (const key of [TOPIC, CONSENT]) if (keys.includes(key)) found[key] = check(key, typed[key]);
    setFaults(found);
    const first = keys.find((key) => found[key]);
    if (first) return document.getElementById(idOf(first))?.focus();
    const asks = (key: string) => (fields.some((f) => f.key === key) ? textOf(key).trim() : '');
    const values = Object.keys(answers).length > 0 ? answers : undefined;
    const begin = (arrival?: string) => {
      session.drafts.set('new', '');
      session.form.values = rest;
      session.begin(
        {
          name: asks('name') || (ticket || typed.name !== known.name ? textOf('name').trim() : ''),
          email: asks('email'),
        },
        text,
        {
          ...(topics.length > 0 && { topic: textOf(TOPIC) }),
          ...(inbox?.consent && { consent: true }),
          ...(ticket ? { subject: textOf('subject').trim(), fields: values } : { answers: values, arrival }),
        },
      );
    };
    if (inbox?.articles && !ticket && !session.form.fault) setAsked(() => begin);
    else begin();
  }

  const calm = useCalm(ticket);
  // Faults of the other form would mark fields that the visitor has not seen yet.
  useEffect(() => () => setFaults({}), [ticket]);
  // The two buttons stand at different ends, where the one that was pressed is removed: pressing twice must not lead
  // back.
  const other = (label: string) => (
    <button class="btn" type="button" onClick={() => answerByMail(session, !ticket)}>
      {label}
    </button>
  );
  if (asked) {
    const before = (
      <div class="pad">
        <p class="meta" role="status">
          {t('lookingUp')}
        </p>
        <button class="btn pri" type="button" onClick={() => asked()}>
          {t('toAPerson')}
        </button>
      </div>
    );
    return (
      <Articles
        before={before}
        session={session}
        text={textOf(TEXT)}
        go={asked}
        done={() => (put(TEXT, ''), setAsked(null))}
        back={() => setAsked(null)}
      />
    );
  }
  // The server's objection to a field that it no longer has is nothing that the visitor can correct.
  for (const { key, type } of left) if (type) delete faults[key];
  const control = (key: string) => ({ id: idOf(key), ...invalid(faults[key], idOf(key)) });
  const translated = inbox?.greeting_translated && !session.defaultGreeting;
  const greeting = translated ? session.translatedGreeting : inbox?.greeting;
  const said = session.form.proactive ?? (direct && greeting && { from: inbox.centre || inbox.name, text: greeting });
  const above = (
    <>
      {session.form.removed && (
        <p>
          <b>{t('hasEnded')}</b>
        </p>
      )}
      <p class="now" role="status">
        {session.form.byMail
          ? answerWords(inbox?.mail, session.remembered)
          : availabilityWords(open, inbox?.mail === true, session.remembered) || (wasOnly.current && t('availableNow'))}
      </p>
      {ticket && !only && other(t('chatInstead'))}
      {inbox?.bot && !ticket && !toAgent && <p class="meta">{t('botFirst')}</p>}
      {said && (
        <div class="wm">
          <span class="nm">
            <bdi>{said.from}</bdi>
          </span>
          <Avatar id="" name={said.from} size={28} />
          <div class="b" dir="auto">
            {said.text}
          </div>
        </div>
      )}
    </>
  );
  const refusal = faults[FORM] ?? (direct && faults[TEXT]);
  const below = (
    <>
      {inbox?.peek && !ticket && <p class="meta">{t('peek')}</p>}
      {!session.remembered && <p class="meta">{t('notKept')}</p>}
      {refusal && (
        <p class="err" role="alert">
          {refusal}
        </p>
      )}
      {!direct && (
        <button class="btn pri" type="submit">
          {ticket ? t('sendMessage') : t('start')}
        </button>
      )}
      {!ticket && open && open.state !== 'chat' && other(t(inbox?.mail ? 'mailInstead' : 'leaveMessage'))}
    </>
  );
  if (direct)
    return (
      <Direct session={session} begin={submit}>
        {above}
        {below}
      </Direct>
    );
  return (
    <form ref={form} class="pad" style={calm} noValidate onSubmit={submit}>
      {above}
      {fields.map((field) => (
        <Field
          key={field.key}
          field={field}
          name={labelOf(field)}
          value={typed[field.key] ?? ''}
          fault={faults[field.key]}
          control={control(field.key)}
          put={(value) => put(field.key, value)}
        />
      ))}
      {topics.length > 0 && (
        <Labelled label={inbox?.labels?.topic ?? t('topic')} need fault={faults[TOPIC]} id={idOf(TOPIC)}>
          <select
            class="in"
            name="topic"
            value={textOf(TOPIC)}
            required
            {...control(TOPIC)}
            onChange={(e) => put(TOPIC, e.currentTarget.value)}
          >
            <option value="">{t('choose')}</option>
            {topics.map((name) => (
              <option key={name} dir="auto">
                {name}
              </option>
            ))}
          </select>
        </Labelled>
      )}
      <Labelled label={inbox?.labels?.text ?? t('howHelp')} need fault={faults[TEXT]} id={idOf(TEXT)} grow>
        <textarea
          class="in"
          name="text"
          dir={autoDir(textOf(TEXT))}
          value={textOf(TEXT)}
          required
          {...control(TEXT)}
          onInput={(e) => put(TEXT, e.currentTarget.value)}
        />
      </Labelled>
      {inbox?.consent && (
        <Box
          label={inbox.consent}
          need
          fault={faults[CONSENT]}
          id={idOf(CONSENT)}
          more={
            inbox.consent_link && (
              <a href={inbox.consent_link} target="_blank" rel="noopener noreferrer">
                {t('details')}
              </a>
            )
          }
        >
          <input
            type="checkbox"
            name="consent"
            // The text is stored, so that the tick does not count for a changed one.
            checked={typed[CONSENT] === inbox.consent}
            required
            {...control(CONSENT)}
            onChange={(e) => put(CONSENT, e.currentTarget.checked && inbox.consent!)}
          />
        </Box>
      )}
      {below}
    </form>
  );
}

const idOf = (key: string) => `f-${key.trim()}${key.startsWith(' ') ? '-' : ''}`;

/** Reads the value of a field. The server checks it with the same rules. */
function read(
  { key, required, type }: Asked,
  typed: string | boolean,
): { fault?: string; value?: string | number | boolean } {
  if (type === 'checkbox') return typed === true || !required ? { value: typed === true } : { fault: t('boxMissing') };
  const text = String(typed).trim();
  if (text === '')
    return required
      ? { fault: t(key === 'name' ? 'nameMissing' : key === 'email' ? 'emailMissing' : 'answerMissing') }
      : {};
  if (key === 'email') return { fault: emailFault(text) };
  if (type === 'number') {
    const reading = readNumber(text, i18n.locale);
    return reading.fault ? { fault: t(reading.fault, reading.choices) } : { value: Number(reading.digits) };
  }
  if (type === 'link') {
    const address = /^https?:\/\//i.test(text) ? text : `https://${text}`;
    return /^https?:\/\/[^\s/]+\.[^\s]+$/i.test(address) ? { value: address } : { fault: t('anAddress') };
  }
  return { value: text };
}

/**
 * Assigns the server's errors to the fields that they refer to, or to the message if they refer to none. Unlike the
 * widget, which knows why, the server says only which fields are missing or not allowed.
 */
function told(refused: StartForm['fault']): Faults {
  if (!refused) return {};
  const own = errorText(refused.code, refused.message);
  const {
    missing = [],
    invalid: wrong = [],
    field: named,
  } = (refused.details ?? {}) as { missing?: string[]; invalid?: string[]; field?: string };
  const faults: Faults = {};
  for (const key of missing) faults[key === 'consent' ? CONSENT : key] = t('answerMissing');
  for (const key of wrong) faults[key] = t('answerInvalid');
  const field = (['name', 'email'] as const).find((f) => f === named || refused.code.startsWith(f));
  if (field) faults[field] = own;
  return Object.keys(faults).length > 0 ? { ...faults, [FORM]: t('checkForm') } : { [TEXT]: own };
}

function invalid(fault: string | undefined, id: string) {
  return fault ? { 'aria-invalid': true as const, 'aria-describedby': `${id}-e` } : {};
}

interface FieldProps {
  field: Asked;
  name: string;
  value: string | boolean;
  fault?: string;
  control: { id: string };
  put: (value: string | boolean) => void;
}

/** One field of the inbox's form; an attribute has a type. */
function Field({ field, name, value, fault, control, put }: FieldProps) {
  const { key, required = false, type } = field;
  const label = required || type === 'checkbox' ? name : t('optional', { label: name });
  const shared = { class: 'in', name: key, required, ...control };
  const text = {
    ...shared,
    value: String(value),
    onInput: (e: { currentTarget: HTMLInputElement }) => put(e.currentTarget.value),
  };
  if (type === 'checkbox') {
    return (
      <Box label={label} need={required} fault={fault} id={control.id}>
        <input
          type="checkbox"
          name={key}
          required={required}
          {...control}
          checked={value === true}
          onChange={(e) => put(e.currentTarget.checked)}
        />
      </Box>
    );
  }
  return (
    <Labelled label={label} need={required} fault={fault} id={control.id}>
      {type === 'choice' ? (
        <select {...shared} value={String(value)} onChange={(e) => put(e.currentTarget.value)}>
          <option value="">{t('choose')}</option>
          {field.choices?.map((choice) => (
            <option key={choice} dir="auto">
              {choice}
            </option>
          ))}
        </select>
      ) : type === 'date' ? (
        <input {...text} type="date" />
      ) : type === 'number' ? (
        <input {...text} type="text" inputMode="decimal" dir="ltr" />
      ) : type === 'link' ? (
        <input {...text} type="url" dir="ltr" maxLength={2000} />
      ) : key === 'email' && !type ? (
        <input {...text} type="email" dir="ltr" inputMode="email" autocomplete="email" maxLength={254} />
      ) : (
        <input
          {...text}
          type="text"
          dir={autoDir(String(value))}
          autocomplete={key === 'name' && !type ? 'name' : 'off'}
          maxLength={type ? 1000 : 200}
        />
      )}
    </Labelled>
  );
}

interface LabelProps {
  label: string;
  /** The field is required. */
  need: boolean;
  fault?: string;
  id: string;
  grow?: boolean;
  more?: preact.ComponentChildren;
  children: preact.ComponentChildren;
}

function Labelled({ label, need, fault, id, grow, children }: LabelProps) {
  return (
    <div class={grow ? 'field grow' : 'field'}>
      <label class={need ? 'lbl need' : 'lbl'} for={id} dir="auto">
        {label}
      </label>
      {children}
      <Fault fault={fault} id={id} />
    </div>
  );
}

/** A checkbox, with its text beside it. */
function Box({ label, need, fault, id, more, children }: LabelProps) {
  return (
    <div class="field box">
      {children}
      <div>
        <label class={need ? 'need' : ''} for={id} dir="auto">
          {label}
        </label>{' '}
        {more}
        <Fault fault={fault} id={id} />
      </div>
    </div>
  );
}

function Fault({ fault, id }: { fault?: string; id: string }) {
  return fault ? (
    <p class="err" id={`${id}-e`}>
      <Icon of={oct} small />
      {fault}
    </p>
  ) : null;
}

/** Switches between the form for a chat and the form for a message that is answered by e-mail. */
function answerByMail(session: Session, byMail: boolean): void {
  session.form.byMail = byMail;
  session.changed();
}
