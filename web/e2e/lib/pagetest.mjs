// Contact centres in memory, with the real rules (cmd/parley/internal/pagetest), and people who use them over the public protocol.
import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { PATIENCE_MS } from './listen.mjs';
import { ask } from './rest.mjs';

/** Ids are made of names, so that lists in the order of ids are the same in every run. */
const digest = (name, digits) => createHash('sha256').update(name).digest('hex').slice(0, digits);

/** `open(behind)` makes a seeded centre whose clock starts behind ours by so many ms. */
export async function startPagetest() {
  const child = spawn(process.env.PAGETEST_BINARY, { stdio: ['pipe', 'pipe', 'inherit'] });
  const [base] = await once(createInterface({ input: child.stdout }), 'line');
  const post = async (path, body = {}, method = 'POST') => {
    const answer = await fetch(base + path, { method, body: JSON.stringify(body) });
    if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
    return answer.json();
  };
  return {
    async open(behind = 0, clusterVersion = 0) {
      const centre = new Centre(await post('/centres', { ms: behind, version: clusterVersion }), post);
      await centre.signIn();
      return centre;
    },
    async close() {
      const ended = once(child, 'exit');
      child.stdin.end();
      await ended;
    },
  };
}

class Centre {
  #post;
  #offset;

  constructor({ id, url, now, mail }, post) {
    this.url = url;
    /** The ports of its mail server (integration/mail/mailtest): smtp, imap. */
    this.mail = mail;
    this.#offset = now - Date.now();
    this.#post = (what, body) => post(`/centres/${id}${what}`, body, what === '' ? 'DELETE' : 'POST');
  }

  /** The centre's time. */
  now() {
    return Date.now() + this.#offset;
  }

  /** Lets time go by. Pages that are open do not notice: use it before them. */
  async pass(ms) {
    const { now } = await this.#post('/pass', { ms });
    this.#offset = now - Date.now();
  }

  /** The e-mails that were given to the mail server. */
  mails() {
    return this.#post('/mails');
  }

  /** Puts an e-mail into the mailbox. */
  deliver(message) {
    return this.#post('/deliver', { message });
  }

  close() {
    return this.#post('');
  }

  /** Throws for a refusal. That an agent's page is open is known a moment after it was opened. */
  async ask(command, body, authorization) {
    const end = Date.now() + PATIENCE_MS;
    let answer;
    do answer = await ask(this.url, command, body, authorization, this.now());
    while (answer.body?.code === 'offline' && Date.now() < end);
    if (answer.status !== 200) throw new Error(`${command}: ${answer.status} ${JSON.stringify(answer.body)}`);
    return answer.body;
  }

  /** Signs in the people of the seed, once more after weeks that passed; `agents` has them by their first names. */
  async signIn() {
    this.agents = {};
    for (const link of Object.values(await this.#post('/links'))) this.#agent(await this.ask('redeem', { link }));
  }

  #agent({ token, agent }) {
    const hello = { role: 'agent', token };
    return (this.agents[agent.name.split(' ')[0]] = { ...agent, token, ...this.#hands(hello, `Bearer ${token}`) });
  }

  /** Somebody with a page, open or not; `call(command, body)` is what they do. */
  #hands(hello, authorization) {
    return {
      call: (command, body = {}) => this.ask(command, body, authorization),
      /** Stores a file; the answer is named in `files`. */
      upload: async (conv, name, type, content) => {
        const body = new FormData();
        body.set('conv', conv);
        body.set('file', new Blob([content], { type }), name);
        const answer = await fetch(`${this.url}/api/v1/files`, {
          method: 'POST',
          headers: { Authorization: authorization },
          body,
        });
        if (!answer.ok) throw new Error(`${name}: ${await answer.text()}`);
        return (await answer.json()).file;
      },
      connect: () => this.#post('/connect', { hello }),
      disconnect: () => this.#post('/disconnect', { hello }),
    };
  }

  get config() {
    return this.agents.Lindiwe.call('config');
  }

  /** Changes one object of the configuration, or adds it: put('queue', 'Sales', { offer_ms: 5_000 }). */
  async put(kind, name, part) {
    const list = (await this.config)[kind === 'inbox' ? 'inboxes' : `${kind}s`];
    const id = `${kind.slice(0, 3).replace('age', 'agt').replace('lab', 'lbl')}_${digest(name, 32)}`;
    const object = { id, name, ...list.find((one) => one.name === name), ...part };
    await this.agents.Lindiwe.call(`put_${kind}`, object);
    return object;
  }

  /** An agent beside those of the seed. */
  async hire(name, part) {
    const { id } = await this.put('agent', name, {
      login: `a${digest(name, 8)}`,
      role: 'agent',
      ...part,
    });
    await this.signInAs(id);
  }

  /** Signs in an agent of the configuration, and returns that agent. */
  async signInAs(agent) {
    const { link } = await this.agents.Lindiwe.call('issue_link', { agent });
    return this.#agent(await this.ask('redeem', { link }));
  }

  /** A new customer of that inbox, whose page is open until `disconnect`. */
  async customer(inbox) {
    const hello = { role: 'customer', inbox, secret: randomBytes(32).toString('base64url') };
    const one = this.#hands(hello, `Visitor ${inbox}:${hello.secret}`);
    await one.connect();
    return one;
  }
}
