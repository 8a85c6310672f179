import { test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';
import { look } from './lib/look.mjs';

test('ci: a row that fails to render leaves the rest of the page working', async (t) => {
  const place = await desk();
  t.after(() => place.close(/TypeError|already in CLOSING or CLOSED state/));
  const one = await place.open(talk('jurgen'), {
    // The page reads one message with a file that is null.
    init: () => {
      const { parse } = JSON;
      JSON.parse = (text) =>
        parse(text, (_, value) => (value?.text === 'Broken' ? { ...value, files: [null] } : value));
    },
  });
  await one.says('jurgen', 'Broken');
  await one.page.locator('.log').getByText('This entry cannot be shown.').waitFor();
  await one.box.fill('I am still here');
  await one.box.press('Enter');
  await one.page.locator('.log .b', { hasText: 'I am still here' }).waitFor();
  await look(one, 'broken-row');
});
