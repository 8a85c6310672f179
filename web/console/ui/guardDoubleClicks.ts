/**
 * Ignores the second click of a double click if another button has taken the place of the first one, as Resolve does
 * after Pick. After an item of a menu it is ignored wherever it lands: the menu may have become shorter, and a press
 * beside it would close it. Returns a function that ends this.
 */
export function guardDoubleClicks(): () => void {
  let first: Element | null = null;
  const guard = (e: MouseEvent) => {
    const button = e.target instanceof Element ? e.target.closest('.btn, .quick, .pmenu-item') : null;
    if (e.detail === 1 && e.type === 'click') first = button;
    const replaced = e.type === 'click' && button !== null && button !== first;
    if (e.detail < 2 || !(replaced || first?.matches('.pmenu-item'))) return;
    e.preventDefault();
    e.stopPropagation();
  };
  const types = ['mousedown', 'click'] as const;
  for (const type of types) window.addEventListener(type, guard, true);
  return () => types.forEach((type) => window.removeEventListener(type, guard, true));
}
