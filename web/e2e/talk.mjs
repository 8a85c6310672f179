// node e2e/talk.mjs CONSOLE_LINK CHAT_URL: an agent and a customer talk in Chromium until standard input ends. It
// prints a line when they have begun, and one with the result. The proof of a growing cluster uses it.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { agent } from './lib/agent.mjs';
import { launch } from './lib/browser.mjs';
import { ANNA, visitor } from './lib/visitor.mjs';

const PACE_MS = 1500;

/** Returns the times in milliseconds from each bye that a page has got to the next answer on another connection. */
function absences({ arrivals }) {
  const all = [];
  let left;
  for (const { frame, socket, at } of arrivals) {
    if (frame.ev === 'bye') {
      left ??= { socket, at };
    } else if (left && frame.ok && socket !== left.socket) {
      all.push(at - left.at);
      left = undefined;
    }
  }
  return all;
}

const [consoleLink, chatUrl] = process.argv.slice(2);
const stopped = new AbortController();
process.stdin.on('end', () => stopped.abort()).resume();

const browser = await launch();
try {
  const marta = await agent(browser, consoleLink);
  await marta.presence('Online');
  const anna = await visitor(browser, chatUrl, { hosted: true });
  const said = ['Does it hold?'];
  await anna.begin({ ...ANNA, text: said[0] });
  await marta.accept(ANNA.name);
  console.log('{}');
  while (!stopped.signal.aborted) {
    const [by, to] = said.length % 2 ? [marta, anna] : [anna, marta];
    const text = `Line ${said.length}.`;
    await by.say(text);
    await to.line(text).waitFor();
    said.push(text);
    await pause(PACE_MS);
  }
  assert.deepEqual(await anna.lines(), said);
  assert.deepEqual((await marta.lines()).slice(-10), said.slice(-10)); // the console draws only what is in view
  console.log(JSON.stringify({ lines: said.length, away_ms: [anna, marta].flatMap(absences) }));
} finally {
  await browser.close();
}
