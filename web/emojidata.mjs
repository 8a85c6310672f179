import { readFileSync } from 'node:fs';
import versions from 'emojibase-data/versions/emoji.json' with { type: 'json' };

/**
 * The newest version of Emoji that is offered. Systems get their pictures months after a version is published, and draw
 * an empty box until then. The browser cannot test this, because the recipient's system has to draw the emoji too.
 * Node must know the version (`process.versions.unicode`), or `tinted` misses its hands and people.
 */
const NEWEST_VERSION = 17;
const TOO_NEW = new Set(
  Object.entries(versions).flatMap(([version, hexcodes]) => (Number(version) > NEWEST_VERSION ? hexcodes : [])),
);

/** As `tint` in kit/emojilist.ts. */
const tinted = (char, tone) => char.replace(/(\p{Emoji_Modifier_Base})\ufe0f?/gu, `$1${tone}`);

/**
 * Reduces the data of a language to one text of 100 KB, a line for each emoji: the character, a tab, and its names with
 * bars between them. An asterisk before the tab marks those that have colours of the skin. Without this the pages would
 * carry 600 KB for each language.
 */
export const emojiData = {
  name: 'emoji-data',
  enforce: 'pre',
  load: {
    filter: { id: /\/emojibase-data\/\w+\/compact\.json$/ },
    handler(id) {
      const all = JSON.parse(readFileSync(id, 'utf8')).filter(
        (emoji) => emoji.group !== undefined && emoji.group !== COMPONENTS && !TOO_NEW.has(emoji.hexcode),
      );
      const lines = all
        .sort((a, b) => a.order - b.order)
        .map(({ unicode: char, label, tags = [], skins = [] }) => {
          const mark = skins.some((skin) => skin.unicode === tinted(char, '\u{1f3ff}')) ? '*' : '';
          return `${char}${mark}\t${[...new Set([label, ...tags])].join('|')}`;
        });
      return JSON.stringify(lines.join('\n'));
    },
  },
};

/** The group of the colours themselves. */
const COMPONENTS = 2;
