import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';
import type { Key } from './model/config';
import { fieldId } from './paths';

/** Settings that are edited with the control of another one. */
const EDITED_WITH: Record<string, string> = {
  anonymous: 'form',
  custom_role: 'role',
  form_required: 'form',
  no_form: 'form',
  ticket_required: 'ticket_form',
};

/** Id of the field to focus once its page is shown; '' if there is none. */
let wanted = '';

/** Focuses the name of a new object when its page opens. */
export function nameFirst(key: Key): void {
  wanted = fieldId(key, 'name');
}

/** Opens the folded group that contains the element. */
export function unfold(element: Element | null): void {
  element?.closest('details.fold')?.setAttribute('open', '');
}

/** Unfolds a field or a section, scrolls to it and gives it the focus. */
export function reveal(element: HTMLElement): void {
  unfold(element);
  const isGroup = element.matches('section, details');
  element.scrollIntoView({ block: isGroup || element.offsetHeight > innerHeight / 2 ? 'start' : 'center' });
  (element.querySelector<HTMLElement>(':scope > summary') ?? element).focus({ preventScroll: true });
}

/**
 * Reveals the field or the section that the address names after `#`, once for each navigation, as soon as the page
 * shows it. of is the object that the page edits.
 */
export function useReveal(of: Key | undefined): void {
  const { hash, key: visit } = useLocation();
  const revealed = useRef('');
  useEffect(() => {
    const named = hash.slice(1);
    const ids = named && revealed.current !== visit ? [of && fieldId(of, EDITED_WITH[named] ?? named), named] : [];
    const element = [wanted, ...ids].map((id) => id && document.getElementById(id)).find(Boolean);
    if (!element) return;
    [wanted, revealed.current] = ['', visit];
    reveal(element);
  });
}
