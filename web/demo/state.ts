/** The changing part of the state: GET /demo/now. */
export interface Now {
  pid: number;
  tour: Steps;
  customers: Rate;
}

/** Steps of the tour that were completed since this process started. */
export interface Steps {
  wrote: boolean;
  /** How long the first customer waited for an agent. */
  waited_ms?: number;
  answered: boolean;
  noted: boolean;
  lapsed: boolean;
  /** Whether the centre existed before this process. */
  resumed: boolean;
}

/** Simulated customers. POST /demo/customers accepts the first two fields. */
export interface Rate {
  /** 0 to 600 */
  an_hour: number;
  paused: boolean;
  /** In the shop at the moment. */
  here: number;
}

/** The state of `parley demo`: GET /demo/state. Fields that do not apply are omitted. */
export interface State extends Now {
  /** Inbox of the shop page. */
  inbox: string;
  /** An inbox that asks for nothing but a message. */
  quick_inbox: string;
  centre: string;
  /** Each with a one-time link; every answer contains new ones. */
  people: Person[];
  queues: number;
  /** Origin of this server, and of its operations page. */
  address: string;
  metrics: string;
  /** Folder with the data. */
  data: string;
  /** The centre began with simulated conversations. */
  history?: boolean;
  /** This server has the page with the e-mails that were sent. */
  mail?: boolean;
  /** The page that shows the nodes, if there are three. */
  nodes_url?: string;
  /** The folder is deleted at the end. */
  temporary?: boolean;
  /** Time from the start until the server was ready. */
  ready_ms?: number;
}

export interface Person {
  id: string;
  name: string;
  role: 'agent' | 'supervisor' | 'administrator';
  url: string;
}

/** Address of the demo's folder, also from pages below it. */
const DEMO = location.pathname.replace(/\/demo\/.*$/, '/demo/');

async function ask<T>(what: string, init?: RequestInit): Promise<T> {
  const answer = await fetch(DEMO + what, init);
  if (!answer.ok) throw new Error((await answer.text()).trim() || `The demo answered ${answer.status}`);
  return (await answer.json()) as T;
}

export const fetchState = () => ask<State>('state');
export const fetchNow = () => ask<Now>('now');
export const setRate = (an_hour: number, paused: boolean) =>
  ask<Now>('customers', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ an_hour, paused }),
  });
