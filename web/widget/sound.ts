import type { Store } from '@parley/client';
import type { Session } from './session';

/** Minimum time between two sounds, so that several messages in a row cause only one. */
const QUIET_MS = 3000;
/** How long the tabs of a visitor take to see what the others have stored. */
const SETTLE_MS = 250;

/**
 * Plays a soft sound for a message that is not read at once. Every tab that can play it stores a claim under `name`,
 * and the one whose claim stays plays it. Web Locks would need HTTPS on the site.
 */
export function soundForMessages(session: Session, store: Store, name: string): void {
  const { connection, tick } = session;
  connection.on('event', ({ ev, conv, body }) => {
    const { context } = tick;
    const unread = () => session.convs.some((c) => c.conv === conv && c.unread > 0);
    if (ev !== 'message' || body.from.kind === 'customer' || !tick.on || context?.state !== 'running') return;
    const hidden = session.help || !session.host.mode.open || document.visibilityState === 'hidden';
    const now = connection.env.now();
    if (!hidden || Math.abs(now - parseInt(store.get(name) ?? '')) < QUIET_MS) return;
    const claim = `${now} ${Math.random()}`;
    store.set(name, claim);
    connection.env.after(SETTLE_MS, () => store.get(name) === claim && unread() && play(context));
  });
}

function play(context: AudioContext): void {
  const [tone, gain] = [context.createOscillator(), context.createGain()];
  tone.frequency.value = 740;
  gain.gain.setValueAtTime(0.08, context.currentTime);
  gain.gain.exponentialRampToValueAtTime(0.0001, context.currentTime + 0.25);
  tone.connect(gain).connect(context.destination);
  tone.start();
  tone.stop(context.currentTime + 0.25);
}
