import type { AnswerOf, BodyOf } from '@parley/client';
import type { Live } from '../session/live';
import { post } from '../session/rest';

/**
 * Runs a simulation on the server. It is sent over REST, because the server stops it when the request is aborted.
 * Errors: Refusal.
 */
export async function simulate<C extends 'what_if' | 'staffing'>(
  live: Live,
  command: C,
  body: BodyOf<C>,
  signal: AbortSignal,
): Promise<AnswerOf<C>> {
  const answer = await post(command, body, { Authorization: live.access.authorization() }, signal);
  return (await answer.json()) as AnswerOf<C>;
}
