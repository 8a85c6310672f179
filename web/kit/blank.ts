/**
 * Reports whether a text has no visible character: only white space and invisible characters. The server has the same
 * rule (spelling.Blank).
 */
export function blank(text: string): boolean {
  return /^[\s\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]*$/u.test(text);
}

/**
 * Returns a message without the white space around it, which would make it look crooked. The first of several lines
 * keeps its indentation, because the others have theirs.
 */
export function trimmed(text: string): string {
  const whole = text.replace(/^(?:[^\S\n]*\n)+/, '').trimEnd();
  return whole.includes('\n') ? whole : whole.trimStart();
}
