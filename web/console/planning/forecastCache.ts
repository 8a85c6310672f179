import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';

export type Forecast = AnswerOf<'staffing'>;
export type Request = BodyOf<'staffing'>;

/** How long a forecast is used again. Its history grows by half hours. */
const FRESH_MS = 1_800_000;
/** How long a queue counts as one without a history. Its first finished chat changes that. */
const NO_HISTORY_MS = 60_000;
/** About 30 MB, or five plans of 200 queues. */
const MOST_ENTRIES = 1_000;
/** A node runs one simulation at a time. A second request waits there, so the node is not idle between two. */
const MAX_IN_FLIGHT = 2;

interface Entry {
  /** Undefined if the queue has no history. */
  forecast: Forecast | undefined;
  expires: number;
}

interface Load {
  requests: readonly Request[];
  /** Names what the answers depend on besides the history. Those of another basis are dropped. */
  basis: string;
  ask: (request: Request) => Promise<Forecast>;
  /** It is called with the number of answered requests, as long as some are missing. */
  progress: (done: number) => void;
  signal: AbortSignal;
}

const noHistory = (error: unknown): undefined => {
  if (!(error instanceof Refusal && error.code === 'no_history')) throw error;
};

/** Keeps the answers to `staffing`, so that a total of many queues continues where it was left. */
export class ForecastCache {
  readonly #now: () => number;
  #basis = '';
  /** By request, the most recently used last. */
  #entries = new Map<string, Entry>();

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Returns the forecasts by queue, without the queues that have no history. Errors: the first one of `ask`. */
  async load({ requests, basis, ask, progress, signal }: Load): Promise<Map<string, Forecast>> {
    signal.throwIfAborted();
    this.#dropStale(basis);
    const answers = new Map<string, Entry>();
    const missing: Request[] = [];
    for (const request of requests) {
      const entry = this.#entries.get(JSON.stringify(request));
      if (entry) answers.set(request.queue, this.#keep(request, entry));
      else missing.push(request);
    }

    const work = async () => {
      while (missing.length > 0) {
        progress(answers.size);
        const request = missing.shift()!;
        const forecast = await ask(request).catch(noHistory);
        signal.throwIfAborted();
        const expires = this.#now() + (forecast ? FRESH_MS : NO_HISTORY_MS);
        answers.set(request.queue, this.#keep(request, { forecast, expires }));
      }
    };
    // After a failure no further request is sent. The answer to one that is on its way is still kept.
    await Promise.all(Array.from({ length: MAX_IN_FLIGHT }, work)).finally(() => missing.splice(0));

    const forecasts = new Map<string, Forecast>();
    for (const { queue } of requests) {
      const { forecast } = answers.get(queue)!;
      if (forecast) forecasts.set(queue, forecast);
    }
    return forecasts;
  }

  #dropStale(basis: string): void {
    if (basis !== this.#basis) this.#entries.clear();
    this.#basis = basis;
    for (const [key, { expires }] of this.#entries) if (expires <= this.#now()) this.#entries.delete(key);
  }

  #keep(request: Request, entry: Entry): Entry {
    const key = JSON.stringify(request);
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    if (this.#entries.size > MOST_ENTRIES) this.#entries.delete(this.#entries.keys().next().value!);
    return entry;
  }
}
