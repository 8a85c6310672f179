import type { components } from '../../client/gen/api';
import { baseLanguage } from '../../kit/locale';

export type Template = components['schemas']['Template'];

/** The text of a template with the values that are entered. The other parameters keep their placeholders. */
export const preview = (text: string, values: Record<string, string>): string =>
  text.replace(/\{\{([\w.]+)\}\}/g, (placeholder, name: string) => values[name] || placeholder);

/** Puts the templates in the customer's language first. Meta writes pt_BR for pt-BR. */
export function byLanguage(templates: Template[], language = ''): Template[] {
  const other = (one: Template) => Number(baseLanguage(one.language) !== baseLanguage(language));
  return templates.toSorted((a, b) => other(a) - other(b));
}
