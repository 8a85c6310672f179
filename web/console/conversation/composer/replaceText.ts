import type { Edit } from './formatText';

const MANY_LINES = 50;

/** Applies an edit to a text field as if it had been typed, so that Ctrl+Z undoes it. */
export function replaceText(field: HTMLTextAreaElement, { from, to, text, select }: Edit): void {
  if (field.readOnly) return;
  field.focus({ preventScroll: true });
  field.setSelectionRange(from, to);
  if (document.activeElement !== field) {
    // Behind a dialog the field cannot get the focus, and the command would type into the dialog.
    field.setRangeText(text);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  } else if (text.split('\n').length > MANY_LINES) {
    insertManyLines(field, text);
  } else if (text !== field.value.slice(from, to)) {
    document.execCommand(text === '' ? 'delete' : 'insertText', false, text);
  }
  field.setSelectionRange(from + select[0], from + select[1]);
}

/** In Chromium, insertText takes seconds for 800 lines, and insertHTML a tenth of a second. */
function insertManyLines(field: HTMLTextAreaElement, text: string): void {
  const { value, selectionStart, selectionEnd } = field;
  const wanted = value.slice(0, selectionStart) + text + value.slice(selectionEnd);
  document.execCommand('insertHTML', false, text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'));
  if (field.value === wanted) return;
  // Not every browser supports that command in a text field.
  field.select();
  document.execCommand('insertText', false, wanted);
}
