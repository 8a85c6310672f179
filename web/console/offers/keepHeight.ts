import { REST_MS } from '../lists/useStableRows';

/**
 * Keeps the height of box while the pointer moves in the list below it, so that the rows stay where they are. If its
 * content needs more room meanwhile, it is drawn over the end of the list that is further from the pointer.
 * Returns a function that ends this.
 */
export function keepHeight(box: HTMLElement): () => void {
  const pane = box.parentElement!;
  const content = box.firstElementChild as HTMLElement;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let y = 0;
  const release = () => {
    // Somebody who is about to press a button of the content keeps it in place too.
    if (box.dataset.over && content.matches(':hover')) return void (timer = setTimeout(release, REST_MS));
    timer = undefined;
    box.style.height = '';
    delete box.dataset.over;
  };
  const point = (e: PointerEvent) => {
    if (e.pointerType === 'touch' || box.contains(e.target as Node)) return;
    const { bottom, height } = box.getBoundingClientRect();
    if (e.clientY < bottom) return;
    y = e.clientY;
    if (timer === undefined) box.style.height = `${height}px`;
    clearTimeout(timer);
    timer = setTimeout(release, REST_MS);
  };
  const sizes = new ResizeObserver(() => {
    if (timer === undefined) return;
    if (content.offsetHeight <= box.offsetHeight) delete box.dataset.over;
    else
      box.dataset.over ??=
        y < (box.getBoundingClientRect().top + pane.getBoundingClientRect().bottom) / 2 ? 'end' : 'start';
  });
  sizes.observe(content);
  pane.addEventListener('pointermove', point);
  pane.addEventListener('pointerdown', point);
  return () => {
    sizes.disconnect();
    clearTimeout(timer);
    pane.removeEventListener('pointermove', point);
    pane.removeEventListener('pointerdown', point);
  };
}
