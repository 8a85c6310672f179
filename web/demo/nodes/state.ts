import type { Now } from '../state';

/** An entity with the name that people know. */
export interface Entity {
  kind: 'agent' | 'queue' | 'conversation';
  name: string;
}

/** What a node is busy with. */
export interface Load {
  clients: number;
  actors: number;
  /** The used part of its cores, from 0 to 1. */
  cpu: number;
}

/** An index that a node is building. */
export interface Rebuild {
  index: string;
  /** From 0 to 1. */
  done: number;
  seconds_left?: number;
}

export interface Node {
  name: string;
  /** Its process, 0 while it is not running. */
  pid: number;
  url: string;
  ops_url: string;
  /** Whether it is not one of the first three. */
  added: boolean;
  change?: 'starting' | 'leaving';
  leads: number;
  held: number;
  /** Shards that are moving to it. */
  arriving: number;
  /** Shards that are moving away from it. */
  leaving: number;
  load?: Load;
  rebuilds: Rebuild[];
  entities: Entity[];
}

/** The shape of GET /nodes/state. */
export interface Cluster {
  nodes: Node[];
  /** The largest number of nodes. */
  most: number;
  /** Whether the cluster can lose any one node now. */
  safe: boolean;
  why?: string[];
  /** Set while all shards or some of them are unavailable, because too many nodes are down. */
  outage?: 'full' | 'partial';
  shop: string;
  customers: Now['customers'];
}

/** The state of an actor before its crash, and that of the new one. */
export interface Restart {
  before: string;
  after: string;
  /** From the crash to the first answer. */
  ms: number;
}

export type Action = 'kill' | 'start' | 'remove';

// The errors of these functions have the server's message.
export const fetchCluster = (): Promise<Cluster> => request('state');
export const addNode = (): Promise<Cluster> => request('add', {});
export const changeNode = (action: Action, node: string): Promise<Cluster> => request(action, node);
export const crashActor = (node: string, entity: Entity): Promise<Restart> => request('crash', { node, ...entity });

async function request<T>(path: string, body?: unknown): Promise<T> {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`/nodes/${path}`, body === undefined ? undefined : post);
  if (!response.ok) throw new Error((await response.text()).trim() || `The demo answered ${response.status}`);
  return (await response.json()) as T;
}
