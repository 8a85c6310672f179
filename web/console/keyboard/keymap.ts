import { shortcutKey } from '../../kit/keys';
import { t } from '../i18n';
import type { Prefs } from '../session/prefs';
import { type Command, command, COMMANDS } from './commands';

/** The relevant properties of a key event. */
export interface Press {
  key: string;
  code?: string;
  ctrlKey: boolean;
  metaKey: boolean;
  shiftKey: boolean;
  altKey: boolean;
  getModifierState?: (name: string) => boolean;
}

const NAMES: Record<string, string> = {
  Escape: 'Esc',
  ArrowUp: 'Up',
  ArrowDown: 'Down',
  ArrowLeft: 'Left',
  ArrowRight: 'Right',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
  ' ': 'Space',
};

/**
 * A key event in the notation of the registry, such as `Mod+Shift+Y`; null if it cannot be a command. Alt produces
 * letters on many layouts and AltGr on all, so neither is a modifier. Shift counts only for letters and named keys,
 * because `?` needs it on some layouts only. key is the character that counts.
 */
export function stroke(e: Press, mac: boolean, key = shortcutKey(e)): string | null {
  const letter = /^\p{L}$/u.test(key);
  const graph = e.getModifierState?.('AltGraph') ?? false;
  if (e.altKey && (!graph || letter || key.length > 1)) return null;
  const mod = !graph && (mac ? e.metaKey : e.ctrlKey);
  if (!graph && (mac ? e.ctrlKey : e.metaKey)) return null;
  if (/^(Shift|Control|Meta|Alt|AltGraph|CapsLock|Dead|Process|Unidentified)$/.test(key)) return null;
  const name = NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);
  const shift = e.shiftKey && (letter || key.length > 1);
  return `${mod ? 'Mod+' : ''}${shift ? 'Shift+' : ''}${name}`;
}

/** A key that types a character when a text field has the focus. */
export function single(key: string): boolean {
  const first = key.split(' ')[0]!.replace(/^Shift\+/, '');
  return [...first].length === 1;
}

/** Browsers use these keys themselves, wherever the focus is. */
const RESERVED = new Set([
  'Mod+N',
  'Mod+T',
  'Mod+W',
  'Mod+Shift+N',
  'Mod+Shift+P',
  'Mod+Shift+T',
  'Mod+Shift+W',
  'Mod+Q',
  'Mod+L',
  'Mod+R',
  'F5',
  'F11',
  'F12',
  'Tab',
  'Shift+Tab',
  'Enter',
  'Space',
  'Esc',
  'F6',
  'Shift+F6',
  'Up',
  'Down',
  'Left',
  'Right',
]);

/** The registry with an agent's own keys. */
export class Keymap {
  #prefs: () => Prefs;

  constructor(prefs: () => Prefs) {
    this.#prefs = prefs;
  }

  /** The current key of a command; '' = none. */
  keyOf(id: string): string {
    return this.#prefs().keys[id] ?? command(id).key;
  }

  /** The notation of a key event. A character of another script counts as itself if the agent has assigned it. */
  stroke(e: Press, mac: boolean): string | null {
    const typed = stroke(e, mac, e.key);
    return typed !== null && Object.values(this.#prefs().keys).includes(typed) ? typed : stroke(e, mac);
  }

  /** The command of a key, or of the previous key and this one; `more`: it starts a sequence. */
  find(now: string, before = ''): { command?: Command; more: boolean } {
    const { letters } = this.#prefs();
    const both = before === '' ? now : `${before} ${now}`;
    let more = false;
    for (const c of COMMANDS) {
      const key = this.keyOf(c.id);
      if (key === '' || (!letters && single(key))) continue;
      if (key === both) return { command: c, more: false };
      if (before === '' && key.startsWith(`${now} `)) more = true;
    }
    return { more };
  }

  /** Why id cannot have this key; '' = it can. */
  refusal(id: string, key: string): string {
    if (RESERVED.has(key)) return t('keyReserved', { keys: caps(key, false).join(' ') });
    const taken = COMMANDS.find((c) => c.id !== id && overlaps(this.keyOf(c.id), key));
    return taken ? t('keyTaken', { name: t(taken.name) }) : '';
  }
}

/** Whether two keys are equal, or one starts the sequence of the other. */
function overlaps(a: string, b: string): boolean {
  return a !== '' && (a === b || a.startsWith(`${b} `) || b.startsWith(`${a} `));
}

const CAPS: Record<string, string> = { Shift: '⇧', Enter: '↵', Up: '↑', Down: '↓', Left: '←', Right: '→' };

/** The labels of the keys, one for each. */
export function caps(key: string, mac: boolean): string[] {
  if (key === '') return [];
  return key
    .split(' ')
    .flatMap((s) => s.split(/\+(?=.)/).map((part) => (part === 'Mod' ? (mac ? '⌘' : 'Ctrl') : (CAPS[part] ?? part))));
}
