import { shorten } from '../../../kit/shorten';
import { length } from '../../format/text';
import { locale, number, tag } from '../../i18n';
import { requirementsText, type Skill, skillKey } from '../../skills/skills';
import { SETTINGS } from '../gen/settings';
import { count, type Key as TextKey, list, t } from '../locales';
import { type Kind, KINDS, type Style, type Thing, type Topic } from './config';
import { inkOn, isColour, LEAST, ratioText } from './contrast';
import { DAYS, type Hours, knownZone, validSpan, type Week } from './hours';
import { stepsText } from './overflow';
import type { Setting } from './setting';
import { parseSpan, spanText, spanWords, type Unit } from './span';
import { splitVersions, unknownVariable } from './versions';

/**
 * One field of an object: how its value is parsed and formatted, and which values the server accepts, so that an
 * error is shown before the value is sent. All of this is derived from the setting's entry in engine/centre.
 */
export interface Field {
  kind: Kind;
  /** Name in the protocol. */
  name: string;
  label: string;
  /** One short sentence, shown below the label. */
  hint: string;
  /** Explanation of the setting. */
  doc: string;
  type: Setting['type'];
  /** The text may be long, so its control has several lines. */
  long: boolean;
  /** What an empty field means, in words. */
  none?: string;
  /** Unit shown inside the field. */
  unit?: string;
  /** Text for the default, shown while the field is empty. The default may depend on other fields of the object. */
  zero?: (of: Thing) => string;
  /** Label of the setting whose value applies while the field is empty, if there is one. */
  source?: (of: Thing) => string | undefined;
  /** The options of a choice, by value. */
  options?: Options;
  /** When a change takes effect, for the save bar. */
  takesEffect: string;
  /** Parses the text; an empty text is the zero value. Errors: Fault. */
  read: (text: string) => unknown;
  write: (value: unknown) => string;
  /** Returns why the server would refuse the value, in words; '' if it is valid. */
  fault: (value: unknown) => string;
  /** Formats the value for a sentence that compares the old and new values. */
  words: (value: unknown, of: Thing) => string;
}

export type Options = Readonly<Record<string, { name: string; means: string }>>;

/** Fault reports a text that cannot be parsed as a value. */
export class Fault extends Error {}

type Behaviour = Pick<Field, 'read' | 'write' | 'fault' | 'words'> &
  Partial<Pick<Field, 'zero' | 'source' | 'unit' | 'options'>>;

function wording(s: Setting, check?: (text: string) => string): Behaviour {
  return {
    read: (typed) => (s.name === 'name' ? typed.trim() : typed),
    write: (v) => String(v ?? ''),
    fault: (v) => {
      const typed = String(v ?? '');
      if (s.min > 0 && typed.trim() === '') return t('isMissing', { label: s.label });
      if (typed !== '' && typed.trim() === '') return t('onlySpaces');
      if (length(typed) > s.max) return t('mostChars', { most: number(s.max), n: number(length(typed)) });
      return typed === '' ? '' : (check?.(typed) ?? '');
    },
    words: (v) => (String(v ?? '') === '' ? (s.none ?? t('none')) : `“${String(v)}”`),
  };
}

function whole(s: Setting): Behaviour {
  const unset = s.unset ?? 0;
  const isUnset = (v: unknown) => Number(v ?? unset) === unset;
  const otherwise = s.default === undefined ? (s.none ?? '') : String(s.default);
  const range = () => t('fromTo', { from: s.min, to: number(s.max) });
  return {
    zero: () => otherwise,
    read: (typed) => {
      if (typed.trim() === '') return unset;
      if (!/^\d{1,6}$/.test(typed.trim())) throw new Fault(t('wholeNumber'));
      // The server would read this number as "not set", and so save another value than the one that was typed.
      if (isUnset(typed)) throw new Fault(range());
      return Number(typed);
    },
    write: (v) => (isUnset(v) ? '' : String(v)),
    fault: (v) => (isUnset(v) || (Number(v) >= s.min && Number(v) <= s.max) ? '' : range()),
    words: (v) => (isUnset(v) ? otherwise : String(v)),
  };
}

const UNITS: Record<Unit, TextKey> = { s: 'unitSeconds', min: 'unitMinutes', h: 'unitHours' };

/**
 * Value of a duration that ends immediately, for settings where 0 means the default. People enter it as 0, and leave
 * the field empty for the default. The same number and the same 0 switch off what canBeOff.
 */
const IMMEDIATELY = -1;

/** Returns the setting whose value a duration has while it is not set, as in engine/centre. */
function inheritedFrom(s: Setting, of: Thing): Setting | undefined {
  if (s.byStyle) return SETTINGS.inbox.find(({ name }) => name === `close_${String(of.style)}_ms` && of[name]);
  const follows = s.name === 'service_level_ms' || (of.reply_ms && /^(first|next)_reply_ms$/.test(s.name));
  return follows ? SETTINGS.queue.find(({ name }) => name === 'reply_ms') : undefined;
}

function span(s: Setting): Behaviour {
  const unit = s.unit as Unit;
  const byDefault = (of: Thing): number => {
    const from = inheritedFrom(s, of);
    if (from) return Math.max(0, Number(of[from.name] || from.default || 0));
    return (s.byStyle ? s.byStyle[styleNumber(of.style)] : s.default) ?? 0;
  };
  const none = s.none ?? t('atOnceWord');
  const range = () => t('fromTo', { from: spanWords(s.min), to: spanWords(s.max) });
  return {
    unit: t(UNITS[unit]),
    zero: (of) => (byDefault(of) === 0 ? none : spanText(byDefault(of), unit)),
    source: (of) => {
      const from = inheritedFrom(s, of);
      return from && field(s.byStyle ? 'inbox' : 'queue', from.name).label;
    },
    read: (typed) => {
      if (typed.trim() === '') return 0;
      const ms = parseSpan(typed, unit);
      if (ms === 0 && (s.immediate || s.canBeOff)) return IMMEDIATELY;
      if (ms === null) throw new Fault(t('aLength'));
      if (ms === 0 && byDefault({}) !== 0) throw new Fault(range()); // the server would read 0 as the default
      return ms;
    },
    write: (v) => (Number(v ?? 0) === 0 ? '' : v === IMMEDIATELY ? '0' : spanText(Number(v), unit)),
    fault: (v) =>
      Number(v ?? 0) === 0 ||
      ((s.immediate || s.canBeOff) && v === IMMEDIATELY) ||
      (Number(v) >= s.min && Number(v) <= s.max)
        ? ''
        : range(),
    words: (v, of) => {
      if (v === IMMEDIATELY) return t(s.canBeOff ? 'noLimit' : 'immediately');
      const ms = Number(v ?? 0) || byDefault(of);
      return ms === 0 ? none : spanWords(ms);
    },
  };
}

/** Returns the index of a style in `byStyle`. */
function styleNumber(style: unknown): number {
  return 1 + Math.max(0, Object.keys(optionsOf('inbox', 'style')).indexOf(String(style as Style)));
}

function choice(s: Setting): Behaviour {
  const options: Options = Object.fromEntries((s.words ?? []).map((w) => [w.word, { name: w.label, means: w.doc }]));
  const value = (v: unknown) => String(v || (s.none ?? ''));
  return {
    options,
    read: (typed) => typed,
    write: value,
    fault: (v) => (value(v) in options ? '' : t('isMissing', { label: s.label })),
    words: (v) => options[value(v)]?.name ?? value(v),
  };
}

/** A reference to another object by its identifier; `useValueText` provides the names. */
function reference(s: Setting): Behaviour {
  return {
    read: (typed) => typed,
    write: (v) => String(v ?? ''),
    fault: (v) => (v || !s.must ? '' : t('isMissing', { label: s.label })),
    words: (v) => String(v || (s.none ?? t('none'))),
  };
}

function flag(): Behaviour {
  return {
    read: (typed) => typed === 'true',
    write: (v) => String(v === true),
    fault: () => '',
    words: (v) => t(v === true ? 'yes' : 'no'),
  };
}

function lines(s: Setting, check?: (text: string) => string): Behaviour {
  const wrong = (typed: string) =>
    s.each && length(typed) > s.each
      ? t('mostCharsEach', { text: shorten(typed, 20), n: s.each })
      : (check?.(typed) ?? '');
  return {
    read: (typed) =>
      typed
        .split('\n')
        .map((l) => l.trim())
        .filter(Boolean),
    write: (v) => ((v as string[] | undefined) ?? []).join('\n'),
    fault: (v) => {
      const all = (v as string[] | undefined) ?? [];
      if (all.length > s.max) return t('mostEntries', { most: s.max, n: all.length });
      const twice = all.find((typed, i) => all.indexOf(typed) !== i);
      return twice === undefined ? (all.map(wrong).find(Boolean) ?? '') : t('standsTwice', { text: twice });
    },
    words: (v) => ((v as string[] | undefined)?.length ? (v as string[]).join(', ') : (s.none ?? t('none'))),
  };
}

/** A browser's address bar adds a slash to the address of a site when it is copied. */
function sites(s: Setting): Behaviour {
  const usual = lines(s, originFault);
  return { ...usual, read: (typed) => (usual.read(typed) as string[]).map((site) => site.replace(/([^/])\/$/, '$1')) };
}

function members(): Behaviour {
  const ranked = (v: unknown) =>
    ((v as { rank?: number }[] | undefined) ?? []).every(
      ({ rank = 0 }) => Number.isInteger(rank) && rank >= 0 && rank <= 100,
    );
  return {
    read: (typed) => typed,
    write: (v) => JSON.stringify(v),
    fault: (v) => (ranked(v) ? '' : t('rankRange')),
    words: (v) => count('someQueues', (v as unknown[] | undefined)?.length ?? 0),
  };
}

/**
 * The times of a week with their days: `Mon–Fri 09:00-17:00, Sat 10:00-14:00`. Days on which it is closed are left out.
 */
export function weekText(week: Week): string {
  const groups: { from: number; to: number; times: string }[] = [];
  for (const [i, day] of DAYS.entries()) {
    const times = week[day]?.join(' + ') ?? '';
    const last = groups.at(-1);
    if (last?.times === times) last.to = i;
    else groups.push({ from: i, to: i, times });
  }
  // 2024-01-01 was a Monday.
  const name = (day: number) =>
    new Intl.DateTimeFormat(tag(), { weekday: 'short', timeZone: 'UTC' }).format(Date.UTC(2024, 0, 1 + day));
  return groups
    .filter((g) => g.times)
    .map((g) => `${name(g.from)}${g.to > g.from ? `–${name(g.to)}` : ''} ${g.times}`)
    .join(', ');
}

/** The business hours of a queue. */
function opening(s: Setting): Behaviour {
  const always = s.none ?? '';
  return {
    read: (typed) => typed,
    write: (v) => JSON.stringify(v),
    fault: (v) => {
      const { zone, week = {}, holidays = [] } = (v ?? {}) as Hours;
      const dates = holidays.map((h) => h.date);
      const twice = dates.find((date, i) => dates.indexOf(date) !== i);
      if (zone && !knownZone(zone)) return t('zoneUnknown');
      if (!dates.every(Boolean)) return t('dateNeeds');
      if (twice) return t('standsTwice', { text: twice });
      return [...Object.values(week), ...holidays.map((h) => h.hours ?? [])].flat().every(validSpan)
        ? ''
        : t('spanNeeds');
    },
    words: (v) => {
      const { zone, week, holidays = [] } = (v ?? {}) as Hours;
      return [
        week ? weekText(week) || t('neverOpens') : always,
        zone,
        ...holidays.slice(0, 3).map((h) => h.name || h.date),
        holidays.length > 3 && '…',
      ]
        .filter(Boolean)
        .join(', ');
    },
  };
}

/** The topics of an inbox. */
function topics(s: Setting): Behaviour {
  const names = (v: unknown) => ((v as { name: string }[] | undefined) ?? []).map(({ name }) => name.trim());
  return {
    read: (typed) => typed,
    write: (v) => JSON.stringify(v),
    fault: (v) => {
      const all = names(v);
      if (all.length > s.max) return t('mostEntries', { most: s.max, n: all.length });
      if (all.includes('')) return t('topicUnnamed');
      const twice = all.find((name, i) => all.findIndex((n) => n.toLowerCase() === name.toLowerCase()) !== i);
      return twice === undefined ? '' : t('standsTwice', { text: twice });
    },
    words: (v) =>
      ((v as Topic[] | undefined) ?? [])
        .map((topic) => topic.name.trim() + (topic.skills?.length ? ` (${requirementsText(topic.skills)})` : ''))
        .join(', ') || t('none'),
  };
}

/** The skills of an agent. */
function skills(s: Setting): Behaviour {
  const of = (v: unknown) => (v as Skill[] | undefined) ?? [];
  return {
    read: (typed) => typed,
    write: (v) => JSON.stringify(v),
    fault: (v) => {
      const keys = of(v).map(({ name }) => skillKey(name));
      if (keys.length > s.max) return t('mostEntries', { most: s.max, n: keys.length });
      if (keys.includes('')) return t('skillUnnamed');
      const twice = of(v).find((_, i) => keys.indexOf(keys[i]!) !== i);
      return twice ? t('standsTwice', { text: twice.name }) : '';
    },
    words: (v) =>
      of(v)
        .map(({ name, level }) => `${name} ${level}`)
        .join(', ') || t('none'),
  };
}

/** Checks that the text is what a browser sends as Origin: scheme, host and port in lower case, and nothing else. */
export function originFault(typed: string): string {
  if (typed.includes('*')) return t('noWildcard', { text: typed });
  try {
    const u = new URL(typed);
    if (!/^https?:$/.test(u.protocol)) return t('needsScheme', { text: typed });
    return u.origin === typed ? '' : t('onlyOrigin', { text: typed, origin: u.origin });
  } catch {
    return t('noSiteAddress', { text: typed });
  }
}

function brandFault(typed: string): string {
  if (!isColour(typed)) return t('aColour');
  const { ratio } = inkOn(typed);
  return ratio >= LEAST ? '' : t('lowContrast', { ratio: ratioText(ratio), least: LEAST });
}

/** The server accepts any greeting, but customers would read a mistyped variable, or nothing in a language without a text. */
function automaticTextFault(typed: string): string {
  const name = unknownVariable(typed);
  if (name) return t('noSuchVariable', { name });
  return splitVersions(typed).some(({ language, text }) => language && text.trim() === '') ? t('versionNeeded') : '';
}

/** Checks that the settings table cannot express, for a text that is not empty or for each entry of a list. */
const CHECKS: Record<string, (text: string) => string> = {
  'settings zone': (typed) => (knownZone(typed) ? '' : t('zoneUnknown')),
  'inbox brand': brandFault,
  'inbox origins': originFault,
  'inbox greeting': automaticTextFault,
  'queue greeting': automaticTextFault,
  'queue reminder': automaticTextFault,
  'inbox handover_text': automaticTextFault,
  'attribute key': (typed) => (/^[a-z][a-z0-9_]*$/.test(typed) ? '' : t('keyLetters')),
  'agent email': (typed) => (/^[^\s@]+@[^\s@]+$/.test(typed.trim()) ? '' : t('anAddress')),
  'agent login': (typed) => (typed === typed.trim().toLowerCase() ? '' : t('smallLetters')),
};

/** The names of the kinds of numbers that an inbox can mask. */
export const REDACT_KINDS: Record<string, TextKey> = { card: 'cardNumbers', iban: 'ibans' };

/** Texts for values that need a clearer wording than their type provides. */
const WORDS: Record<string, (value: unknown, usual: string) => string> = {
  'inbox brand': (v, usual) => String(v || usual),
  'inbox retention_days': (v, usual) => (v ? count('days', Number(v)) : usual),
  'inbox redact': (v, usual) =>
    ((v as string[] | undefined) ?? []).map((kind) => (REDACT_KINDS[kind] ? t(REDACT_KINDS[kind]) : kind)).join(', ') ||
    usual,
  'agent limit': (v, usual) => (v === 0 ? t('takesNone') : usual),
  'agent deactivated': (v) => t(v === true ? 'deactivated' : 'accountActive'),
};

function behaviour(s: Setting, check?: (text: string) => string): Behaviour {
  switch (s.type) {
    case 'text':
      return wording(s, check);
    case 'number':
      return whole(s);
    case 'length':
      return span(s);
    case 'flag':
      return flag();
    case 'choice':
      return choice(s);
    case 'list':
      return check === originFault ? sites(s) : lines(s, check);
    case 'reference':
      return reference(s);
    case 'references': // `useValueText` provides the names
      return lines(s);
    case 'members':
      return members();
    case 'topics':
      return topics(s);
    case 'skills':
      return skills(s);
    case 'overflow': // its control makes only valid steps, and `useValueText` provides the names
      return {
        read: (typed) => typed,
        write: (v) => JSON.stringify(v),
        fault: () => '',
        words: (v) => stepsText(v, String),
      };
    case 'opening':
      return opening(s);
  }
}

/**
 * Returns the setting in the current language. The English texts are in engine/centre, the others in the catalogues,
 * by kind and name.
 */
function worded(kind: Kind, s: Setting): Setting {
  if (locale() === 'en') return s;
  const [fields, phrases] = [list('fields'), list('phrases')];
  const phrase = <T extends string | undefined>(text: T) => (text === undefined ? text : (phrases[text] ?? text));
  const of = `${kind}.${s.name}`;
  return {
    ...s,
    label: fields[of] ?? s.label,
    hint: s.hint && (fields[`${of}.hint`] ?? s.hint),
    doc: fields[`${of}.doc`] ?? s.doc,
    takesEffect: phrase(s.takesEffect),
    // The unit of a duration is an identifier in the code, and the default of a choice is one of its values; neither is
    // translated.
    unit: s.type === 'length' ? s.unit : phrase(s.unit),
    none: s.type === 'choice' ? s.none : phrase(s.none),
    words: s.words?.map((w) => ({
      word: w.word,
      label: fields[`${of}.${w.word}`] ?? w.label,
      doc: fields[`${of}.${w.word}.doc`] ?? w.doc,
    })),
  };
}

/** Returns the explanation of a setting, with a note on how to fill in its control where that is not obvious. */
function docOf(s: Setting): string {
  if (s.type === 'list') return t('oneALine', { doc: s.doc });
  if (s.canBeOff) return t('zeroIsOff', { doc: s.doc });
  return s.immediate ? t('zeroCloses', { doc: s.doc }) : s.doc;
}

function fieldFor(kind: Kind, setting: Setting): Field {
  const s = worded(kind, setting);
  const key = `${kind} ${s.name}`;
  const usual = behaviour(s, CHECKS[key]);
  const words = WORDS[key];
  return {
    kind,
    name: s.name,
    type: s.type,
    long: s.type === 'list' || s.max >= 300,
    none: s.none,
    label: s.label,
    hint: s.hint ?? s.doc,
    doc: docOf(s),
    unit: s.unit,
    takesEffect: s.takesEffect,
    ...usual,
    ...(key === 'inbox public_name' ? { source: () => field('settings', 'name').label } : {}),
    ...(words ? { words: (v: unknown, of: Thing) => words(v, usual.words(v, of)) } : {}),
  };
}

const made = new Map<string, ReadonlyMap<string, Field>>();

/**
 * Returns all fields in the current language. They are created on first use, because the texts are not available
 * while the module loads.
 */
function everyField(): ReadonlyMap<string, Field> {
  let fields = made.get(locale());
  if (!fields) {
    fields = new Map(
      KINDS.flatMap((kind) => SETTINGS[kind].map((s: Setting) => [`${kind} ${s.name}`, fieldFor(kind, s)] as const)),
    );
    made.set(locale(), fields);
  }
  return fields;
}

export function field(kind: Kind, name: string): Field {
  const found = everyField().get(`${kind} ${name}`);
  if (!found) throw new Error(`no field ${name} of ${kind}`);
  return found;
}

export function fieldsOf(kind: Kind): Field[] {
  return [...everyField().values()].filter((f) => f.kind === kind);
}

/** Returns the options of a choice. */
export function optionsOf(kind: Kind, name: string): Options {
  return field(kind, name).options ?? {};
}

/**
 * Returns a sentence that says how many conversations an agent gets: the agent's limit, or the centre's if the agent
 * has none or the centre's is lower.
 */
export function takes(limit: number | undefined, centre: number | undefined): string {
  if (limit === 0) return t('getsNone');
  const most = field('settings', 'limit').words(centre, {});
  const own = field('agent', 'limit').write(limit);
  return own === '' || Number(own) > Number(most) ? t('getsCentres', { n: most }) : t('getsOwn', { n: own });
}
