import type { Env } from './env';

/**
 * Creates a UUIDv7 (RFC 9562, section 5.7): 48 bits of unix milliseconds, then random bits. at is the server's time,
 * because the server refuses keys that differ much from its clock, and the clock of a customer's device may be off by
 * years.
 */
export function makeKey(env: Env, at: number): string {
  const b = new Uint8Array(16);
  env.random(b);
  const view = new DataView(b.buffer);
  view.setUint16(0, Math.floor(at / 2 ** 32));
  view.setUint32(2, at >>> 0);
  b[6] = (b[6]! & 0x0f) | 0x70;
  b[8] = (b[8]! & 0x3f) | 0x80;
  const hex = [...b].map((x) => x.toString(16).padStart(2, '0')).join('');
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Creates a visitor's secret: 32 random bytes as 43 characters of base64url. */
export function makeSecret(env: Env): string {
  const b = new Uint8Array(32);
  env.random(b);
  return btoa(String.fromCharCode(...b))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}
