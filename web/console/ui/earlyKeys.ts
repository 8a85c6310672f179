import { t } from '../i18n';

let held: { field: HTMLInputElement; before: HTMLElement | null } | undefined;

/**
 * Gives the focus to a temporary field while the code of a sheet is loading. What is typed meanwhile would otherwise
 * be read as commands, or go into the reply. Escape calls cancel.
 */
export function holdKeys(cancel: () => void): void {
  // On a touch screen the field would open the keyboard.
  if (held || matchMedia('(pointer: coarse)').matches) return;
  const field = Object.assign(document.createElement('input'), { className: 'ahead', dir: 'auto', placeholder: ' ' });
  field.setAttribute('aria-label', t('notLoadedYet'));
  field.addEventListener('keydown', (e) => {
    e.stopPropagation();
    if (e.key === 'Escape') cancel();
  });
  held = { field, before: document.activeElement as HTMLElement | null };
  (document.querySelector('main') ?? document.body).append(field);
  field.focus({ preventScroll: true });
}

/** Removes the temporary field, returns the focus to where it was, and returns what was typed. */
export function releaseKeys(): string {
  if (!held) return '';
  const { field, before } = held;
  held = undefined;
  if (document.activeElement === field) before?.focus({ preventScroll: true });
  field.remove();
  return field.value;
}
