import { type Emojis, findEmojis, tint, TONES } from './emojilist';
import './emojipicker.css';

/**
 * Buttons that are added at a time: those on screen at first, and more when somebody scrolls. All at once take 200 ms.
 */
const SOME = 64;

/** The chosen colour of the skin. */
let tone = 0;

/**
 * Shows emoji with a search field in an element. The arrow keys move between them, and Enter in the search field takes
 * the first one.
 */
export function showEmojis(
  box: HTMLElement,
  { all, tinted, find, none, skin }: Emojis,
  pick: (char: string) => void,
): void {
  const head = document.createElement('p');
  const field = document.createElement('input');
  const hand = document.createElement('button');
  const grid = document.createElement('div');
  Object.assign(field, { type: 'search', className: 'in', placeholder: find });
  field.setAttribute('aria-label', find);
  let rest: [char: string, name: string][] = [];
  const more = () => {
    const next = rest.splice(0, SOME).map(([char, name]) => {
      const button = Object.assign(document.createElement('button'), {
        type: 'button',
        textContent: char,
        title: name,
        tabIndex: -1,
        onclick: () => pick(char),
      });
      button.setAttribute('aria-label', name);
      return button;
    });
    grid.append(...next);
  };
  const show = () => {
    rest = findEmojis(all, field.value).map(([char, name]) => [
      tinted.has(char) ? tint(char, TONES[tone]!) : char,
      name!,
    ]);
    grid.replaceChildren(...(rest.length > 0 ? [] : [none]));
    more();
    grid.scrollTop = 0;
    if (grid.firstElementChild) (grid.firstElementChild as HTMLElement).tabIndex = 0;
  };
  const paint = () => {
    hand.textContent = tint('✋', TONES[tone]!);
    show();
  };
  Object.assign(hand, { type: 'button', title: skin, onclick: () => ((tone = (tone + 1) % TONES.length), paint()) });
  hand.setAttribute('aria-label', skin);
  field.oninput = show;
  grid.onscroll = () => grid.scrollTop + 2 * grid.clientHeight > grid.scrollHeight && more();
  box.onkeydown = (e) => {
    if (document.activeElement === hand) return;
    const buttons = [...grid.querySelectorAll('button')];
    const at = buttons.indexOf(document.activeElement as HTMLButtonElement);
    const top = buttons[0]?.offsetTop;
    const columns = buttons.filter((b) => b.offsetTop === top).length;
    const ahead = getComputedStyle(grid).direction === 'rtl' ? -1 : 1;
    const step = { ArrowDown: at < 0 ? 1 : columns, ArrowUp: -columns, ArrowRight: ahead, ArrowLeft: -ahead }[e.key];
    if (at < 0 && e.key === 'Enter') buttons[0]?.click();
    else if (step === undefined || (at < 0 && e.key !== 'ArrowDown')) return;
    else if (at + step < 0) field.focus();
    else buttons[at + step]?.focus();
    e.preventDefault();
  };
  paint();
  head.append(field, hand);
  box.replaceChildren(head, grid);
  // The keyboard of a phone would cover the emoji.
  if (!matchMedia('(pointer: coarse)').matches) field.focus();
}
