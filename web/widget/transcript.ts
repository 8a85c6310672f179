import { unmarked } from '../kit/markup';
import type { Line, Note, Question } from './lines';
import { stamp } from './format';
import { authorName, t } from './i18n';

/**
 * Returns a conversation as text: one paragraph for each message, with its time and author. Files are listed by name.
 */
export function transcript(title: string, shown: readonly (Line | Note | Question)[]): string {
  const out = [title];
  for (const one of shown) {
    if (one.kind === 'ask') continue;
    if (one.kind === 'note') {
      if (one.at > 0) out.push(`${stamp(one.at)}\n${one.text}`);
      continue;
    }
    const who = one.mine ? t('youSay') : `${one.from ? authorName(one.from) : ''}:`;
    const files = one.files.map((f) => `[${f.name}]`);
    const choices = one.offer?.choices.map((c) => `• ${c.label}`) ?? [];
    const said = `${who} ${[unmarked(one.text), ...files].filter(Boolean).join(' ')}`;
    out.push([stamp(one.at), said, ...choices].join('\n'));
  }
  return `${out.join('\n\n')}\n`;
}
