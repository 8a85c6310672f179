import { frameName, REMOVED } from './messages';
import { applyStyles } from './styles';

/** From the script's data- attributes, or from window.parleySettings; a string each. */
export interface Settings {
  key?: string;
  /** Language of launcher and chat; the visitor's own when undefined. */
  locale?: string;
  /** light, dark or auto. */
  theme?: string;
  position?: 'left' | 'right';
  /** Of the launcher, #rrggbb; the inbox's own when undefined. */
  color?: string;
  /** What the chat is called to screen readers. */
  title?: string;
  /** CSS selector of the page's own launcher, which is used instead of ours. */
  launcher?: string;
  /** Stacking order of launcher and frame; above nearly everything when undefined. */
  zIndex?: string;
  /** The domain whose subdomains remember the same visitor. */
  cookieDomain?: string;
}

interface Shown {
  open: boolean;
  unread: number;
  phone: boolean;
  /** Only the page's own launcher, or none. */
  hidden: boolean;
  /** What the chat is called to screen readers, and what the launcher does. */
  name: string;
  label: string;
}

// Values of kit/tokens.css; the page's root does not have them. The icons are drawn by style, the logo by the path of
// kit/icons: pages with trusted types refuse innerHTML, and building them node by node costs more bytes.
const SHEET = `
:host{all:initial!important;--b:#0b6c80;--on:#fff;--z:2147483000;--x:24px;--y:24px}
button,iframe{position:fixed;bottom:var(--y);right:var(--x);z-index:var(--z);border:0}
button{width:60px;height:60px;padding:0;border-radius:50%;background:var(--b);color:var(--on);display:grid;place-items:center;cursor:pointer;outline-offset:3px;box-shadow:0 4px 16px #10202433}
i{width:24px;height:24px;scale:1.5;background:radial-gradient(circle at 8.5px 11.6px,var(--b) 1.2px,#0000 1.3px),radial-gradient(circle at 12px 11.6px,var(--b) 1.2px,#0000 1.3px),radial-gradient(circle at 15.5px 11.6px,var(--b) 1.2px,var(--on) 1.3px);clip-path:path('M4 11.5C4 7.4 7.4 4.5 12 4.5s8 2.9 8 7-3.4 7-8 7c-.9 0-1.7-.1-2.5-.3L5 20l.9-3.6C4.7 15.1 4 13.4 4 11.5z')}
.open i{scale:1;width:11px;height:11px;background:0;clip-path:none;border:solid;border-width:0 2px 2px 0;rotate:45deg;translate:0 -3px}
span:empty,.hidden button,.phone.open button{display:none}
span{position:absolute;top:-2px;right:-2px;min-width:18px;height:18px;padding:0 5px;box-sizing:border-box;border-radius:9px;background:#c32f33;color:#fff;box-shadow:0 0 0 2px #fff;font:600 11px/18px system-ui}
iframe{bottom:calc(74px + var(--y));width:min(24em,100vw - 8px - var(--x));height:min(40em,100vh - 96px - var(--y));border-radius:16px;box-shadow:0 0 0 1px #1020241f,0 16px 40px #10202433;color-scheme:normal}
div:not(.open) iframe{visibility:hidden;opacity:0}
.left button,.left iframe,:host(.left) div:not(.right)>*{right:auto;left:var(--x)}.hidden iframe{bottom:var(--y)}
.phone iframe{inset:0!important;width:100%;height:100dvh;border-radius:0}
`;

/**
 * Draws the launcher at the end of the page; nothing of the page moves. near: the pointer or the focus comes close, the
 * app may be fetched.
 */
export function draw({ key, position, zIndex, launcher }: Settings, toggle: () => void, near: () => void) {
  const host = document.createElement('div');
  host.id = 'parley';
  const root = host.attachShadow({ mode: 'open' });
  applyStyles(root, SHEET);
  const box = document.createElement('div');
  const button = document.createElement('button');
  const badge = document.createElement('span');
  button.setAttribute('aria-haspopup', 'dialog');
  button.append(document.createElement('i'), badge);
  button.onclick = toggle;
  button.onpointerenter = button.onfocus = near;
  box.append(button);
  root.append(box);

  let frame: HTMLIFrameElement | null = null;
  let opener: HTMLElement = button;
  let covered = false;
  let overflow = '';
  const { style } = host;
  if (zIndex) style.setProperty('--z', zIndex);
  // The page may draw its own launcher later, or several: whoever is clicked opens, and gets the focus back.
  function click({ target }: MouseEvent): void {
    const clicked = (target as Element).closest<HTMLElement>(launcher!);
    if (!clicked) return;
    opener = clicked;
    toggle();
  }
  if (launcher) document.addEventListener('click', click);

  return {
    /** Without a colour the product's own holds. */
    tint(brand = ''): void {
      style.setProperty('--b', brand);
      // Near enough to the luminance of WCAG to choose between dark and white; kit/contrast has the exact one.
      const [red, green, blue] = [1, 3, 5].map((i) => (parseInt(brand.slice(i, i + 2), 16) / 255) ** 2.2) as [
        number,
        number,
        number,
      ];
      style.setProperty('--on', 0.21 * red + 0.72 * green + 0.07 * blue > 0.2 ? '#121a1c' : '#fff');
    },
    paint({ open, unread, phone, hidden, name, label }: Shown): void {
      for (const [word, on] of Object.entries({
        open,
        phone,
        hidden,
        left: position === 'left',
        right: position === 'right',
      }))
        box.classList.toggle(word, on);
      badge.textContent = open || !unread ? '' : unread > 99 ? '99+' : `${unread}`;
      button.setAttribute('aria-label', label);
      for (const one of [button, opener]) one.setAttribute('aria-expanded', `${open}`);
      if (frame) frame.title = name;
    },
    /** The frame stands before the launcher, as it is read. */
    frame(src: string): HTMLIFrameElement {
      frame?.remove();
      frame = document.createElement('iframe');
      frame.src = src;
      frame.name = frameName(key);
      box.prepend(frame);
      return frame;
    },
    focus: () => opener.focus({ preventScroll: true }),
    /**
     * Gives the frame the focus again if it has it. Chromium sometimes sends no keys to a frame of another site that got
     * the focus while it was loading, although the frame shows a caret.
     */
    refocus(): void {
      if (!frame || root.activeElement !== frame) return;
      frame.blur();
      frame.focus();
    },
    attach(): Element {
      document.documentElement.append(host);
      return host;
    },
    remove(): void {
      document.removeEventListener('click', click);
      host.dispatchEvent(new Event(REMOVED));
      host.remove();
    },
    /** Full screen: the page behind is out of reach. */
    cover(on: boolean): void {
      if (covered === on) return;
      document.body.inert = covered = on;
      const page = document.documentElement.style;
      [overflow, page.overflow] = [page.overflow, on ? 'hidden' : overflow];
    },
  };
}
