import { readFileSync } from 'node:fs';

/** The lines of a file of texts beside the tests, without comments. */
export const payloads = (name) =>
  readFileSync(new URL(`../${name}`, import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('# '));
