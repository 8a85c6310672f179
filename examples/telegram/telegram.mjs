/** An error that the Bot API has answered with. retryAfter is in seconds, and 0 if waiting was not asked for. */
export class TelegramError extends Error {
  constructor(status, description, retryAfter = 0) {
    super(description);
    this.status = status;
    this.retryAfter = retryAfter;
  }

  /** Whether the same request will always be refused, as when the customer has blocked the bot. */
  get final() {
    return [400, 403, 413].includes(this.status);
  }
}

const WITHIN_MS = 120_000;

/** A client of the Telegram Bot API. */
export class Telegram {
  #url;
  #token;

  constructor(url, token) {
    this.#url = url;
    this.#token = token;
  }

  /** The number of the bot, which is no secret. */
  get botId() {
    return this.#token.split(':')[0];
  }

  /** Calls a method, and returns its result. If a value is a File, the request is a form. */
  async call(method, params) {
    const response = await fetch(`${this.#url}/bot${this.#token}/${method}`, {
      method: 'POST',
      signal: AbortSignal.timeout(WITHIN_MS),
      ...encode(params),
    });
    const answer = await response.json().catch(() => ({}));
    if (answer.ok) return answer.result;
    const wait = answer.parameters?.retry_after ?? 0;
    throw new TelegramError(response.status, answer.description ?? `Telegram has answered ${response.status}`, wait);
  }

  /** Returns the content of a file. Telegram refuses files of more than 20 MB. */
  async download(fileId) {
    const { file_path } = await this.call('getFile', { file_id: fileId });
    const response = await fetch(`${this.#url}/file/bot${this.#token}/${file_path}`, {
      signal: AbortSignal.timeout(WITHIN_MS),
    });
    if (!response.ok) throw new TelegramError(response.status, `Telegram has answered ${response.status} for a file`);
    return Buffer.from(await response.arrayBuffer());
  }
}

function encode(params) {
  if (!Object.values(params).some((value) => value instanceof File))
    return { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(params) };
  const body = new FormData();
  for (const [name, value] of Object.entries(params)) body.set(name, value);
  return { body };
}
