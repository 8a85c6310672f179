import { type RefObject, useEffect, useEffectEvent } from 'react';
import { colonName, colonWord, emojiFor, emojiNamed, emojis } from './emoji';
import type { Draft } from './useDraft';
import { useSuggestions } from './useSuggestions';

/** Suggests up to six emojis for a colon and the beginning of a name. A name between two colons becomes its emoji. */
export function useEmoji(box: RefObject<HTMLTextAreaElement | null>, draft: Draft) {
  useEffect(() => void emojis(), []);
  const replaceName = useEffectEvent(() => {
    const field = box.current;
    const name = field && field === document.activeElement && colonName(field.value, field.selectionStart);
    const char = name && emojiNamed(name);
    if (!char) return;
    field.setRangeText(char, field.selectionStart - name.length - 2, field.selectionStart, 'end');
    draft.change(field.value);
  });
  useEffect(() => replaceName(), [draft.text]);
  return useSuggestions(box, draft, { word: colonWord, find: emojiFor, text: ([char]) => char, before: 1 });
}
