import { Refusal } from './errors';
import type { AnswerOf, BodyOf, CommandName, FileRef, WireError } from './wire';

/** The gateway for uploads and downloads, and the credentials. */
export interface FileAccess {
  /** Origin of the gateway, without a slash at the end. */
  origin: string;
  /** Value of the Authorization header. A token is never part of an address. */
  authorization: () => string;
}

/**
 * Uploads a file to a conversation. It is visible once a message contains it, and otherwise expires after an hour.
 * progress gets the uploaded share, from 0 to 1, if the platform reports it. Errors: Refusal.
 */
export async function upload(
  access: FileAccess,
  conv: string,
  name: string,
  content: Blob,
  abort?: AbortSignal,
  progress?: (part: number) => void,
): Promise<FileRef> {
  const form = new FormData();
  form.append('conv', conv);
  form.append('file', content, name);
  const answer = await ask(
    access,
    `/api/v1/files`,
    { method: 'POST', body: form, signal: abort },
    progress && typeof XMLHttpRequest !== 'undefined' ? sender(progress) : fetch,
  );
  // A form encodes some characters of a name, such as " as %22. The message can contain the original name.
  return { ...((await answer.json()) as { file: FileRef }).file, name };
}

/** Sends a command whose body may be too large for a WebSocket frame. Errors: Refusal. */
export async function post<C extends CommandName>(
  access: FileAccess,
  cmd: C,
  body: BodyOf<C>,
  abort?: AbortSignal,
  progress?: (part: number) => void,
): Promise<AnswerOf<C>> {
  const json = new Blob([JSON.stringify(body)], { type: 'application/json' });
  const init = { method: 'POST', body: json, signal: abort };
  const answer = await ask(access, `/api/v1/${cmd}`, init, progress ? sender(progress) : fetch);
  return (await answer.json()) as AnswerOf<C>;
}

/** Downloads a file. Errors: Refusal. */
export async function download(access: FileAccess, conv: string, file: FileRef, abort?: AbortSignal): Promise<Blob> {
  const answer = await ask(access, `/api/v1/files/${conv}/${file.hash}`, { signal: abort });
  return answer.blob();
}

/** Uploads like fetch and also reports the progress, which fetch cannot. */
function sender(progress: (part: number) => void) {
  return (url: string, { method, headers, body, signal }: RequestInit): Promise<Response> =>
    new Promise((resolve, reject) => {
      const request = new XMLHttpRequest();
      request.open(method!, url);
      for (const [name, value] of Object.entries(headers as Record<string, string>))
        request.setRequestHeader(name, value);
      request.upload.onprogress = ({ loaded, total }) => progress(total > 0 ? loaded / total : 0);
      request.onload = () => resolve(new Response(request.responseText, { status: request.status }));
      request.onerror = () => reject(new TypeError('the upload failed'));
      request.onabort = () => reject(new DOMException('the upload was cancelled', 'AbortError'));
      signal?.addEventListener('abort', () => request.abort());
      request.send(body as FormData | Blob);
    });
}

async function ask(
  access: FileAccess,
  path: string,
  init: RequestInit,
  send: (url: string, init: RequestInit) => Promise<Response> = fetch,
): Promise<Response> {
  let answer: Response;
  try {
    answer = await send(access.origin + path, { ...init, headers: { Authorization: access.authorization() } });
  } catch (error) {
    if ((error as Error).name === 'AbortError') throw error;
    throw new Refusal({ code: 'disconnected', message: 'No connection' });
  }
  if (answer.ok) return answer;
  // problem+json contains a code of the protocol.
  const problem = (await answer.json().catch(() => ({}))) as Partial<WireError> & { detail?: string; title?: string };
  // A proxy in front of the gateway may have its own limit and answer with an HTML page.
  const [code, message] =
    answer.status === 413 ? ['too_large', 'This is too large'] : [`http_${answer.status}`, 'Not stored'];
  throw new Refusal({
    code: problem.code ?? code,
    message: problem.detail ?? problem.title ?? problem.message ?? message,
    retry_after_ms: problem.retry_after_ms,
  });
}
