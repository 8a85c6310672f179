/** The elements outside of dialogs, menus and toasts that had the focus last, the newest first, each with its pane. */
let recent: { control: HTMLElement; pane: HTMLElement | null }[] = [];

const PANE = '[data-pane], main';

/** Remembers where the focus was, and restores it if Escape removes its element. */
export function trackFocus(): void {
  document.addEventListener('focusin', ({ target: control }) => {
    if (control instanceof HTMLElement && !control.closest('dialog, .popover, .toast, input.ahead'))
      recent = [{ control, pane: control.closest<HTMLElement>(PANE) }, ...recent.slice(0, 1)];
  });
  document.addEventListener('keydown', (e) => e.key === 'Escape' && restoreFocus(), true);
}

/**
 * Gives the focus to the last control or its pane if nothing has it in a moment. It looks a second time, because the
 * server's answer may remove the control. Text fields are left out: letters that are meant as commands could be sent.
 */
export function restoreFocus(): void {
  const restore = () => {
    const lost = () => document.activeElement === document.body;
    for (const { control, pane } of recent) {
      if (lost() && !control.matches('input, textarea')) control.focus({ preventScroll: true });
      if (lost() && pane?.isConnected) focusPane(pane);
    }
    const main = document.querySelector('main');
    if (lost() && main) focusPane(main);
  };
  for (const ms of [50, 600]) setTimeout(restore, ms);
}

/** Focuses the pane that contains an element. Shortcuts work there, and screen readers keep their place. */
export function focusPane(inside: Element): void {
  const pane = inside.closest<HTMLElement>(PANE);
  if (!pane) return;
  if (!pane.hasAttribute('tabindex')) {
    pane.tabIndex = -1;
    // Otherwise each later click into the pane would focus it.
    pane.addEventListener('blur', () => pane.removeAttribute('tabindex'), { once: true });
  }
  pane.focus({ preventScroll: true });
}
