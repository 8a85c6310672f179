// Pages that were written for the released program: every call of $parley is there and answers what it did.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { pageAPI } from './lib/pageapi.mjs';
import { ANNA } from './lib/visitor.mjs';

test('the page API answers as the released one', async () => {
  const then = JSON.parse(
    readFileSync(new URL('../../cmd/parley/testdata/released/page-api.json', import.meta.url), 'utf8'),
  );
  const place = await centre();
  const anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Hello' });
  await anna.line('Hello').waitFor();
  const now = await pageAPI(anna.page);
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
        call.join(' '),
      );
    else assert.equal(got, answer, call.join(' '));
  }
  await place.close();
});
