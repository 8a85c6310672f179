// From Telegram to parley.
import { setTimeout as sleep } from 'node:timers/promises';

/** @import { Connector } from './main.mjs' */
/** @import { Schemas } from './parley.mjs' */

const DOWNLOADS = 3;

/**
 * Passes on updates for ever. Telegram keeps an update until a higher offset confirms it, and the offset rises only when
 * parley has the message. So nothing is lost in a crash, and parley recognises what comes twice.
 */
export async function poll(connector) {
  const { telegram, log } = connector;
  const patiently = async (what, attempt) => {
    for (let wait = 1; ; wait = Math.min(2 * wait, 60)) {
      try {
        return await attempt();
      } catch (error) {
        log(`${what} failed and is repeated: ${error.cause?.message ?? error.message}`);
        await sleep(1000 * (error.retryAfter || wait));
      }
    }
  };
  let offset;
  for (;;) {
    const updates = await patiently('Asking Telegram for updates', () =>
      telegram.call('getUpdates', { offset, timeout: 50, allowed_updates: ['message', 'callback_query'] }),
    );
    for (const update of updates) await patiently(`Update ${update.update_id}`, () => passOn(connector, update));
    // The ids begin anew after an idle week, so an offset is used only to confirm.
    offset = updates.length > 0 ? updates.at(-1).update_id + 1 : undefined;
    if (updates.length === 0) await sleep(100); // in case a server answers at once
  }
}

/** @param {Connector} connector */
async function passOn(connector, { update_id, message, callback_query: press }) {
  const { telegram, parley, inbox, buttons, log } = connector;
  const chat = (message ?? press?.message)?.chat;
  if (chat?.type !== 'private') return;
  const { first_name, last_name, language_code } = (message ?? press).from;
  const from = {
    id: String(chat.id),
    name: [first_name, last_name].filter(Boolean).join(' '),
    language: language_code,
  };
  try {
    if (message) return await passOnMessage(connector, { inbox, from }, message);
    const choice = buttons.pressed(press);
    if (choice) await parley.receive({ inbox, from, id: `press-${press.id}`, ...choice });
    // This ends the animation of the button. It fails for an old press, which does no harm.
    await telegram.call('answerCallbackQuery', { callback_query_id: press.id }).catch(() => {});
  } catch (error) {
    if (!error.final) throw error;
    log(`Update ${update_id} is dropped: ${error.message}`);
  }
}

/**
 * @param {Connector} connector
 * @param {Pick<Schemas['Receive'], 'inbox' | 'from'>} sender
 */
async function passOnMessage({ telegram, parley }, sender, message) {
  // Another bot counts the messages of the same chat anew.
  const known = { ...sender, id: `${telegram.botId}-${message.message_id}`, at: message.date * 1000 };
  const text = message.text ?? message.caption ?? '';
  const { photo, document, video, audio, voice, video_note, sticker } = message;
  const file = photo?.at(-1) ?? document ?? video ?? audio ?? voice ?? video_note ?? sticker;
  if (!file) return parley.receive({ ...known, text: text || describe(message) });
  try {
    const data = (await download(telegram, file.file_id)).toString('base64');
    await parley.receive({ ...known, text, files: [{ name: file.file_name, data }] });
  } catch (error) {
    if (!error.final) throw error;
    await parley.receive({
      ...known,
      text: `${text}\n[A file is left out, because it is too large, not allowed or not available.]`.trim(),
    });
  }
}

/** Gives up after a few attempts, because the messages of all customers wait meanwhile. */
async function download(telegram, fileId) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await telegram.download(fileId);
    } catch (error) {
      if (error.final) throw error;
      if (attempt === DOWNLOADS) throw Object.assign(new Error('the file is not available'), { final: true });
      await sleep(1000 * (error.retryAfter || attempt));
    }
  }
}

/** The text for a message that has neither text nor a file. */
function describe({ location, contact }) {
  if (location) return `[Location: ${location.latitude}, ${location.longitude}]`;
  if (contact) return `[Contact: ${contact.first_name}, ${contact.phone_number}]`;
  return '[A kind of message that cannot be shown here.]';
}
