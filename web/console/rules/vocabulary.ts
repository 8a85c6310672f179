import { tag } from '../i18n';
import { languageName } from '../offers/Offers';
import { type Attribute, canBeChosen, type Config } from '../settings/model/config';
import { field as setting } from '../settings/model/fields';
import { LANGUAGES } from '../settings/model/versions';
import { t as settings } from '../settings/locales';
import { statusWord } from '../conversation/StatusMark';
import { skillNames } from '../skills/skills';
import type { Among } from '../ui/FindAgent';
import { list, t } from './locales';
import type { Action, Condition, RuleField } from './rule';

/** One of the values that a field or an action can have. */
export interface Option {
  id: string;
  name: string;
  /** It is archived or deactivated, so it is only listed where it is in use. */
  hidden?: boolean;
}

/** How a value is entered: chosen from options, or typed. */
export interface Input {
  options?: ReadonlyMap<string, Option>;
  /** Agents are among the options. In a large centre, they are searched with this filter. */
  agents?: Among;
  type?: 'number' | 'date';
  suggestions?: readonly Option[];
}

const ATTRIBUTE = 'attribute.';

/** The server accepts every operator for every attribute. These are the ones that make sense. */
const ATTRIBUTE_OPS: Record<Attribute['type'], readonly Condition['op'][]> = {
  text: ['is', 'is_not', 'contains', 'not_contains', 'has_word', 'matches', 'present'],
  link: ['is', 'is_not', 'contains', 'not_contains', 'matches', 'present'],
  number: ['is', 'is_not', 'less', 'more', 'present'],
  date: ['is', 'is_not', 'less', 'more', 'present'],
  choice: ['is', 'is_not', 'present'],
  checkbox: ['is', 'is_not', 'present'],
};

/** The values of actions that do not come from the configuration, with the field whose names they have. */
const ACTION_VALUES: Partial<Record<Action['do'], [field: string, values: string[]]>> = {
  set_status: ['status', ['pending', 'on_hold', 'snoozed', 'resolved', 'closed']],
  set_priority: ['priority', ['urgent', 'high', 'normal', 'low']],
  set_style: ['style', ['live', 'live_return', 'messaging']],
};

const ACTION_FIELDS: Partial<Record<Action['do'], string>> = {
  add_label: 'label',
  remove_label: 'label',
  transfer: 'queue',
};

const choice = (options: readonly Option[]): Input => ({ options: new Map(options.map((o) => [o.id, o])) });

const named = (field: string, values: readonly string[]) =>
  values.map((id) => ({ id, name: valueName(field, id) ?? id }));

const plain = (names: readonly string[]) => [...new Set(names)].map((name) => ({ id: name, name }));

/** Returns the name of one of the fixed values of a field; undefined for an id or a text. */
export function valueName(field: string, value: string): string | undefined {
  if (value === '') return undefined;
  if (field === 'status') return statusWord({ status: value as 'new' });
  if (field === 'style') return setting('inbox', 'style').options?.[value]?.name;
  return list('ruleValues')[`${field}.${value}`];
}

/** The names and the possible values of everything that conditions and actions can refer to in one centre. */
export class Vocabulary {
  readonly #config: Config;
  readonly #fields: readonly RuleField[];
  readonly #skills: readonly string[] | undefined;
  /** A list of 500 rules asks for the same 5,000 agents many times. */
  readonly #inputs = new Map<string, Input>();
  readonly and = new Intl.ListFormat(tag(), { type: 'conjunction' });
  readonly or = new Intl.ListFormat(tag(), { type: 'disjunction' });

  /** skills are those of the centre, if the configuration does not have all agents. */
  constructor(config: Config, fields: readonly RuleField[], skills?: readonly string[]) {
    this.#skills = skills;
    this.#config = config;
    this.#fields = fields;
  }

  /** Returns the fields that conditions can test. */
  fields(): Option[] {
    return [
      ...this.#fields.map(({ field }) => ({ id: field, name: this.fieldName(field) })),
      ...this.#config.attributes.map((a) => ({
        id: ATTRIBUTE + a.key,
        name: this.fieldName(ATTRIBUTE + a.key),
        hidden: a.archived,
      })),
    ];
  }

  /** Returns the attributes that a rule can set, by their keys. */
  attributes(): Option[] {
    return this.#config.attributes
      .filter((a) => a.subject === 'conversation')
      .map((a) => ({ id: a.key, name: a.name, hidden: a.archived }));
  }

  attributeName(key: string): string {
    return this.#attribute(ATTRIBUTE + key)?.name ?? key;
  }

  fieldName(field: string): string {
    if (field.startsWith(ATTRIBUTE))
      return t('ruleAttribute', { name: this.attributeName(field.slice(ATTRIBUTE.length)) });
    return list('ruleFields')[field] ?? field;
  }

  /** Returns the operators of a field; the first one is the usual one. */
  ops(field: string): readonly Condition['op'][] {
    const attribute = this.#attribute(field);
    if (attribute) return ATTRIBUTE_OPS[attribute.type];
    const ops = (this.#fields.find((f) => f.field === field)?.ops ?? []) as Condition['op'][];
    return ['text', 'addition_text', 'subject', 'page'].includes(field)
      ? [...new Set(['contains' as const, ...ops])]
      : ops;
  }

  fieldInput(field: string): Input {
    return this.#cached(field, () => this.#fieldInput(field));
  }

  attributeInput(key: string): Input {
    return this.fieldInput(ATTRIBUTE + key);
  }

  actionInput(action: Action['do']): Input {
    return this.#cached(`do ${action}`, () => {
      const [field, values] = [ACTION_FIELDS[action], ACTION_VALUES[action]];
      if (field) return this.fieldInput(field);
      if (values) return choice(named(...values));
      if (action === 'assign') return this.#assignees();
      if (action === 'require_skill') return choice(plain(this.#skills ?? skillNames(this.#config.agents)));
      if (action !== 'notify') return {};
      const agents = this.fieldInput('agent').options!.values();
      return { ...choice([...named('notify', ['assignee', 'supervisors']), ...agents]), agents: {} };
    });
  }

  #assignees(): Input {
    const { agents, roles } = this.#config;
    const cannotReply = new Set(roles?.filter((r) => !r.permissions?.includes('conversation.reply')).map((r) => r.id));
    const options = agents.map(({ id, name, deactivated, custom_role = '' }) => ({
      id,
      name,
      hidden: deactivated || cannotReply.has(custom_role),
    }));
    return { ...choice(options), agents: { can_reply: true } };
  }

  #cached(key: string, make: () => Input): Input {
    if (!this.#inputs.has(key)) this.#inputs.set(key, make());
    return this.#inputs.get(key)!;
  }

  #attribute(field: string): Attribute | undefined {
    return this.#config.attributes.find((a) => ATTRIBUTE + a.key === field);
  }

  #fieldInput(field: string): Input {
    const { inboxes, queues, agents, labels } = this.#config;
    switch (field) {
      case 'inbox':
        return choice(inboxes.map((i) => ({ id: i.id, name: i.name, hidden: !canBeChosen(i) })));
      case 'queue':
        return choice(queues.map((q) => ({ id: q.id, name: q.name, hidden: !canBeChosen(q) })));
      case 'agent':
        return {
          ...choice(agents.map(({ id, name, deactivated }) => ({ id, name, hidden: deactivated }))),
          agents: {},
        };
      case 'label':
      case 'customer_label':
        return choice(labels.map(({ id, name, archived }) => ({ id, name, hidden: archived })));
      case 'topic':
        return { suggestions: plain(inboxes.flatMap((i) => i.topics ?? []).map((topic) => topic.name)) };
      case 'language':
        return { suggestions: LANGUAGES.map((id) => ({ id, name: languageName(id) })) };
    }
    const values = this.#fields.find((f) => f.field === field)?.values;
    if (values) return choice(named(field, values));
    const { type, choices = [] } = this.#attribute(field) ?? {};
    if (type === 'choice') return choice(plain(choices));
    if (type === 'checkbox')
      return choice([
        { id: 'true', name: settings('yes') },
        { id: 'false', name: settings('no') },
      ]);
    return type === 'number' || type === 'date' ? { type } : {};
  }
}
