/**
 * The name of a file in two parts: one that may be shortened, and the last letters with the extension, which are always
 * shown.
 */
export function splitFileName(name: string): [string, string] {
  const chars = [...name];
  const keep = chars.length > 16 ? 10 : 0;
  return [chars.slice(0, chars.length - keep).join(''), chars.slice(chars.length - keep).join('')];
}
