/**
 * Leaves keys to an input method while it composes a word. All handlers of the page then see the key "Process", as
 * browsers on Windows report it, and not the Enter that confirms a Japanese word or the Escape that cancels it. Safari
 * ends the composition before it sends that key, with key code 229.
 */
export function respectInputMethods(): void {
  const rename = (event: KeyboardEvent) => {
    if (!event.isComposing && event.keyCode !== 229) return;
    // The input method has had the key already. Chromium would go on to empty the whole search field.
    if (event.key === 'Escape' && (event.target as HTMLInputElement).type === 'search') event.preventDefault();
    Object.defineProperty(event, 'key', { value: 'Process' });
  };
  window.addEventListener('keydown', rename, true);
}

/** The keys of a US keyboard beside letters and digits, without and with Shift. */
const PUNCTUATION: Record<string, string> = {
  Backquote: '`~',
  BracketLeft: '[{',
  BracketRight: ']}',
  Comma: ',<',
  Period: '.>',
  Quote: `'"`,
  Semicolon: ';:',
  Slash: '/?',
};

/** Letters, digits and marks of other scripts, and the Arabic question mark and comma. */
const NON_LATIN = /^(?![\p{ASCII}\p{Script=Latin}µ²])[\p{L}\p{M}\p{N}؟،]/u;

/**
 * Returns the key for a shortcut. A character of another script counts as the one that a US keyboard has in its place.
 * Latin layouts keep their own, so that Z is where a German or French keyboard shows it.
 */
export function shortcutKey({ key, code = '', shiftKey }: { key: string; code?: string; shiftKey: boolean }): string {
  if (!NON_LATIN.test(key)) return key;
  return /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? PUNCTUATION[code]?.[Number(shiftKey)] ?? key;
}
