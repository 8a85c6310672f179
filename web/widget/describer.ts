import type { BodyOf, Connection, Refusal, Store } from '@parley/client';
import type { Description } from '../loader/messages';

/**
 * Passes attributes and labels of the page, and its address, on to the open conversation. They are kept until there is
 * one, also over a reload. The centre defines which attributes describe a conversation and which the customer; the
 * widget does not know them, so it tries both.
 */
export class Describer {
  #connection: Connection;
  #store: Store;
  #name: string;
  #open: () => string | undefined;
  #sending = false;

  constructor(connection: Connection, store: Store, name: string, open: () => string | undefined) {
    this.#connection = connection;
    this.#store = store;
    this.#name = name;
    this.#open = open;
  }

  add({ values, add = [], remove = [], visit }: Description): void {
    const kept = this.#kept();
    this.#keep({
      // A page is of no interest to a later conversation.
      visit: this.#open() ? (visit ?? kept.visit) : undefined,
      values: { ...kept.values, ...values },
      add: [...new Set([...kept.add.filter((l) => !remove.includes(l)), ...add])],
      remove: [...new Set([...kept.remove.filter((l) => !add.includes(l)), ...remove])],
    });
    this.send();
  }

  send(): void {
    const conv = this.#open();
    if (!conv || !this.#connection.online || this.#sending || !this.#store.get(this.#name)) return;
    const { values, add, remove, visit } = this.#kept();
    this.#store.remove(this.#name);
    this.#sending = true;
    const asked = Object.entries(values).map(([key, value]) => {
      const one = { values: { [key]: value } };
      return this.#ask(key, 'set_attributes', { conv, ...one }, one);
    });
    for (const name of add) asked.push(this.#ask(name, 'label', { conv, add: [name] }));
    if (visit) this.#connection.tell('visit', { conv, ...visit });
    for (const name of remove) asked.push(this.#ask(name, 'label', { conv, remove: [name] }));
    void Promise.all(asked).then(() => {
      this.#sending = false;
      this.send(); // what the page has added meanwhile
    });
  }

  /** Sends a command, and the other body if the first is not valid. */
  async #ask<C extends 'label' | 'set_attributes'>(
    name: string,
    cmd: C,
    body: BodyOf<C>,
    other?: BodyOf<C>,
  ): Promise<void> {
    try {
      await this.#connection.call(cmd, body);
    } catch (error) {
      const { code, details } = error as Refusal;
      if (details.type) return console.warn(`parley: ${name} was not set. Its type is ${String(details.type)}.`);
      if (other && code === 'invalid') return this.#ask(name, cmd, other);
      console.warn(`parley: ${name} was not set. Does the centre define it, and may websites set it? (${code})`);
    }
  }

  #kept(): Required<Omit<Description, 'visit'>> & Pick<Description, 'visit'> {
    return { values: {}, add: [], remove: [], ...(JSON.parse(this.#store.get(this.#name) ?? '{}') as Description) };
  }

  #keep(about: Description): void {
    this.#store.set(this.#name, JSON.stringify(about));
  }
}
