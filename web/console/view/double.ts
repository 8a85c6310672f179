/**
 * Ignores the second click of a double click if another button has taken the place of the first one, as Resolve does
 * after Pick. Returns a function that ends this.
 */
export function guardDoubleClicks(): () => void {
  let first: Element | null = null;
  const click = (e: MouseEvent) => {
    const button = e.target instanceof Element ? e.target.closest('.btn, .quick') : null;
    if (e.detail === 1) first = button;
    if (e.detail < 2 || button === null || button === first) return;
    e.preventDefault();
    e.stopPropagation();
  };
  window.addEventListener('click', click, true);
  return () => window.removeEventListener('click', click, true);
}
