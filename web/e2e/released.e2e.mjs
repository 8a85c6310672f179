// Pages that were written for a released program: every call of $parley is there and answers what it did.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { pageAPI } from './lib/pageapi.mjs';
import { ANNA } from './lib/visitor.mjs';

test('ci: the page API answers as each released one', async (t) => {
  const fixtures = new URL('../../cmd/parley/testdata/released/', import.meta.url);
  const place = await centre();
  t.after(() => place.close());
  const anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Hello' });
  await anna.line('Hello').waitFor();
  await anna.page.waitForFunction(() => window.$parley.get('chat'));
  const now = await pageAPI(anna.page);
  for (const release of readdirSync(fixtures)) {
    const then = JSON.parse(readFileSync(new URL(`${release}/page-api.json`, fixtures), 'utf8'));
    assert.deepEqual(
      then.names.filter((name) => !now.names.includes(name)),
      [],
    );
    for (const { call, answer } of then.calls) {
      const got = now.calls.find((one) => one.call.join() === call.join()).answer;
      if (Array.isArray(answer))
        assert.deepEqual(
          answer.filter((field) => !got.includes(field)),
          [],
          `${release}: ${call.join(' ')}`,
        );
      else assert.equal(got, answer, `${release}: ${call.join(' ')}`);
    }
  }
});
