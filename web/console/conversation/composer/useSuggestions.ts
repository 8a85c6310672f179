import { type KeyboardEvent, type RefObject, useEffect, useEffectEvent, useId, useState } from 'react';
import type { Draft } from './useDraft';

interface Source<T> {
  /** Returns the word at the cursor that the list completes, or null. */
  word: (text: string, cursor: number) => string | null;
  find: (word: string) => readonly T[];
  /** The text that stands for a choice. */
  text: (choice: T) => string;
  /** How many characters before the word a choice replaces too. */
  before: number;
}

/** Connects a text field with the list of suggestions that is open, for screen readers. */
export function useListbox(box: RefObject<HTMLTextAreaElement | null>, id: string, at: number, open: boolean) {
  useEffect(() => {
    const field = box.current;
    if (!field || !open) return;
    const active = at >= 0 && { 'aria-activedescendant': `${id}-${at}` };
    const names = { 'aria-controls': id, 'aria-autocomplete': 'list', ...active };
    for (const [name, value] of Object.entries(names)) field.setAttribute(name, value);
    return () => Object.keys(names).forEach((name) => field.removeAttribute(name));
  }, [box, id, at, open]);
}

/** A list of suggestions that opens while somebody types, with its keys. Escape closes it until the word changes. */
export function useSuggestions<T>(
  box: RefObject<HTMLTextAreaElement | null>,
  draft: Pick<Draft, 'text' | 'change'>,
  { word: wordAt, find, text, before }: Source<T>,
  on = true,
) {
  const id = useId();
  const [word, setWord] = useState<string | null>(null);
  const [at, setAt] = useState(0);
  const [gone, setGone] = useState<string | null>(null);
  const list = word === null || word === gone ? [] : find(word);
  useListbox(box, id, at, list.length > 0);
  const typed = () => {
    const field = box.current;
    return on && field && field.selectionStart === field.selectionEnd
      ? wordAt(field.value, field.selectionStart)
      : null;
  };
  const look = () => {
    const next = typed();
    if (next !== word) void (setWord(next), setAt(0), setGone(null));
  };
  const onText = useEffectEvent(look);
  useEffect(() => onText(), [draft.text, on]);
  const pick = (choice: T) => {
    const field = box.current;
    const now = typed();
    if (!field || now === null) return;
    field.setRangeText(`${text(choice)} `, field.selectionStart - now.length - before, field.selectionStart, 'end');
    draft.change(field.value);
    setWord(null);
  };
  /** Returns true if the list has handled the key. */
  const keys = (e: KeyboardEvent): boolean => {
    // When somebody types fast, the text field is ahead of the rendered list.
    const now = typed();
    const choices = now === word ? list : now === null ? [] : find(now);
    if (choices.length === 0) return false;
    if (e.key === 'ArrowDown' || e.key === 'ArrowUp')
      setAt((at + (e.key === 'ArrowDown' ? 1 : -1) + choices.length) % choices.length);
    else if ((e.key === 'Enter' && !e.shiftKey && !e.ctrlKey && !e.metaKey) || e.key === 'Tab')
      pick((now === word && choices[at]) || choices[0]!);
    else if (e.key === 'Escape') setGone(word);
    else return false;
    e.preventDefault();
    e.stopPropagation();
    return true;
  };
  return { id, word, list, at, look, keys, pick, close: () => setWord(null) };
}
