import { useCallback, useEffect, useRef, useSyncExternalStore } from 'react';
import { useLive } from '../session/context';
import type { Prefs } from '../session/prefs';
import { allowsCommand } from '../session/role';
import { Keys, MAC } from '../ui/Keys';
import { caps, single } from './keymap';
import { Letters } from './letters';

/** Runs a command; `false` passes it on to the handler registered before. */
export type Run = () => boolean | void;

const handlers = new Map<string, { current: Run | null; first: boolean }[]>();

/**
 * Registers a handler for a command while the component is mounted; null means that the command is not available. The
 * handler that became available last is called first. Handlers with first set take precedence over all others.
 */
export function useCommand(id: string, run: Run | null, first = false): void {
  const ref = useRef({ current: run, first }).current;
  ref.current = run;
  const can = run !== null && allowsCommand(id);
  useEffect(() => {
    if (!can) return;
    handlers.set(
      id,
      [...(handlers.get(id) ?? []), ref].sort((a, b) => Number(a.first) - Number(b.first)),
    );
    return () =>
      void handlers.set(
        id,
        (handlers.get(id) ?? []).filter((r) => r !== ref),
      );
  }, [id, can, ref]);
}

/** Reports whether the command has a handler at the moment. */
export function available(id: string): boolean {
  return (handlers.get(id) ?? []).some((r) => r.current !== null);
}

/** Runs a command as if its key had been pressed, and reports whether a handler accepted it. */
export function perform(id: string): boolean {
  for (const { current } of (handlers.get(id) ?? []).toReversed())
    if (current !== null && current() !== false) return true;
  return false;
}

export function usePrefs(): Prefs {
  const { prefs } = useLive();
  return useSyncExternalStore(prefs.subscribe, () => prefs.value);
}

/** Returns the current keys of a command. */
export function useCaps(id: string): string[] {
  const { keymap } = useLive();
  usePrefs();
  return caps(keymap.keyOf(id), MAC);
}

/** Returns a function that adds the keys of a command to its name for a tooltip, such as `Resolve (E)`. */
export function useTip(): (id: string, name: string) => string {
  const { keymap } = useLive();
  usePrefs();
  return useCallback(
    (id, name) => {
      const keys = caps(keymap.keyOf(id), MAC);
      return keys.length === 0 ? name : `${name} (${keys.join(keys[0]!.length > 1 ? '+' : ' ')})`;
    },
    [keymap],
  );
}

/** The keys of a command inside a button. They are hidden from screen readers, which read out the button's name. */
export function CommandKeys({ id }: { id: string }) {
  return <Keys keys={useCaps(id)} />;
}

export function inText(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable ||
      (/^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) &&
        !/^(checkbox|radio|range)$/.test((target as HTMLInputElement).type)))
  );
}

/** Commands that move through the list, often right after another command. */
const STEPS = new Set(['next', 'previous']);

/** How long to wait for the second key of a sequence. */
const SEQUENCE_MS = 1_200;

/** The only keyboard listener of the page. */
export function KeyListener() {
  const { keymap } = useLive();
  useEffect(() => {
    // Determined in the capture phase, because a sheet that Escape closes is gone by the time press is called.
    let layered = false;
    let before = '';
    let at = 0;
    const letters = new Letters();
    const look = () => {
      layered = document.querySelector('[role=menu], dialog[open], [role=dialog]') !== null;
    };
    const press = (e: KeyboardEvent) => {
      if (e.defaultPrevented && e.key.length > 1) letters.end(); // for example Enter in the palette
      if (e.defaultPrevented || (e.repeat && before !== '')) return;
      const now = keymap.stroke(e, MAC);
      if (now === null) return;
      const time = performance.now();
      const typing = inText(e.target);
      const types = single(now);
      const begun = time - at < SEQUENCE_MS ? before : '';
      before = '';
      if (types ? typing || letters.writing(time) : now === 'Space' && letters.writing(time)) return letters.text(time);
      const { command, more } = keymap.find(now, typing ? '' : begun);
      if (letters.waits && /^\p{L}$/u.test(e.key) && !(command && STEPS.has(command.id))) return letters.text(time);
      letters.end();
      if (more && !typing && !layered) {
        before = now;
        at = time;
        return;
      }
      // An open menu or sheet handles its own keys. Offers can still be answered, because they expire.
      if (layered && command?.id !== 'accept' && command?.id !== 'decline') return;
      if (types && !(command && available(command.id))) return letters.text(time);
      if (!command || (typing && !command.always)) return;
      if (
        (command.id === 'newest' || command.id === 'oldest') &&
        !(e.target instanceof HTMLElement && e.target.closest('.conv, body > #root > .app') !== null) &&
        e.target !== document.body
      )
        return;
      if (types && command.quiet) return letters.quietly(() => void perform(command.id));
      if (perform(command.id)) e.preventDefault();
    };
    const point = () => letters.end();
    window.addEventListener('keydown', look, true);
    window.addEventListener('keydown', press);
    window.addEventListener('pointerdown', point, true);
    return () => {
      window.removeEventListener('keydown', look, true);
      window.removeEventListener('keydown', press);
      window.removeEventListener('pointerdown', point, true);
    };
  }, [keymap]);
  return null;
}
