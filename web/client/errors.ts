import { CODES } from './codes';
import type { Do, WireError } from './wire';

/** Codes of this client itself; they never come from a server. */
export const OFFLINE = 'no_connection';
export const DISCONNECTED = 'disconnected';
export const NO_ANSWER = 'no_answer';

const RETRY = new Set([OFFLINE, DISCONNECTED, NO_ANSWER]);

/** An error answer, or a missing answer. */
export class Refusal extends Error {
  readonly code: string;
  /** The time to wait before the next attempt; 0 if the server gave none. */
  readonly retryAfter: number;
  readonly details: Record<string, unknown>;

  constructor(error: WireError) {
    super(error.message);
    this.name = 'Refusal';
    this.code = error.code;
    this.retryAfter = error.retry_after_ms ?? 0;
    this.details = error.details ?? {};
  }

  /** An unknown code is final unless it comes with a delay. */
  get do(): Do {
    return RETRY.has(this.code) ? 'retry' : (CODES[this.code] ?? (this.retryAfter > 0 ? 'retry' : 'stop'));
  }
}

/** What to do after a close code (PROTOCOL.md, "Close codes"). */
export function afterClose(code: number): Do {
  if (code === 4401) return 'sign_in';
  if (code === 4403) return 'stop';
  if (code === 4400 || code === 1007 || code === 1009) return 'fix';
  return 'retry';
}
