import { loadEmojis } from '../kit/emojilist';
import { showEmojis } from '../kit/emojipicker';
import { i18n } from './i18n';

/** Shows the emoji in an empty element until one is chosen, Escape is pressed or the focus leaves it. */
export async function openEmojis(host: HTMLElement, label: string, pick: (char: string) => void): Promise<void> {
  if (host.firstChild) return;
  const list = await loadEmojis(i18n.locale);
  const box = Object.assign(document.createElement('div'), { className: 'pop emo', tabIndex: -1 });
  box.setAttribute('role', 'dialog');
  box.setAttribute('aria-label', label);
  host.replaceChildren(box);
  const close = () => host.replaceChildren();
  showEmojis(box, list, (char) => {
    close();
    pick(char);
  });
  box.addEventListener('keydown', (e) => {
    if (e.key !== 'Escape') return;
    e.stopPropagation(); // otherwise the chat would close
    close();
    pick('');
  });
  // Safari does not focus a button that is clicked.
  box.addEventListener('mousedown', (e) => (e.target as Element).closest('button') && e.preventDefault());
  box.addEventListener('focusout', (e) => !box.contains(e.relatedTarget as Node | null) && close());
}
