/** A string with the colon that makes it a key, a bracket, a comma, or white space. */
const TOKEN = /"((?:[^"\\]|\\.)*)"(\s*:)?|[{[\]},]|\s+/g;

function isObject(text: string): boolean {
  try {
    JSON.parse(text);
    return text.startsWith('{');
  } catch {
    return false;
  }
}

/**
 * Returns a line for each argument of a call. Values stay as they are sent: parsing would round large numbers.
 * With `labels`, a line reads as the customer has confirmed it: with the parameter's title, and without quotes.
 * A text that is no JSON object is not changed.
 */
export function argumentLines(text: string, labels?: readonly { name: string; title: string }[]): string {
  if (!isObject(text)) return text;
  let depth = 0;
  const fields = text.trimEnd().slice(1, -1);
  const lines = fields.replace(TOKEN, (token, content: string | undefined, colon: string | undefined) => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    if (depth > 0) return token;
    if (colon) return `${labels?.find(({ name }) => name === content)?.title ?? content}: `;
    if (labels && content?.trim()) return content;
    return token === ',' ? '\n' : token.trim();
  });
  return lines || text;
}
