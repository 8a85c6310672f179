import { number } from '../i18n';
import { codePoints } from './article';
import { t } from './locales';

/** Shows the length of a text near its limit. Unlike maxLength, it cuts nothing off a pasted text. */
export function LengthHint({ text, limit }: { text: string; limit: number }) {
  const length = codePoints(text);
  if (length < limit * 0.9) return null;
  const over = length > limit;
  return (
    <p className={over ? 't-bad' : 'hint'} role={over ? 'alert' : undefined}>
      {t(over ? 'articleTooLong' : 'articleLength', { n: number(length), limit: number(limit) })}
    </p>
  );
}
