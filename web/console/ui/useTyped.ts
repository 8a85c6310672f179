import { useCallback, useEffect, useRef, useState } from 'react';
import { useLocation, useSearchParams } from 'react-router';

/** The time after the last key until a text is searched for. */
const TYPED_MS = 300;

/**
 * Returns a function that changes parameters of the address; an empty value removes one. It starts from the browser's
 * address, because the page is drawn later, and a second change before that would undo the first.
 */
export function useChange(): (change: Readonly<Record<string, string>>) => void {
  const [, setSearch] = useSearchParams();
  return useCallback(
    (change) => {
      const next = new URLSearchParams(location.search);
      for (const [name, value] of Object.entries(change)) {
        if (value === '') next.delete(name);
        else next.set(name, value);
      }
      setSearch(next, { replace: true });
    },
    [setSearch],
  );
}

/**
 * Returns the text of a search field, which is kept in the address under this name, and functions to change it and to
 * search at once.
 */
export function useTyped(name: string): [text: string, set: (text: string) => void, now: () => void] {
  const [search] = useSearchParams();
  const change = useChange();
  const at = search.get(name) ?? '';
  const [text, setText] = useState(at);
  // Back, and links to the list, change the address without this field.
  const known = useRef(at);
  useEffect(() => {
    if (at === known.current) return;
    known.current = at;
    setText(at);
  }, [at]);
  const now = useCallback(() => {
    if (text.trim() === known.current) return;
    known.current = text.trim();
    change({ [name]: known.current });
  }, [name, text, change]);
  const { pathname } = useLocation();
  useEffect(() => {
    // After a click on a link, this field exists until the next page is drawn. It must not change that page's address.
    const typedAt = location.pathname;
    const timer = setTimeout(() => location.pathname === typedAt && now(), TYPED_MS);
    return () => clearTimeout(timer);
  }, [now, pathname]);
  return [text, setText, now];
}
