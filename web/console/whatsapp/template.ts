import type { components } from '../../client/gen/api';

export type Template = components['schemas']['Template'];

/** The text of a template with the values that are entered. The other parameters keep their placeholders. */
export const preview = (text: string, values: Record<string, string>): string =>
  text.replace(/\{\{([\w.]+)\}\}/g, (placeholder, name: string) => values[name] || placeholder);

/** Puts the templates in the customer's language first. Meta writes pt_BR for pt-BR. */
export function byLanguage(templates: Template[], language = ''): Template[] {
  const base = (tag: string) => tag.split(/[-_]/)[0];
  const other = (one: Template) => Number(base(one.language) !== base(language));
  return templates.toSorted((a, b) => other(a) - other(b));
}
