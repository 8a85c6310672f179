import { unmarked } from '../kit/markup';
import type { Line, Note, Question } from './lines';
import { stamp } from './format';
import { t } from './i18n';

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
    const who = one.mine ? t('youSay') : `${one.from?.name ?? ''}:`;
    const files = one.files.map((f) => `[${f.name}]`);
    out.push([`${stamp(one.at)}`, `${who} ${[unmarked(one.text), ...files].filter(Boolean).join(' ')}`].join('\n'));
  }
  return `${out.join('\n\n')}\n`;
}
