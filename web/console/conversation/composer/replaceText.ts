import type { Edit } from './formatText';

/** Applies an edit to a text field as if it had been typed, so that Ctrl+Z undoes it. */
export function replaceText(field: HTMLTextAreaElement, { from, to, text, select }: Edit): void {
  if (field.readOnly) return;
  field.focus({ preventScroll: true });
  field.setSelectionRange(from, to);
  if (document.activeElement !== field) {
    // Behind a dialog the field cannot get the focus, and the command would type into the dialog.
    field.setRangeText(text);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  } else if (text !== field.value.slice(from, to)) {
    document.execCommand(text === '' ? 'delete' : 'insertText', false, text);
  }
  field.setSelectionRange(from + select[0], from + select[1]);
}
