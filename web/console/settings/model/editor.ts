import { type BodyOf, Refusal, type SendCommand } from '@parley/client';
import { errorText } from '../../session/errorText';
import { t } from '../locales';
import {
  type Agent,
  type Config,
  idOf,
  type Key,
  keyOf,
  type Kind,
  kindOf,
  type Member,
  newId,
  type Thing,
  thing,
  withThing,
} from './config';
import { type Clash, Edits } from './edits';
import { invalidText } from './invalidText';
import { countsWith, moves, withRank } from './members';
import { ConfigReader, type PageQuery, type Read, type Shown } from './reader';
import { saveOrder, type Step } from './saveOrder';

/** How often a save is retried automatically when others have saved in the meantime. */
const AGAIN = 12;
/** The first retries follow at once. The others wait this long, for the end of somebody else's save of many objects. */
const AT_ONCE = 4;
const PAUSE_MS = 1000;

/** Showing a write compares and draws all changes, so a save shows its progress in about this many steps. */
const STEPS = 25;

/** The settings that came with the newest cluster version. Every cluster whose upgrade is not complete refuses them. */
const NEWEST: Partial<Record<Kind, string[]>> = {
  queue: ['service_level_ms', 'service_level_goal'],
  inbox: ['archived', 'remember_on_site', 'public_name'],
  agent: ['alias'],
};

/** The part of the connection that the settings use. */
export interface EditorConnection {
  /** Sends one command with one key, which is repeated after a reconnect. Errors: Refusal. */
  call: SendCommand;
  /** Returns a new UUIDv7. */
  key(): string;
  /** The agent who changes the settings. */
  self: string;
  /** Supervisors change queues and their members, and nothing else of an agent. */
  supervisor?: boolean;
  /** Reports whether the centre has too many agents to read all of them for every page. */
  large?: () => Promise<boolean>;
}

export interface EditorState {
  /** The configuration; null until it is loaded. */
  config: Config | null;
  /** Undefined if the configuration has all agents. Otherwise the queues whose members it has. */
  membersOf?: readonly string[];
  /** The query that `config.agent_page` answers. */
  page?: PageQuery;
  /** Why the configuration could not be loaded, in words; '' if it was loaded. */
  broken: string;
  edits: Edits;
  clashes: readonly Clash[];
  saving: boolean;
  /** The element id of the field that is being filled in. Its error is not shown yet. */
  typing: string;
  /** Save was pressed, so that required fields which nobody has filled in show their error too. */
  submitted: boolean;
  /** Why the last save was refused, in words, if the error does not belong to a field. */
  refused: string;
  /** The version that somebody else saved while there were unsaved changes here; 0 if there is none. */
  theirs: number;
}

/** A command that writes one change. */
interface Command {
  cmd: `put_${Kind | 'member'}`;
  body: Thing;
}

/** Result of a save. */
export type Saved = 'saved' | 'faults' | 'clash' | 'refused';

/**
 * SettingsEditor holds the configuration that the settings pages edit. It is read from the server, changed here field
 * by field and written back object by object. It is read again just before writing, and each command includes the
 * version that was read, so that changes by others are never overwritten unnoticed.
 */
export class SettingsEditor {
  #state: EditorState = {
    config: null,
    broken: '',
    edits: new Edits(),
    clashes: [],
    saving: false,
    typing: '',
    submitted: false,
    refused: '',
    theirs: 0,
  };
  #listeners = new Set<() => void>();
  #asker: EditorConnection;
  #reader: ConfigReader;
  #loading = Promise.resolve(true);
  /** A load has not sent its request yet. */
  #due = false;
  /** Objects that were written and are still changes in the state, with the fields that were changed. */
  #written: { key: Key; value: Thing; names: string[]; version: number }[] = [];

  constructor(asker: EditorConnection) {
    this.#asker = asker;
    this.#reader = new ConfigReader(asker.call, asker.self, asker.large);
  }

  get state(): EditorState {
    return this.#state;
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Reads the configuration again and keeps the unsaved changes. Returns whether it succeeded. */
  load(): Promise<boolean> {
    if (!this.#due) this.#loading = this.#load();
    return this.#loading;
  }

  /** Adds agents to the configuration of a large centre. Returns whether it succeeded. */
  async want(shown: Shown): Promise<boolean> {
    return this.#reader.want(shown) ? this.load() : (await this.#loading) || this.load();
  }

  async #load(): Promise<boolean> {
    this.#due = true;
    await Promise.resolve(); // the parts of a page that appear together share one request
    this.#due = false;
    try {
      return this.#take(await this.#reader.read());
    } catch (error) {
      // The configuration that was loaded earlier remains usable, so the error is only shown if there is none.
      if (this.#state.config === null) this.#set({ broken: errorText(error) });
      return false;
    }
  }

  /**
   * Uses a new configuration. An older version than the current one comes from a node that is behind and is ignored.
   * Returns whether it was used.
   */
  #take({ config, membersOf, page }: Read): boolean {
    this.#settle();
    const { config: old, edits } = this.#state;
    if (old && config.version < old.version) return false;
    const next = edits.rebase(config);
    const other = old !== null && config.version > old.version && edits.count > 0 && !this.#state.saving;
    const theirs = other ? config.version : this.#state.theirs;
    this.#set({
      config,
      membersOf,
      page,
      broken: '',
      edits: next,
      clashes: next.clashes(config),
      theirs: next.count === 0 ? 0 : theirs,
    });
    return true;
  }

  set(key: Key, name: string, value: unknown): void {
    this.#edit(this.#state.edits.set(this.#config, key, name, value));
  }

  type(key: Key, name: string, text: string): void {
    this.#edit(this.#state.edits.type(this.#config, key, name, text));
  }

  /** Records the field that is being filled in; '' when it is left. */
  setTyping(id: string): void {
    if (id !== this.#state.typing) this.#set({ typing: id });
  }

  drop(key: Key, name: string): void {
    this.#edit(this.#state.edits.drop(key, name));
  }

  /**
   * Changes one field of several objects at once. now returns the new value for each object; returning the same value
   * changes nothing.
   */
  each(keys: readonly Key[], name: string, now: (of: Thing) => unknown): void {
    this.#edit(this.#state.edits.each(this.#config, keys, name, now));
  }

  /** Replaces the unsaved changes of an object by the fields of an earlier version. The server judges those with a fault on saving. */
  restore(key: Key, fields: readonly { name: string; value: unknown; fault: string }[]): void {
    let edits = this.#state.edits.forget(key);
    for (const { name, value, fault } of fields) {
      edits = edits.set(this.#config, key, name, value);
      if (fault) edits = edits.refuse(this.#config, key, name, fault);
    }
    this.#edit(edits);
  }

  hold(clash: Clash): void {
    this.#edit(this.#state.edits.hold(this.#config, clash));
  }

  discard(): void {
    this.#edit(new Edits());
  }

  /**
   * Discards the changes of an object, or the object itself if it is new. References to a new queue are removed from
   * agents and inboxes.
   */
  forget(key: Key): void {
    if (kindOf(key) === 'queue') {
      const of = (kind: Kind) => this.#state.edits.keys.filter((k) => kindOf(k) === kind);
      this.each(of('agent'), 'queues', (agent) => withRank(agent.queues as Member[], idOf(key), null));
      for (const inbox of of('inbox')) if (this.of<Thing>(inbox)?.queue === idOf(key)) this.drop(inbox, 'queue');
    }
    this.#edit(this.#state.edits.forget(key));
  }

  /** Creates a new object and returns its key. */
  begin(kind: Exclude<Kind, 'settings'>, value: Thing): Key {
    const id = newId(kind, this.#asker.key());
    const key = keyOf(kind, id);
    this.#set({ submitted: false });
    this.#edit(this.#state.edits.begin(key, { id, ...value }));
    return key;
  }

  /** Changes the initial values of a new object, for fields that cannot be changed once it is saved. */
  renew(key: Key, part: Thing): void {
    this.#edit(this.#state.edits.renew(key, part));
  }

  /** Returns the object with the unsaved changes applied. */
  of<T>(key: Key): T | undefined {
    return this.#state.config ? (this.#state.edits.of(this.#state.config, key) as T | undefined) : undefined;
  }

  /**
   * Writes all changes, one object after the other. Objects that were written stay written if a later one is refused.
   * After an error in a field, the other objects of the same kind are still written, but not those of later kinds,
   * which may refer to the refused object.
   */
  async save(): Promise<Saved> {
    if (this.#state.saving) return 'refused';
    this.#set({ saving: true, refused: '', typing: '', submitted: true });
    try {
      // Fields that the server refused are sent again, because another change may have resolved the conflict.
      const { edits } = this.#state;
      if (edits.faults(this.#config).some(({ key, name }) => !edits.edit(key, name)?.refused)) return 'faults';
      this.#take(await this.#reader.read());
      if (this.#state.clashes.length > 0) {
        this.#set({ theirs: this.#config.version });
        return 'clash';
      }
      let refused: Kind | undefined;
      const steps = this.#steps();
      for (const step of steps) {
        const { key } = step;
        if (refused !== undefined && kindOf(key) !== refused) break;
        const done = await this.#put(step);
        if (this.#written.length >= steps.length / STEPS) this.#settle();
        if (done === 'refused') refused = kindOf(key);
        if (done === 'clash' || this.#state.refused !== '') return done;
      }
      this.#settle();
      if (refused === undefined) this.#set({ theirs: 0 });
      // The creator of a queue may have become a member of it, and only the server sorts the agents of a large centre.
      if (this.#asker.supervisor || this.#state.membersOf) await this.load();
      return refused === undefined ? 'saved' : 'refused';
    } catch (error) {
      this.#set({ refused: errorText(error) });
      return 'refused';
    } finally {
      this.#settle();
      this.#set({ saving: false, submitted: this.#state.edits.count > 0 });
    }
  }

  /** Runs many writes that bypass the editor. The configuration is read and drawn once afterwards, not after each. */
  async saveWith<T>(write: () => Promise<T>): Promise<T> {
    this.#set({ saving: true });
    try {
      return await write();
    } finally {
      await this.load();
      this.#set({ saving: false });
    }
  }

  #steps(): Step[] {
    return saveOrder(this.#config, this.#state.edits, this.#asker.self);
  }

  /** Returns the object that a step writes. */
  #valueOf({ key, later = [] }: Step): Thing | undefined {
    return later.reduce((edits, name) => edits.drop(key, name), this.#state.edits).of(this.#config, key);
  }

  async #put(step: Step, again = AGAIN): Promise<Saved> {
    const { key, later = [] } = step;
    const value = this.#valueOf(step);
    const { objects, fresh } = this.#state.edits;
    if (!value || !(objects.has(key) || fresh.has(key))) return 'saved';
    try {
      const version = await this.#write(key, value);
      const names = Object.keys(objects.get(key) ?? {}).filter((name) => !later.includes(name));
      this.#written.push({ key, value, names, version });
      if (version === 0) this.#settle();
      if (version === 0) await this.load();
      return 'saved';
    } catch (error) {
      if (again > 0 && error instanceof Refusal && error.code === 'config_changed')
        return this.#behind(step, again - 1);
      this.#refuse(key, error);
      return 'refused';
    }
  }

  /** Moves the objects that were written from the changes into the configuration. */
  #settle(): void {
    const written = this.#written.splice(0);
    if (written.length === 0) return;
    let config = this.#config;
    for (const { key, value, version } of written) {
      const counted = config.member_counts && kindOf(key) === 'agent';
      const counts = counted && { member_counts: countsWith(config, value as Agent) };
      config = { ...withThing(config, key, value), ...counts, version: Math.max(version, config.version) };
    }
    let { edits } = this.#state;
    for (const { key, value, names } of written) {
      // A field that was corrected during the write is now a change of the written value.
      const shown = this.of<Thing>(key) ?? value;
      for (const name of names)
        edits =
          edits.edit(key, name)?.raw === undefined
            ? edits.drop(key, name).set(config, key, name, shown[name])
            : edits.hold(config, { key, name });
    }
    edits = edits.rebase(config);
    this.#set({ config, edits, clashes: edits.clashes(config) });
  }

  /**
   * Writes an object and returns the version of the configuration with it, or 0 if that has unread changes of others.
   * The server does not check the version of a write without effect.
   */
  async #write(key: Key, value: Thing): Promise<number> {
    let version = Math.max(this.#config.version, this.#written.at(-1)?.version ?? 0);
    let unread = false;
    for (const { cmd, body } of this.#commands(key, value)) {
      const sent = cmd === 'put_member' ? body : { ...body, expect: version };
      const answer = await this.#asker.call(cmd, sent as BodyOf<typeof cmd>);
      unread ||= answer.version > version + 1;
      version = answer.version;
    }
    return unread ? 0 : version;
  }

  /** Returns the commands that a save would send now, in their order. */
  commands(): Command[] {
    return this.#steps().flatMap((step) => {
      const value = this.#valueOf(step);
      return value ? this.#commands(step.key, value) : [];
    });
  }

  #commands(key: Key, value: Thing): Command[] {
    const kind = kindOf(key);
    if (!this.#asker.supervisor || kind !== 'agent') return [{ cmd: `put_${kind}`, body: value }];
    return moves(thing(this.#config, key) ?? {}, value).map(({ queue, rank }) => ({
      cmd: 'put_member',
      body: { queue, agent: idOf(key), ...(rank === null ? { gone: true } : { rank }) },
    }));
  }

  /**
   * Handles a save by somebody else in the meantime: reads their changes, and writes again unless they conflict with
   * the changes here.
   */
  async #behind(step: Step, again: number): Promise<Saved> {
    if (AGAIN - again > AT_ONCE) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    this.#take(await this.#reader.read());
    if (this.#state.clashes.length === 0) return this.#put(step, again);
    this.#set({ theirs: this.#config.version });
    return 'clash';
  }

  #refuse(key: Key, error: unknown): void {
    const name = error instanceof Refusal ? this.#about(key, error) : '';
    const who = String(this.of<Thing>(key)?.name ?? idOf(key));
    const said = error instanceof Refusal ? refusalText(error, who) : errorText(error);
    try {
      this.#set({ edits: this.#state.edits.refuse(this.#config, key, name, said) });
    } catch {
      // There is no control for that field, so the save bar shows the error.
      this.#set({ refused: `${who}: ${errorText(error)}` });
    }
  }

  /** Returns the field that a refusal refers to; '' if it names none. */
  #about(key: Key, { code, details }: Refusal): string {
    if (code === 'login_taken') return 'login';
    if (code === 'queue_name_taken' || code === 'label_name_taken' || code === 'team_name_taken') return 'name';
    if (code === 'not_supervisor') return 'supervisors';
    if (code === 'role_name_taken') return 'name';
    if (code === 'role_scope') return 'scope';
    if (code === 'role_base') return kindOf(key) === 'role' ? 'base' : 'role';
    if (code === 'attribute_key_taken') return 'key';
    if (code === 'queue_archived' && this.#state.edits.edit(key, 'archived')) return 'archived';
    if (code === 'inbox_archived' && this.#state.edits.edit(key, 'archived')) return 'archived';
    if (code === 'cluster_version') return NEWEST[kindOf(key)]?.find((name) => this.of<Thing>(key)?.[name]) ?? '';
    if (code === 'overflow_cycle') return 'overflow';
    if (code === 'unknown_skill') return 'topics';
    if (code === 'last_administrator') return this.#state.edits.edit(key, 'deactivated') ? 'deactivated' : 'role';
    return String(details.field ?? '');
  }

  get #config(): Config {
    if (!this.#state.config) throw new Error('settings: not loaded');
    return this.#state.config;
  }

  #edit(edits: Edits): void {
    const { config, membersOf } = this.#state;
    // An agent with unsaved changes must stay in the configuration, even if somebody else takes them out of the queue.
    if (membersOf) this.#reader.want({ agents: edits.keys.filter((key) => kindOf(key) === 'agent').map(idOf) });
    this.#set({
      edits,
      clashes: config ? edits.clashes(config) : [],
      refused: '',
      ...(edits.count === 0 ? { theirs: 0, submitted: false } : {}),
    });
  }

  #set(change: Partial<EditorState>): void {
    this.#state = { ...this.#state, ...change };
    for (const listener of this.#listeners) listener();
  }
}

function refusalText(error: Refusal, name: string): string {
  if (error.code === 'last_administrator') return t('lastAdministrator', { name });
  if (error.code === 'cluster_version') return t('emptyUntilUpgrade');
  return error.code === 'invalid' ? invalidText(error) : errorText(error);
}
