import { type Connection, Emitter, type Store, type WireError } from '@parley/client';
import { type Credentials, subjectOf } from '../client/credentials';
import type { User } from '../loader/messages';

/** How long the page may take to provide a new token. */
const TOKEN_MS = 5_000;

export interface Identity {
  name: string;
  email: string;
}

interface Events {
  change: null;
  /** The page should provide a new token. The value is the reason. */
  tokenWanted: unknown;
  /** Everything that is stored about the customer must be deleted. */
  forget: null;
  /** The frame must be loaded again. This follows `forget`. */
  reload: null;
}

/** Customer is the person who uses the chat: the name and address that are known, and the sign-in by the site. */
export class Customer extends Emitter<Events> {
  #connection: Connection;
  #store: Store;
  #credentials: Credentials;
  /** The address that the server has accepted since this page was loaded. */
  #accepted = '';

  constructor(connection: Connection, store: Store, credentials: Credentials) {
    super();
    this.#connection = connection;
    this.#store = store;
    this.#credentials = credentials;
    connection.on('hello', (ok) => credentials.accepted(ok.self?.id ?? ''));
    connection.on('state', (state) => state.kind === 'stopped' && this.#onRefusal(state.error));
  }

  /** The name and e-mail address that were given earlier. They fill in the form. */
  get identity(): Identity {
    try {
      return { name: '', email: '', ...(JSON.parse(this.#store.get('who') ?? '{}') as object) };
    } catch {
      return { name: '', email: '' };
    }
  }

  set identity(identity: Identity) {
    this.#store.set('who', JSON.stringify(identity));
    this.emit('change', null);
  }

  /** Records that the server has accepted an address for a conversation. */
  acceptAddress(conv: string, email: string): void {
    this.#accepted = email;
    this.#store.set('given', JSON.stringify({ conv, email }));
    this.identity = { ...this.identity, email };
  }

  /** Returns the address that the customer has last given, if that was for this conversation. */
  givenAddress(conv: string | null): string {
    const given = JSON.parse(this.#store.get('given') ?? '{}') as { conv?: string; email?: string };
    return (given.conv === conv && given.email) || '';
  }

  /**
   * Returns where the e-mails of a conversation go, or '' if this page cannot know. The server tells no customer an
   * address, which may be that of a merged record. One from an earlier visit may have been changed by an agent since.
   */
  recipient(conv: string | null): string {
    return this.givenAddress(conv) === this.#accepted ? this.#accepted : '';
  }

  /** The identifier that the page has set. It is empty if the page has set none. */
  get id(): string {
    return this.#store.get('user') ?? '';
  }

  /** Whether the site has signed in the customer, who then needs no form. */
  get signedIn(): boolean {
    return this.#credentials.signedIn;
  }

  /**
   * Stores what the page knows about its visitor, and signs in with the token. If the visitor is a different person
   * than before, everything that is stored for the previous one is deleted first.
   */
  setUser({ id, name = '', email = '', token = '' }: User): void {
    const subject = subjectOf(token);
    const previous = this.#store.get('subject');
    const isOtherPerson = (this.id && this.id !== id) || (previous && subject && previous !== subject);
    if (isOtherPerson) this.emit('forget', null);
    this.#store.set('user', id);
    if (subject) this.#store.set('subject', subject);
    const known = this.identity;
    this.identity = { name: name || known.name, email: email || known.email };
    if (isOtherPerson) this.emit('reload', null);
    else if (token && this.#credentials.take(token) && (!this.signedIn || this.#stopped)) this.#reconnect();
  }

  /** Deletes the name and the address, unless the page has set them. */
  eraseIdentity(): void {
    this.#store.remove('given');
    if (!this.id) this.#store.remove('who');
  }

  get #stopped(): boolean {
    return this.#connection.state.kind === 'stopped';
  }

  #reconnect(): void {
    if (this.#connection.state.kind === 'idle') return; // The first connection is still to come.
    this.#connection.stop();
    this.#connection.start();
  }

  /**
   * Asks the page for a token when the server refuses the credentials. If the page has none, a customer whose sign-in
   * has expired becomes an anonymous visitor again, and other customers see why they cannot write.
   */
  #onRefusal({ code, details }: WireError): void {
    if (code.startsWith('identity_') && this.#credentials.refused()) {
      this.emit('tokenWanted', details?.why ?? 'used');
      queueMicrotask(() => this.#reconnect());
    } else if (code === 'identity_required') {
      this.emit('tokenWanted', 'required');
    } else if (
      code === 'identity_joined' ||
      (this.signedIn && (code === 'not_signed_in' || code === 'sign_in_again'))
    ) {
      this.emit('tokenWanted', 'expired');
      this.#connection.env.after(TOKEN_MS, () => {
        if (!this.#stopped) return;
        this.emit('forget', null);
        this.emit('reload', null);
      });
    }
  }
}
