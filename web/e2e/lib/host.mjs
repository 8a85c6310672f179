// A visitor on somebody else's page, over a gateway made of answers: what the tests of the widget's states begin with.
import assert from 'node:assert/strict';
import { play } from '../fake/gateway.mjs';
import { person } from './browser.mjs';

/** Opens the page; the chat is opened unless `closed`. script: what the gateway plays; before: run in every frame first. */
export async function guest(browser, site, { script, before, given, closed = false, ...options } = {}) {
  const one = await person(browser, options);
  if (before) await one.page.addInitScript(before, given);
  one.game = await play(one.page, script);
  await one.page.goto(site.base);
  one.launcher = one.page.locator('#parley button');
  one.frame = one.page.frameLocator('#parley iframe');
  if (!closed) await one.launcher.click();
  return one;
}

/** Nothing in the browser's console, nothing from a third host. */
export async function leave({ context, complaints, strangers }, allow = /^$/) {
  await context.close();
  assert.deepEqual(
    complaints.filter((c) => !allow.test(c)),
    [],
  );
  assert.deepEqual(strangers, []);
}
