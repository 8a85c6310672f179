const VARIABLE = /\{\{\s*([\w.]+)\s*(?:\|([^{}]*))?\}\}/g;

/** Fills variables in. One without a value gets its fallback; without a fallback it stays, to be filled in by hand. */
export function filled(text: string, values: Readonly<Record<string, string | undefined>>): string {
  return text.replace(
    VARIABLE,
    (all, name: string, fallback?: string) => values[name.toLowerCase()]?.trim() || (fallback?.trim() ?? all),
  );
}

/** The first variable behind a place that still has to be filled in by hand. */
export function unfilled(text: string, from = 0): { from: number; to: number } | undefined {
  const found = [...text.matchAll(VARIABLE)].find((m) => m.index >= from);
  return found && { from: found.index, to: found.index + found[0].length };
}

/** The variables that canned responses and automatic texts can have. */
const KNOWN = /^(customer|agent|queue|inbox|conversation|name)\b/i;

/**
 * Returns the variables that must not reach a customer: all in a text from a canned response, and the known ones in
 * any text. Those in backticks are code.
 */
export function missingVariables(text: string, canned: boolean): string[] {
  const found = [...text.replace(/`[^`]+`/g, '').matchAll(VARIABLE)];
  return [...new Set(found.filter((m) => canned || KNOWN.test(m[1]!)).map((m) => m[0]))];
}
