import { post } from '@parley/client';
import { type ClipboardEvent, useRef, useState } from 'react';
import { blank } from '../../kit/blank';
import { replaceText } from '../conversation/composer/replaceText';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { t } from './locales';
import { addLosses, type Loss } from './losses';
import { inCodeBlock, movedTo, pasted } from './markdown';

/** Code editors also copy HTML, but only coloured spans. Their text may be Markdown already. */
const FORMATTED = [
  'h1, h2, h3, h4, h5, h6, p, a, b, strong, i, em, li, table, img, code, blockquote',
  // A part of a line has no paragraph, but its plain text may say something else.
  'sup, sub, s, strike, del, math, font[face], .TextRun, [style*="mso-"], [style*="dings" i]',
  '[style*="family:Symbol" i], [style*="family: Symbol" i]',
].join();

/**
 * Returns the paste handler of the text field. Formatted text is inserted as plain text first,
 * and is replaced when the server has converted it. So a failure loses nothing, and Ctrl+Z leads
 * back to the plain text.
 */
export function usePaste(addPictures: (files: File[]) => void, onConverting: (on: boolean) => void) {
  const { access } = useLive();
  const [status, setStatus] = useState('');
  const [losses, setLosses] = useState<Loss[]>([]);
  const pending = useRef(0);

  async function convert(field: HTMLTextAreaElement, html: string, from: number, to: number) {
    const before = field.value;
    pending.current++;
    onConverting(true);
    setStatus(t('pasteConverting'));
    try {
      const answer = await post(access, 'convert_article', { html }, AbortSignal.timeout(60_000));
      const start = movedTo(before, field.value, from, to);
      if (start < 0) return setStatus(t('pasteEdited'));
      if (!blank(answer.text)) replacePasted(field, start, start + to - from, answer.text);
      setLosses((earlier) => addLosses(earlier, answer));
      setStatus('');
    } catch (failure) {
      setStatus(t('pastePlain', { why: refusal(failure).said }));
    } finally {
      pending.current--;
      onConverting(pending.current > 0);
    }
  }

  function onPaste(event: ClipboardEvent<HTMLTextAreaElement>) {
    const { currentTarget: field, clipboardData: data } = event;
    if (field.readOnly) return;
    setStatus('');
    const html = data.getData('text/html');
    const { body } = new DOMParser().parseFromString(html, 'text/html');
    // A word processor copies its text together with a picture of that text.
    if (data.files.length > 0 && blank(body.textContent)) {
      event.preventDefault();
      addPictures([...data.files]);
      return;
    }
    const { selectionStart: from, selectionEnd: to } = field;
    if (!body.querySelector(FORMATTED) || inCodeBlock(field.value, from)) return;
    event.preventDefault();
    const text = data.getData('text/plain').replace(/\r\n?/g, '\n');
    replaceText(field, { from, to, text, select: [text.length, text.length] });
    void convert(field, html, from, from + text.length);
  }

  return { onPaste, status, losses, dismissLosses: () => setLosses([]) };
}

/** Keeps the focus and the caret where they are if the author has moved on. */
function replacePasted(field: HTMLTextAreaElement, from: number, to: number, markdown: string) {
  const focused = document.activeElement as HTMLElement | null;
  const { selectionStart, selectionEnd } = field;
  const edit = pasted(field.value, from, to, markdown);
  const moved = (at: number) => (at <= from ? at - from : edit.text.length + Math.max(0, at - to));
  if (selectionStart !== to) edit.select = [moved(selectionStart), moved(selectionEnd)];
  replaceText(field, edit);
  focused?.focus({ preventScroll: true });
}
