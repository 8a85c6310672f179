/** An entity with the name that people know. */
export interface Lives {
  kind: 'agent' | 'queue' | 'conversation';
  name: string;
}

export interface Node {
  name: string;
  /** Its process, 0 while it is not running. */
  pid: number;
  url: string;
  ops_url: string;
  leads: number;
  held: number;
  entities: Lives[];
}

/** The shape of GET /nodes/state. */
export interface Cluster {
  nodes: Node[];
  /** Whether the cluster can lose any one node now. */
  safe: boolean;
  why?: string[];
  shop: string;
}

export async function fetchCluster(): Promise<Cluster> {
  return answer(await fetch('/nodes/state'));
}

/** Kills or starts the process of a node. Errors: the server's message. */
export async function order(what: 'kill' | 'start', node: string): Promise<Cluster> {
  return answer(
    await fetch(`/nodes/${what}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(node),
    }),
  );
}

async function answer(response: Response): Promise<Cluster> {
  if (!response.ok) throw new Error((await response.text()).trim() || 'It did not work');
  return (await response.json()) as Cluster;
}
