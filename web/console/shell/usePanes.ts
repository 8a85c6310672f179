import { useCommand } from '../keyboard/KeyListener';

/** F6 and Shift+F6 move the focus through the visible panes and the toast. */
export function usePanes(): void {
  const step = (by: number) => () => {
    const all = [...document.querySelectorAll<HTMLElement>('[data-pane]')].filter(
      (p) => p.offsetParent !== null || getComputedStyle(p).position === 'fixed',
    );
    if (all.length === 0) return false;
    const at = all.findLastIndex((p) => p.contains(document.activeElement));
    for (let i = 1; i <= all.length; i++) {
      const pane = all[(at + by * i + (at < 0 && by < 0 ? 1 : 0) + all.length * 2) % all.length]!;
      if (enter(pane)) return true;
    }
    return false;
  };
  useCommand('pane', step(1));
  useCommand('paneBack', step(-1));
}

/**
 * Focuses the most useful element of a pane: the selected row, the text field or the first element that can have the
 * focus.
 */
function enter(pane: HTMLElement): boolean {
  const best =
    pane.querySelector<HTMLElement>('[aria-current=true], [aria-current=page], textarea') ??
    pane.querySelector<HTMLElement>('a[href], button:not(:disabled), input, [tabindex="0"]');
  best?.focus();
  return best !== null && document.activeElement === best;
}
