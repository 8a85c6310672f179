// The linter's rule import/no-cycle does not follow import(), so it misses a circle through a lazy script.
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const sources = Object.fromEntries(
  ['client', 'console', 'demo', 'kit', 'loader', 'shop', 'widget']
    .flatMap((folder) =>
      readdirSync(new URL(folder, import.meta.url), { recursive: true }).map((name) => `./${folder}/${name}`),
    )
    .filter((path) => /\.tsx?$/.test(path))
    .map((path) => [path, readFileSync(new URL(path, import.meta.url), 'utf8')]),
);

/** Returns the circles of imports among files, which maps paths to their texts. */
function circles(files) {
  const found = [];
  const checked = new Set();
  function visit(file, importers) {
    if (importers.includes(file)) found.push([...importers.slice(importers.indexOf(file)), file].join(' > '));
    if (checked.has(file)) return;
    checked.add(file);
    for (const [, specifier] of files[file].matchAll(/\b(?:from|import)[\s(]+'(\.[^']*)'/g)) {
      const base = `./${posix.join(posix.dirname(file), specifier)}`;
      const imported = ['.ts', '.tsx', '/index.ts'].map((end) => base + end).find((path) => path in files);
      if (imported) visit(imported, [...importers, file]);
    }
  }
  for (const file of Object.keys(files)) visit(file, []);
  return found;
}

test('no files import each other in a circle, not even with import()', () => {
  const example = { './a/lazy.ts': "() => import('../Part')", './Part.tsx': "import { x } from './a/lazy';" };
  expect(circles(example)).toEqual(['./a/lazy.ts > ./Part.tsx > ./a/lazy.ts']);
  expect(Object.keys(sources)).toContain('./console/app.tsx');
  expect(circles(sources)).toEqual([]);
});
