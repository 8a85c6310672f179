import { useEffect, useRef } from 'react';
import { useCommand } from '../keyboard/KeyListener';

/**
 * Full-screen mode. It keeps the screen on and hides an idle pointer. Leaving it with the browser's own key ends the
 * mode too.
 */
export function useFullScreen(on: boolean, set: (on: boolean) => void): void {
  const now = useRef(set);
  now.current = set;
  useCommand('full', () => set(!on));
  useCommand('back', on ? () => set(false) : null);
  useEffect(() => {
    if (!on) return;
    // The browser refuses full screen without a key press or click, for example after a reload. The side bar is hidden
    // anyway.
    let entered = false;
    void document.documentElement.requestFullscreen?.().then(
      () => (entered = true),
      () => {},
    );
    const left = () => entered && !document.fullscreenElement && now.current(false);
    let lock: { release: () => Promise<void> } | null = null;
    const wake = () => {
      const { wakeLock } = navigator as {
        wakeLock?: { request: (kind: 'screen') => Promise<{ release: () => Promise<void> }> };
      };
      if (document.visibilityState === 'visible')
        void wakeLock?.request('screen').then(
          (l) => (lock = l),
          () => {},
        );
    };
    let timer: ReturnType<typeof setTimeout>;
    const still = () => {
      document.documentElement.classList.remove('no-pointer');
      clearTimeout(timer);
      timer = setTimeout(() => document.documentElement.classList.add('no-pointer'), 3_000);
    };
    wake();
    still();
    document.addEventListener('fullscreenchange', left);
    document.addEventListener('visibilitychange', wake);
    document.addEventListener('pointermove', still);
    return () => {
      clearTimeout(timer);
      document.documentElement.classList.remove('no-pointer');
      document.removeEventListener('fullscreenchange', left);
      document.removeEventListener('visibilitychange', wake);
      document.removeEventListener('pointermove', still);
      void lock?.release().catch(() => {});
      if (document.fullscreenElement) void document.exitFullscreen().catch(() => {});
    };
  }, [on]);
}
