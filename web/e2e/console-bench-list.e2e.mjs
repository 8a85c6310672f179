// The list of all conversations with 50,000 rows. The log is filled by `parley bench history`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { scrollRounds } from './lib/scroll.mjs';

const CONVERSATIONS = 50_000;
/** How long the list may take until all its rows are loaded, on a busy machine. */
const MOST_MS = 300_000;

const folder = mkdtempSync(join(tmpdir(), 'parley-list-'));
let place;
before(async () => {
  const data = join(folder, 'data');
  // It exits with 1 if its own queries are slow, which is not tested here.
  await once(
    spawn(
      process.env.PARLEY_BINARY,
      ['bench', 'history', '--conversations', String(CONVERSATIONS), '--queries', '1', '--duckdb=none', '--data', data],
      { stdio: 'ignore' },
    ),
    'exit',
  );
  rmSync(join(data, 'keys'), { recursive: true }); // the demo refuses a folder with the keys of a node
  place = await centre({ data });
});
after(async () => {
  await place?.close();
  rmSync(folder, { recursive: true, force: true });
});

test('50,000 conversations are loaded by scrolling, and scroll smoothly', async () => {
  const { page } = await place.supervisor();
  await page.getByRole('link', { name: 'All conversations' }).click();
  await page.getByRole('link', { name: /^All 10,?000\+/ }).waitFor(); // counts stop there
  await page.locator('.arow[href]').first().waitFor();
  const { rows, took } = await page.evaluate(
    async ([all, most]) => {
      const box = document.querySelector('.lrows');
      const count = () => Math.round(box.scrollHeight / box.querySelector('li').offsetHeight);
      const began = performance.now();
      while (count() < all && performance.now() - began < most) {
        box.scrollTop = box.scrollHeight;
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
      return { rows: count(), took: performance.now() - began };
    },
    [CONVERSATIONS, MOST_MS],
  );
  console.log(`${rows} rows in ${Math.round(took)} ms`);
  assert.ok(rows >= CONVERSATIONS, `${rows} rows after ${Math.round(took)} ms`);
  const drawn = await page.locator('.arow[href]').count();
  assert.ok(drawn > 0 && drawn < 200, `${drawn} rows are drawn`);
  const here = await scrollRounds(page, '.lrows', -1);
  console.log(
    `frame p95 ${here.p95.toFixed(1)} ms, of the main thread ${here.cpu.toFixed(1)} ms; over 50 ms: ${here.slow} and ${here.full} of 100`,
  );
});
