import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';
import type { Live } from '../session/live';
import { post } from '../session/rest';

const PAUSE_MS = 2_000;
const ATTEMPTS = 3;

/**
 * Runs a simulation on the server. It is sent over REST, because the server stops it when the request is aborted.
 * It waits for other simulations until it is aborted, and is tried three times after other temporary refusals.
 * Errors: Refusal.
 */
export async function simulate<C extends 'what_if' | 'staffing'>(
  live: Live,
  command: C,
  body: BodyOf<C>,
  signal: AbortSignal,
): Promise<AnswerOf<C>> {
  for (let failures = 0; ;) {
    try {
      const answer = await post(command, body, { Authorization: live.access.authorization() }, signal);
      return (await answer.json()) as AnswerOf<C>;
    } catch (error) {
      if (signal.aborted || !(error instanceof Refusal) || error.do !== 'retry') throw error;
      if (error.code !== 'simulation_running' && ++failures === ATTEMPTS) throw error;
      await new Promise((resolve) => setTimeout(resolve, Math.max(error.retryAfter, PAUSE_MS)));
    }
  }
}
