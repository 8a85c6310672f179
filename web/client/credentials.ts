import type { Env, Store } from './env';
import { makeSecret } from './key';

/**
 * How many tokens are tried before the frame is loaded again, because a page may answer each refusal with another bad
 * one.
 */
const MOST_REFUSED = 3;

/**
 * Who this browser is to the server: an anonymous visitor with a secret, or a customer as whom the site has signed the
 * browser in with a token. Signing in makes a new secret, because somebody else may know the former one.
 */
export class Credentials {
  #store: Store;
  #prefix: string;
  #env: Env;
  /** A token that was not used yet. */
  #token = '';
  #last = '';
  #refused = 0;

  constructor(store: Store, prefix: string, env: Env) {
    this.#store = store;
    this.#prefix = prefix;
    this.#env = env;
    if (!this.#get('secret')) this.renew();
  }

  /** Whether the site has signed in the customer. */
  get signedIn(): boolean {
    return this.#get('customer') !== '';
  }

  /** For an Authorization header, after the key of the inbox. */
  get secret(): string {
    const customer = this.#get('customer');
    return customer ? `${customer}.${this.#get('secret')}` : this.#get('former') || this.#get('secret');
  }

  /** The part of hello that says who this is. */
  get hello(): { secret: string; identity?: string; former?: string } {
    if (!this.#token) return { secret: this.secret };
    const former = this.#get('former');
    return { secret: this.#get('secret'), identity: this.#token, ...(former && { former }) };
  }

  renew(): void {
    this.#store.set(`${this.#prefix}secret`, makeSecret(this.#env));
  }

  /** Takes a token of the page. Returns false for one that was used or that is not going to be tried. */
  take(token: string): boolean {
    if (token === this.#last || this.#refused >= MOST_REFUSED) return false;
    this.#last = this.#token = token;
    if (!this.signedIn && !this.#get('former')) {
      this.#store.set(`${this.#prefix}former`, this.#get('secret'));
      this.renew();
    }
    return true;
  }

  /** The server has accepted hello. */
  accepted(customer: string): void {
    if (!this.#token) return;
    this.#token = '';
    this.#refused = 0;
    this.#store.set(`${this.#prefix}customer`, customer);
    this.#store.remove(`${this.#prefix}former`);
  }

  /** The server has refused the token; the browser stays who it was. Returns false if there was none. */
  refused(): boolean {
    if (!this.#token) return false;
    this.#token = '';
    this.#refused++;
    return true;
  }

  #get(name: string): string {
    return this.#store.get(`${this.#prefix}${name}`) ?? '';
  }
}

/**
 * The site's identifier of the customer in a token; empty if it cannot be read. The server checks the token, not this.
 */
export function subjectOf(token: string): string {
  try {
    return String(
      (JSON.parse(atob(token.split('.')[1]!.replaceAll('-', '+').replaceAll('_', '/'))) as { sub?: string }).sub ?? '',
    );
  } catch {
    return '';
  }
}
