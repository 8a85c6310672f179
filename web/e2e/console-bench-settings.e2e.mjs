// The settings of a centre with 5,000 agents in 200 queues. Prints how long /settings/members takes to open (the target
// is 1 s) and to show a keystroke (50 ms), and what it receives. It fails for too many bytes or rows, never for a time.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk } from './lib/consoleFixture.mjs';
import { marks, median, opening, spans } from './lib/cpu.mjs';
import { largeCentre } from './lib/largeCentre.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

function report(name, rounds) {
  const [took, cpu] = ['took', 'cpu'].map((what) => median(rounds.map((r) => r[what])).toFixed(0));
  console.log(`${name}: ${cpu} ms of the main thread, ${took} ms until it is painted`);
}

/** Types over the text of a field. Returns the times until the key is painted, and until `row` is the table's first. */
async function typing(field, text, row = '') {
  await field.selectText();
  let took;
  const all = await marks(field.page(), async () => {
    took = await field.page().evaluate(
      async ([typed, first]) => {
        const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        await painted();
        const { startTime } = performance.mark('key');
        document.execCommand('insertText', false, typed);
        await painted();
        const key = performance.mark('painted').startTime - startTime;
        while (!document.querySelector('.ranks tbody th .cut').textContent.startsWith(first)) await painted();
        await painted();
        return { key, found: performance.mark('found').startTime - startTime };
      },
      [text, row],
    );
  });
  const [[key], [found]] = [spans(all, 'painted'), spans(all, 'found')];
  return { key: { took: took.key, cpu: key }, found: { took: took.found, cpu: key + found } };
}

test('the ranks of 5,000 agents in 200 queues', async () => {
  const one = await place.open('/work', { self: 'Lindiwe', calm: true, before: largeCentre });
  const { page, line } = one;
  let bytes = 0;
  line.amend.set('config', (ok) => ((bytes += Buffer.byteLength(JSON.stringify(ok))), ok));
  const received = (name, most, times = 1) => {
    const kb = Math.round(bytes / times / 1000);
    console.log(`${name}: ${kb} KB of configuration`);
    assert.ok(kb < most, name);
  };

  const link = 'a[href="/settings/members"]';
  const opened = [];
  for (let i = 0; i < 5; i++) {
    await page.goto(`${one.url}/settings/teams`); // each round starts without the page's code and agents
    await page.locator('.version').waitFor();
    opened.push(await opening(page, link, '.ranks td input'));
  }
  report('/settings/members opens', opened);
  received('the settings and their first page of agents', 300, opened.length);
  assert.equal(await page.locator('.ranks tbody tr').count(), 50);

  bytes = 0;
  const searches = [];
  for (const name of ['Ben', 'Dmitri', 'Emeka', 'Farah', 'Greta'])
    searches.push(await typing(page.getByPlaceholder('Find an agent'), name, name));
  report(
    'a keystroke in the search',
    searches.map((r) => r.key),
  );
  report(
    'the result of a search',
    searches.map((r) => r.found),
  );
  received('a search', 60, searches.length);

  const ranks = [];
  for (const rank of '45678') ranks.push((await typing(page.locator('.ranks td input').first(), rank)).key);
  report('the first keystroke in a rank, which shows the save bar', ranks.slice(0, 1));
  report('a keystroke in a rank', ranks);
  await one.leave();
});
