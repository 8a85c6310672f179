import { createHash } from 'node:crypto';
import { Recent } from './recent.mjs';

/** Translates between parley's choices and Telegram's buttons, which have only 64 bytes for a value. */
export class Buttons {
  /** The longer values, by the hash that stands for them. After a restart, such a button sends only its label. */
  #long = new Recent();

  /** Returns the reply_markup for choices. */
  keyboard(choices) {
    return { inline_keyboard: choices.map(({ label, value }) => [{ text: label, callback_data: this.#data(value) }]) };
  }

  #data(value) {
    if (Buffer.byteLength(value) < 64) return `=${value}`;
    const data = `#${createHash('sha256').update(value).digest('base64url')}`;
    this.#long.set(data, value);
    return data;
  }

  /** Returns text and value of a callback query, or undefined if its message has no such button. */
  pressed({ data, message }) {
    const button = message?.reply_markup?.inline_keyboard.flat().find((one) => one.callback_data === data);
    return button && { text: button.text, value: data.startsWith('=') ? data.slice(1) : this.#long.get(data) };
  }
}
