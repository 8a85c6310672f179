// Several test files in one process with one Chromium. Loading Playwright and starting the browser cost as much as a test.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after, describe } from 'node:test';

// Unlike import(), this loads a module at once, so its tests and hooks belong to the suite that is being described.
const require = createRequire(import.meta.url);

/** Declares the tests of each file as a suite. */
export function batch(names) {
  after(require('./browser.mjs').shareBrowser());
  for (const name of names) describe(name, { timeout: 600_000 }, () => void require(`../${name}`));
}

/**
 * Divides files into batches of at most `most`, of which `atOnce` run at a time. Later batches are smaller, so that the
 * processes end at about the same time.
 */
function divide(names, most, atOnce) {
  if (names.length === 0) return [];
  const size = Math.min(most, Math.max(3, Math.ceil(names.length / (atOnce + 1))));
  const batches = [];
  for (const [i, name] of names.slice(0, size * atOnce).entries()) (batches[i % atOnce] ??= []).push(name);
  return [...batches, ...divide(names.slice(size * atOnce), most, atOnce)];
}

/** Writes a program for each batch into the folder, and returns their paths. */
export function writeBatches(folder, names, most, atOnce) {
  return divide(names, most, atOnce).map((some) => {
    const path = join(folder, `from-${some[0]}`);
    writeFileSync(path, `import { batch } from ${JSON.stringify(import.meta.url)};\nbatch(${JSON.stringify(some)});\n`);
    return path;
  });
}
