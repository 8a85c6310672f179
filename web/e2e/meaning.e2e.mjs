// An administrator tests an embeddings server, turns the search by meaning on, and turns it off again.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { look } from './lib/look.mjs';
import { administrator } from './lib/rest.mjs';

let place;
const server = createServer(async (request, response) => {
  const { input } = await json(request);
  if (request.headers.authorization !== 'Bearer sk-secret') {
    response.writeHead(401).end('{"error":{"message":"Invalid API Key"}}');
    return;
  }
  const data = input.map((text, index) => ({ index, embedding: [...createHash('sha512').update(text).digest()] }));
  response.end(JSON.stringify({ data }));
});

before(async () => {
  await new Promise((listens) => server.listen(0, '127.0.0.1', listens));
  place = await centre();
});
after(() => (server.close(), place.close()));

test('ci: an embeddings server is tested, saved and removed', async () => {
  const boss = await administrator(place.demo);
  await boss.call('put_article', { title: 'Refunds', text: 'Refunds take five days.' });
  const state = await (await fetch(`${place.demo.base}/demo/state`)).json();
  const admin = await place.agent(0, { url: state.people.find((p) => p.role === 'administrator').url });
  const { page } = admin;
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(`${place.demo.base}/settings/articles`);
  await page.getByRole('link', { name: 'Search by meaning' }).click();
  await page.getByText('Customers’ questions and agents’ searches go to this server').waitFor();
  await page.getByLabel('Address of the model’s server').fill(`http://127.0.0.1:${server.address().port}/v1`);
  await page.getByLabel('Model', { exact: true }).fill('small');
  await press('Test server');
  await page.getByText(/The test failed: .*Invalid API Key/).waitFor();
  await press('Save');
  await page.getByText(/Last failure.*401/).waitFor();
  await look(admin, 'meaning-failing');

  await page.getByLabel('API key of the server').fill('sk-secret');
  await page.getByLabel('Maximum wait, ms').fill('2000');
  await press('Save');
  await page.getByText('On. Articles are found by words and meaning.').waitFor();
  await page.getByText(/Articles indexed: (\d+) of \1/).waitFor();
  assert.equal((await boss.call('embeddings', {})).embeddings.wait_ms, 2000);
  await press('Test server');
  await page.getByText(/answered in/).waitFor();
  await look(admin, 'meaning-on');

  await page.getByLabel('Turn off, and remove these settings').check();
  await press('Save');
  await page.getByText('Off. Articles are found by their words alone.').waitFor();
});
