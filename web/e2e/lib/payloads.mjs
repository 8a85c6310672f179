import { readFile } from 'node:fs/promises';

/** The lines of a file of texts beside the tests, without comments. */
export const payloads = async (name) =>
  (await readFile(new URL(`../${name}`, import.meta.url), 'utf8'))
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('# '));
