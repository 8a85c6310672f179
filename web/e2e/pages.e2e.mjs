// Every page of the console opens, without an error and without a violation of the rules of accessibility. The pages are read
// from the routes in the source, so a new one is checked without a change here, unless its address has a parameter.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { accessibleInBothSchemes, narrow } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { settled } from './lib/settled.mjs';

let place;
before(async () => {
  place = await desk();
});
// The centre has no history, so the server refuses the forecast of the staffing page, and Chromium logs that.
after(() => place.close(/already in CLOSING or CLOSED state|status of 422/));

/** The paths of all routes. Relative ones are those of the settings. */
function routes() {
  const source = new URL('../console/', import.meta.url);
  return readdirSync(source, { recursive: true })
    .filter((name) => name.endsWith('.tsx') && !name.includes('.test.'))
    .flatMap((name) => [...readFileSync(new URL(name, source), 'utf8').matchAll(/<Route\s+path="([^"]+)"/g)])
    .map(([, path]) => (path.startsWith('/') ? path : `/settings/${path}`).replace(/\/\*$/, ''))
    .filter((path) => path !== '');
}

/** The addresses to open for each route that cannot be opened as it is. */
async function examples(one) {
  const { centre, ids, me } = one;
  const { contact } = (await me.call('view', { conv: one.anna })).row;
  const label = await centre.put('label', 'Refund', { color: 'red' });
  const attribute = await centre.put('attribute', 'Order', { key: 'order', type: 'number', subject: 'conversation' });
  const team = await centre.agents.Lindiwe.call('put_team', { name: 'Days', members: [centre.agents.Marta.id] });
  const role = await centre.agents.Lindiwe.call('put_role', { name: 'Trainee', base: 'agent', scope: 'own' });
  await me.call('put_view', { name: 'Open ones', query: 'status=open' });
  const [{ view }] = (await me.call('views')).views;
  return {
    // These are for people who are not signed in: see axe.e2e.mjs, sign-in.e2e.mjs and wall.e2e.mjs.
    '/login': [],
    '/login/sso': [],
    '/login/reset': [],
    '/display': [],
    '/work/:bucket': ['/work/new', '/work/done', '/work/reply?queue=que_none'],
    '/c/:number': [talk('anna')(one)],
    '/views/:id': [`/views/${view}`],
    '/queues/:id': [`/queues/${ids.sales}`, '/queues/all'],
    '/contacts/:id': [`/contacts/${contact}`],
    '/settings/queues/:id': [`/settings/queues/${ids.support}`, `/settings/queues/que_${'0'.repeat(31)}1`],
    '/settings/inboxes/:id': [`/settings/inboxes/${ids.shop}`],
    '/settings/inboxes/:id/:tab': [], // the test follows the links of an inbox
    '/settings/agents/:id': [`/settings/agents/${centre.agents.Marta.id}`],
    '/settings/teams/:id': [`/settings/teams/${team.id}`],
    '/settings/roles/:id': [`/settings/roles/${role.id}`],
    '/settings/rules/:id': ['/settings/rules/new?template=out_of_hours'],
    '/settings/service-levels/:id': ['/settings/service-levels/new'],
    '/settings/articles/:id': ['/settings/articles/new'],
    '/settings/bots/:id': ['/settings/bots/new'],
    '/settings/panels/:id': ['/settings/panels/new'],
    '/settings/webhooks/:id': ['/settings/webhooks/new'],
    '/settings/labels/:id': [`/settings/labels/${label.id}`, `/settings/labels/${attribute.id}`],
  };
}

/** Shows a page without loading the console again, and waits for its code and its data. */
async function show({ page, line }, address) {
  await page.evaluate((to) => {
    history.pushState({}, '', to);
    dispatchEvent(new PopStateEvent('popstate', { state: {} }));
  }, address);
  await settled(page, line);
  await page.locator('.app').getByRole('heading', { level: 1 }).first().waitFor();
}

for (const [title, check] of [
  ['ci: every page of the console opens', narrow],
  ['every page of the console is accessible', accessibleInBothSchemes],
]) {
  test(title, async () => {
    const one = await place.open('/me', { self: 'Lindiwe' });
    const { page } = one;
    const special = await examples(one);
    const addresses = new Set(routes().flatMap((path) => special[path] ?? path));
    assert.ok(addresses.has('/wall') && addresses.has('/settings/centre'), 'the routes were found in the source');
    for (const address of addresses) {
      assert.doesNotMatch(address, /:/, 'a route with a parameter needs an example');
      assert.equal((await fetch(one.url + address, { method: 'HEAD' })).status, 200, `the server has ${address}`);
      await show(one, address);
      // An unknown address leads to the first page. A saved view leads to the list with its filters.
      const path = address.replace(/^\/views\/.*/, '/all').split('?')[0];
      const expected = path === '/mentions' ? '/home' : path;
      assert.ok(page.url().startsWith(one.url + expected), `${address} leads to ${page.url()}`);
      await check(one, address);
      const tabs = page.locator(`a[href^="/settings/inboxes/${one.ids.shop}/"]`);
      for (const tab of await tabs.evaluateAll((links) => links.map((a) => a.pathname))) addresses.add(tab);
    }
    assert.ok(addresses.has(`/settings/inboxes/${one.ids.shop}/privacy`), 'the tabs of an inbox were found');
    await one.leave();
  });
}
