import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';
import type { Live } from '../session/live';
import { post } from '../session/rest';

const PAUSE_MS = 2_000;

/**
 * Runs a simulation on the server. It is sent over REST, because the server stops it when the request is aborted.
 * After a temporary refusal, such as during another simulation, it is sent again until it is aborted. Errors: Refusal.
 */
export async function simulate<C extends 'what_if' | 'staffing'>(
  live: Live,
  command: C,
  body: BodyOf<C>,
  signal: AbortSignal,
): Promise<AnswerOf<C>> {
  for (;;) {
    try {
      const answer = await post(command, body, { Authorization: live.access.authorization() }, signal);
      return (await answer.json()) as AnswerOf<C>;
    } catch (error) {
      if (signal.aborted || !(error instanceof Refusal) || error.do !== 'retry') throw error;
      await new Promise((resolve) => setTimeout(resolve, Math.max(error.retryAfter, PAUSE_MS)));
    }
  }
}
