import { type Env, type Socket, system } from '../env';

/** What an app passes in if its platform lacks it. */
export interface Platform {
  /** Node before version 22 has none: pass that of the package `ws`. */
  WebSocket?: new (url: string, protocol: string) => object;
  /** Fills an array with secure random bytes. React Native has no such function: pass that of `expo-crypto`, for example. */
  getRandomValues?: (bytes: Uint8Array) => unknown;
}

/**
 * Returns the environment of a connection. Errors: TypeError if something is missing.
 * @internal
 */
export function envOf({ WebSocket: Class = globalThis.WebSocket, getRandomValues }: Platform): Env {
  if (!Class) throw new TypeError('parley: this platform has no WebSocket. Pass one as the option WebSocket.');
  if (!getRandomValues && !globalThis.crypto?.getRandomValues)
    throw new TypeError('parley: this platform has no crypto.getRandomValues. Pass the option getRandomValues.');
  return {
    ...system(),
    ...(getRandomValues && { random: getRandomValues }),
    // The package ws throws errors that nobody listens to. Each of them is followed by the event close.
    open: (url, protocol) => Object.assign(new Class(url, protocol) as Socket, { onerror: () => {} }),
  };
}
