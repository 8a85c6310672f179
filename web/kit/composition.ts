/**
 * Reports whether a key belongs to an input method, such as the Enter that confirms a Japanese word. Safari ends the
 * composition before it sends that Enter, with key code 229.
 */
export function composes(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === 229;
}
