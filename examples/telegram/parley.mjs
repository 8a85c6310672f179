import { createHmac, timingSafeEqual } from 'node:crypto';

/**
 * The types are generated from parley's OpenAPI document. They matter only to a type checker.
 * @typedef {import('parley-api').components['schemas']} Schemas
 */

/** An error that parley has answered with. retryAfter is in seconds. */
export class ParleyError extends Error {
  /**
   * @param {number} status
   * @param {Partial<Schemas['Problem']>} problem
   */
  constructor(status, { code = `http_${status}`, title = '', retry_after_ms = 0 }) {
    super(`${code}: ${title}`);
    this.status = status;
    this.code = code;
    this.retryAfter = retry_after_ms / 1000;
  }

  /** Whether the message itself is refused. A wrong token or inbox is not final, because somebody can correct it. */
  get final() {
    return this.code === 'banned' || [400, 413, 415, 422].includes(this.status);
  }
}

const WITHIN_MS = 90_000;
/** How old a signed request may be. */
const TOLERANCE_S = 300;

/** The side of parley: a client of its API, and the check of its requests. */
export class Parley {
  #url;
  #token;
  #key;

  constructor(url, token, secret) {
    this.#url = url;
    this.#token = token;
    this.#key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  }

  /**
   * Passes on a customer's message. When it returns, parley has stored it.
   * @param {Schemas['Receive']} message
   */
  async receive(message) {
    await (await this.#fetch('/api/v1/receive', { method: 'POST', body: JSON.stringify(message) })).json();
  }

  /**
   * Returns a file of a reply.
   * @param {Schemas['ChannelFile']} file
   */
  async download({ path, name, type }) {
    return new File([await (await this.#fetch(path)).arrayBuffer()], name, { type });
  }

  async #fetch(path, options) {
    const response = await fetch(new URL(path, this.#url), {
      headers: { Authorization: `Bearer ${this.#token}`, 'Content-Type': 'application/json' },
      signal: AbortSignal.timeout(WITHIN_MS),
      ...options,
    });
    if (!response.ok) throw new ParleyError(response.status, await response.json().catch(() => ({})));
    return response;
  }

  /** Whether a request is signed as Standard Webhooks prescribes. It has two signatures while the secret is replaced. */
  signed(headers, body) {
    const { 'webhook-id': id, 'webhook-timestamp': at, 'webhook-signature': signatures = '' } = headers;
    const mac = createHmac('sha256', this.#key).update(`${id}.${at}.`).update(body).digest('base64');
    const want = Buffer.from(`v1,${mac}`);
    const matches = (got) => got.length === want.length && timingSafeEqual(got, want);
    return (
      Math.abs(Date.now() / 1000 - at) <= TOLERANCE_S && signatures.split(' ').some((s) => matches(Buffer.from(s)))
    );
  }
}
