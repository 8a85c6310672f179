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
 * Writes a program for each batch of at most `most` files into the folder, and returns their paths. The last batches are
 * small, so that two processes end at about the same time.
 */
export function writeBatches(folder, names, most) {
  const rest = [...names];
  const paths = [];
  while (rest.length > 0) {
    const some = rest.splice(0, Math.min(most, Math.ceil(rest.length / 3)));
    paths.push(join(folder, `from-${some[0]}`));
    writeFileSync(
      paths.at(-1),
      `import { batch } from ${JSON.stringify(import.meta.url)};\nbatch(${JSON.stringify(some)});\n`,
    );
  }
  return paths;
}
