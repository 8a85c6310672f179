import { Refusal } from '@parley/client';
import type { components } from '../../client/gen/api';
import { t } from './locales';

type Tool = components['schemas']['Tool'];

/** A JSON schema. The form changes single keywords, and so keeps all those that it does not know. */
type Keywords = Record<string, unknown>;

export interface ParameterDraft {
  name: string;
  required: boolean;
  /** JSON Schema also allows true and false. */
  schema: Keywords | boolean;
}

/** A tool as it is typed. Parameters are a list, because a name may be empty or taken meanwhile. */
export interface ToolDraft extends Required<Omit<Tool, 'parameters' | 'changes'>> {
  /** It is undefined until the administrator has said whether the tool changes something. */
  changes: boolean | undefined;
  /** The stored schema with the typed title. `parameters` replace its properties. */
  schema: Keywords;
  parameters: ParameterDraft[];
}

/** The types that the form offers. */
export const TYPES = ['string', 'integer', 'number', 'boolean'];

const requiredOf = (schema: Keywords) => (schema.required ?? []) as string[];

function parametersOf(schema: Keywords): ParameterDraft[] {
  const properties = (schema.properties ?? {}) as Record<string, ParameterDraft['schema']>;
  const required = requiredOf(schema);
  return Object.entries(properties).map(([name, own]) => ({ name, required: required.includes(name), schema: own }));
}

export function toolDraft(tool?: Tool): ToolDraft {
  const schema = (tool?.parameters ?? { type: 'object', properties: {} }) as Keywords;
  return {
    name: tool?.name ?? '',
    description: tool?.description ?? '',
    url: tool?.url ?? '',
    public: tool?.public ?? false,
    changes: tool && (tool.changes ?? false), // release 0.6 leaves out false
    approval: tool?.approval ?? false,
    schema,
    parameters: parametersOf(schema),
  };
}

export const newParameter = (): ParameterDraft => ({ name: '', required: true, schema: { type: 'string' } });

export const keywordsOf = (schema: Keywords | boolean): Keywords => (typeof schema === 'object' ? schema : {});

/** Returns a schema with one keyword changed. An empty text removes it. */
export function withKeyword(schema: Keywords | boolean, keyword: string, text: string): Keywords {
  const changed = { ...keywordsOf(schema), [keyword]: text };
  if (text === '') delete changed[keyword];
  return changed;
}

/** Returns the part of a schema that has no field in the form, as JSON; '' if there is none. */
export function otherKeywords(schema: Keywords | boolean, shown: readonly string[]): string {
  if (typeof schema === 'boolean') return String(schema);
  const others = Object.entries(schema).filter(([keyword]) => !shown.includes(keyword));
  return others.length > 0 ? JSON.stringify(Object.fromEntries(others)) : '';
}

/** Returns the parameters without the spaces around typed names. A stored name stays as it is. */
function trimmed({ schema, parameters }: ToolDraft): ParameterDraft[] {
  const stored = parametersOf(schema).map((p) => p.name);
  return parameters.map((p) => (stored.includes(p.name) ? p : { ...p, name: p.name.trim() }));
}

function schemaOf(draft: ToolDraft): Keywords {
  const { schema } = draft;
  const parameters = trimmed(draft);
  const stored = parametersOf(schema);
  if (JSON.stringify(parameters) === JSON.stringify(stored)) return schema;
  const withoutRow = requiredOf(schema).filter((name) => !stored.some((p) => p.name === name));
  const required = [...parameters.filter((p) => p.required).map((p) => p.name), ...withoutRow];
  return {
    ...schema,
    properties: Object.fromEntries(parameters.map((p) => [p.name, p.schema])),
    required: required.length > 0 ? [...new Set(required)] : undefined,
  };
}

function toolOf(draft: ToolDraft): Tool {
  const { name, description, url, changes } = draft;
  const approval = changes === true && draft.approval;
  return { name, description, url, public: draft.public, changes, approval, parameters: schemaOf(draft) };
}

/**
 * Returns the tools of `put_bot`. It throws a Refusal for a parameter that has no name of its own, and for a tool
 * that does not say whether it changes something.
 */
export function toolsBody(drafts: readonly ToolDraft[]): Tool[] {
  return drafts.map((draft, i) => {
    const names = trimmed(draft).map((p) => p.name);
    const bad = names.findIndex((name, j) => name.trim() === '' || names.indexOf(name) < j);
    if (bad >= 0) {
      const field = `tools[${i}].parameters[${bad}].name`;
      throw new Refusal({ code: 'invalid', message: t('parameterNeedsName'), details: { field } });
    }
    if (draft.changes === undefined) {
      const field = `tools[${i}].changes`;
      throw new Refusal({ code: 'invalid', message: t('toolEffectNeeded'), details: { field } });
    }
    return toolOf(draft);
  });
}

/**
 * Returns the tools of `put_bot`, or undefined if they were not edited, which keeps the stored ones. `before` is what
 * the edit began with. The list is saved as a whole, so it throws a Refusal if someone else has changed it since then.
 */
export function editedTools(
  drafts: readonly ToolDraft[],
  before: readonly ToolDraft[] | undefined,
  stored: readonly ToolDraft[],
): Tool[] | undefined {
  if (!before) return undefined;
  const isStored = (tools: readonly ToolDraft[]) =>
    JSON.stringify(tools.map(toolOf)) === JSON.stringify(stored.map(toolOf));
  if (!isStored(before) && !isStored(drafts))
    throw new Refusal({ code: 'invalid', message: t('toolsChangedMeanwhile') });
  return toolsBody(drafts);
}

/** Gives the tools of an earlier version, which has no addresses, those of the typed or stored tools of the same name. */
export function withPresentUrls(
  earlier: readonly Tool[],
  typed: readonly ToolDraft[],
  stored: readonly Tool[],
): Tool[] {
  const present = [...typed, ...stored].filter(({ url }) => url);
  return earlier.map((tool) => ({ ...tool, url: present.find(({ name }) => name === tool.name)?.url ?? '' }));
}
