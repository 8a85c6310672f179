// The short form of a failed test, for the end of a run.
import { stripVTControlCharacters } from 'node:util';

const MOST_LINES = 6;
const MOST_COLUMNS = 200;

/** Returns the title of a failed test, its line, and the start of the message. error is that of the event test:fail. */
export function describeFailure(title, error) {
  const cause = error.cause ?? error;
  const place = /[\w-]+\.e2e\.mjs:\d+/.exec(cause.stack ?? '')?.[0];
  const lines = stripVTControlCharacters(String(cause.message ?? cause))
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(0, MOST_LINES)
    .map((line) => `    ${line.slice(0, MOST_COLUMNS)}\n`);
  return `  ${place ? `${place}: ` : ''}${title}\n${lines.join('')}`;
}
