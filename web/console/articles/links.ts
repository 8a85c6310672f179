// Links to the public pages of articles, for replies and for other articles.
import { ADDRESS } from '../../kit/markup';
import type { Edit } from '../conversation/composer/formatText';
import { address } from '../root';

export interface Link {
  title: string;
  url: string;
}

/** Returns the address of the public articles of an inbox. */
export const helpCentreAddress = (inbox: string): string => `${address()}/articles/${inbox}`;

export const articleAddress = (inbox: string, article: string): string => `${helpCentreAddress(inbox)}/${article}`;

export function linkMarkdown({ title, url }: Link): string {
  // The text of a link can neither look like an address nor contain square brackets.
  if (ADDRESS.test(title)) return `${title} (${url})`;
  return `[${title.replaceAll('[', '(').replaceAll(']', ')')}](${url})`;
}

type Field = Pick<HTMLTextAreaElement, 'value' | 'selectionStart' | 'selectionEnd'>;

/** Links the selected words. Without suitable ones, it inserts the title after the selection. */
export function linkEdit({ value, selectionStart, selectionEnd: to }: Field, link: Link): Edit {
  const selected = value.slice(selectionStart, to);
  const words = selected.trim();
  if (words !== '' && !/[\n[\]]/.test(words)) {
    const text = selected.replace(words, () => linkMarkdown({ title: words, url: link.url }));
    return { from: selectionStart, to, text, select: [text.length, text.length] };
  }
  const space = /[^\s(]/.test(value.charAt(to - 1)) ? ' ' : '';
  const text = space + linkMarkdown(link);
  return { from: to, to, text, select: [text.length, text.length] };
}
