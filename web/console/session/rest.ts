import { type AnswerOf, type BodyOf, type CommandName, Refusal, type WireError } from '@parley/client';
import { ROOT } from '../root';

/** Sends a command over REST and returns its result. Errors: Refusal. */
export async function ask<C extends CommandName>(
  command: C,
  body: BodyOf<C>,
  headers?: Record<string, string>,
): Promise<AnswerOf<C>> {
  const answer = await post(command, body, headers);
  const json = (await answer.json().catch(() => null)) as AnswerOf<C> | null;
  if (!json) throw new Refusal({ code: `http_${answer.status}`, message: 'Not done' });
  return json;
}

/**
 * Sends a command over REST to the gateway of this page, and returns the answer if it has succeeded. Errors: Refusal.
 */
export async function post<C extends CommandName>(
  command: C,
  body: BodyOf<C>,
  headers: Record<string, string> = {},
  signal?: AbortSignal,
): Promise<Response> {
  let answer: Response;
  try {
    answer = await fetch(`${ROOT}api/v1/${command}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...headers },
      body: JSON.stringify(body),
      signal,
    });
  } catch {
    throw new Refusal({ code: 'no_connection', message: 'No connection' });
  }
  if (answer.ok) return answer;
  const json = (await answer.json().catch(() => null)) as
    (Partial<WireError> & { detail?: string; title?: string }) | null;
  throw new Refusal({
    code: json?.code ?? `http_${answer.status}`,
    message: json?.detail ?? json?.message ?? json?.title ?? 'Not done',
    retry_after_ms: json?.retry_after_ms,
    details: json?.details,
  });
}
