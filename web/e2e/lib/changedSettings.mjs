// Gives every setting of the table in engine/centre a value other than its default.
import assert from 'node:assert/strict';
import { join } from 'node:path';

/** Returns the settings by kind of object. */
export async function settingsTable() {
  const { read } = await import('../../translations.mjs'); // has a top-level await, which a batch cannot load
  const [, table] = await read(join(import.meta.dirname, '../../console/settings/gen/settings.ts'));
  return table;
}

/** Returns undefined for a type whose values cannot be derived from the table. */
function generate({ name, type, max, words, default: usual }) {
  switch (type) {
    case 'flag':
      return true;
    case 'number':
    case 'length':
      // The maximum, so that no limit or deadline interrupts a test.
      return max === usual ? max - 1 : max;
    case 'choice':
      return words.at(-1).word;
    case 'text':
      return `Changed ${name}`.slice(0, max);
    case 'list':
      return [`Changed ${name}`];
    default:
      return undefined;
  }
}

/** Returns an object with all these settings. given has the values that need a format or refer to other objects. */
export function changedSettings(settings, given) {
  const object = { ...given };
  for (const setting of settings) {
    const value = (object[setting.name] ??= generate(setting));
    const defaults = [undefined, '', false, setting.unset ?? 0, setting.default, setting.none];
    assert.ok(!defaults.includes(value), `the test needs a value for ${setting.name} that is not its default`);
  }
  return object;
}
