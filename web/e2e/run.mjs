// Builds the programs once and runs *.e2e.mjs against them in a real Chromium. The last line counts the results.
//
// Usage: run.mjs [everyday | ci | proofs-1 | proofs-2 | proofs-3 | all] [part of a file's name]... [--name pattern of titles]
// --list only prints the names of the files.
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { parseArgs } from 'node:util';
import { writeBatches } from './lib/batch.mjs';
import { build } from './lib/build.mjs';
import { describeFailure } from './lib/failures.mjs';
import { rounds } from './lib/levels.mjs';

const here = import.meta.dirname;
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { name: { type: 'string' }, list: { type: 'boolean' } },
});
const sources = Object.fromEntries(
  readdirSync(here)
    .filter((name) => name.endsWith('.e2e.mjs'))
    .map((name) => [name, readFileSync(join(here, name), 'utf8')]),
);
if (values.list) {
  for (const { names } of rounds(sources, positionals)) console.log(names.join('\n'));
  process.exit(0);
}
const built = build();
const batches = mkdtempSync(join(tmpdir(), 'parley-batches-'));

const counts = { passed: 0, skipped: 0 };
const failures = [];
/** Milliseconds by file. */
const took = new Map();

/** Counts the results and passes the events on, except for tests that are not part of this run. */
async function* counted(events) {
  const starts = [];
  for await (const event of events) {
    const { type, data } = event;
    if (type === 'test:start') {
      starts.push(event);
      continue;
    }
    if (type === 'test:pass' || type === 'test:fail') {
      if (String(data.skip).includes('does not match')) {
        starts.pop();
        continue;
      }
      yield* starts.splice(0);
      const { type: kind, error, duration_ms: ms } = data.details;
      if (kind === 'suite') took.set(data.name, (took.get(data.name) ?? 0) + ms);
      // A file counts only if it fails outside its tests, as in a hook.
      if (type === 'test:fail') {
        if (error.failureType !== 'subtestsFailed') failures.push(describeFailure(data.name, error));
      } else if (kind !== 'suite') counts[(data.skip ?? data.todo) === undefined ? 'passed' : 'skipped'] += 1;
    }
    yield event;
  }
}

const usualDelay = process.env.DELAY_MS ?? 0;
for (const { names, titles, delay, alone, frugal } of rounds(sources, positionals)) {
  if (delay) console.log(`with a delay of ${delay} ms for each frame to the console:`);
  process.env.DELAY_MS = delay ?? usualDelay;
  process.env.FRUGAL_BROWSER = frugal ? '1' : '';
  const pattern = values.name ? new RegExp(`^(?=${titles?.source ?? ''}).*(${values.name})`) : titles;
  // A story waits at times, so it takes three to fill two cores. The times of a benchmark would be those of its neighbour.
  const concurrency = alone ? 1 : Math.min(frugal ? 3 : 2, availableParallelism() + 1);
  const events = run({
    files: writeBatches(batches, names, alone ? 1 : 10, concurrency),
    concurrency,
    timeout: 1_800_000, // of a whole batch
    testNamePatterns: pattern,
  });
  for await (const text of events.compose(counted).compose(spec)) process.stdout.write(text);
}
built.remove();
rmSync(batches, { recursive: true });
const slowest = [...took].sort((a, b) => b[1] - a[1]).slice(0, 30);
console.log(
  `slowest files: ${slowest.map(([name, ms]) => `${basename(name, '.e2e.mjs')} ${Math.round(ms / 1000)} s`).join(', ')}`,
);
if (failures.length > 0) {
  const text = `failed in the browser:\n${failures.join('')}`;
  process.stdout.write(text);
  if (process.env.FAILURES_FILE) appendFileSync(process.env.FAILURES_FILE, text);
}
console.log(
  `browser: ${counts.passed} passed, ${failures.length} failed, ${counts.skipped} skipped, ${Math.round(process.uptime())} s`,
);
process.exitCode = failures.length + counts.skipped > 0 || counts.passed === 0 ? 1 : 0;
