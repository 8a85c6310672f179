// The part of `make shots` that checks itself: the console on the demo's data, in several windows,
// has no clipped or overlapping text.
import { join } from 'node:path';
import { person } from './lib/browser.mjs';
import { ask, linkOf, stranger } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';
import { settled } from './lib/settled.mjs';
import { textFaults } from './lib/textFaults.mjs';

/** Width, height, and the browser's font size in pixels. */
const WINDOWS = {
  laptop: [1280, 800, 16],
  tablet: [1024, 768, 16],
  phone: [390, 844, 16],
  'large-font': [1280, 800, 32],
};

/** The name of a page, who opens it, its address, and an element that comes with its data. */
const PAGES = [
  ['work', 'agent', '/work', 'a.cv'],
  ['chat', 'agent', ({ chat }) => `/c/${chat.number}`, '.log .b'],
  ['card', 'agent', ({ chat }) => `/c/${chat.number}?card=1`, '.cust .props'],
  ['ticket', 'agent', ({ ticket }) => `/c/${ticket.number}`, '.log .b'],
  ['done', 'agent', '/work/done', 'a.cv'],
  ['waiting', 'agent', '/home', '.arow'],
  ['queue', 'agent', ({ queue }) => `/queues/${queue}`, '.qrow'],
  ['all', 'agent', '/all', '.arow .lb'],
  ['all-tickets', 'agent', '/all?kind=ticket', '.arow .name'],
  ['all-beside', 'agent', ({ chat }) => `/c/${chat.number}?in=all`, '.arow .lb'],
  ['search', 'agent', '/search?q=tent', 'main mark'],
  ['customers', 'agent', '/contacts', 'main a[href*="/contacts/"]'],
  ['me', 'agent', '/me', '.setting'],
  ['wall', 'admin', '/wall', '.feed.rated li'],
  ['wall-table', 'admin', '/wall?view=table', '.tbl.figures'],
  ['reports', 'admin', '/reports', '.ov-main .kpi'],
  ['report', 'admin', '/reports?figure=first_response', '.rep-table'],
  ['settings-queues', 'admin', '/settings/queues', '.tbl td'],
  ['settings-queue', 'admin', ({ queue }) => `/settings/queues/${queue}`, '.form'],
  ['settings-agents', 'admin', '/settings/agents', '.tbl td'],
];

/**
 * Checks the pages whose names contain `only`, and saves their pictures in the folder `out`.
 * Returns the number of pictures, and a line for each fault.
 */
export async function checkLayout(browser, out, only) {
  const pages = PAGES.filter(([name]) => `layout-${name}`.includes(only));
  const result = { pictures: 0, faults: [] };
  if (pages.length === 0) return result;
  const demo = await startDemo({ history: true });
  try {
    const people = {
      agent: await signIn(browser, demo, demo.agents[0].url),
      admin: await signIn(browser, demo, demo.admin_url),
    };
    const scene = await addTodaysWork(demo, people);
    for (const [name, who, path, loaded] of pages) {
      const { page, resize } = people[who];
      await resize(WINDOWS.laptop);
      await page.goto(demo.base + (typeof path === 'function' ? path(scene) : path));
      try {
        await page.locator(loaded).first().waitFor({ state: 'attached' });
      } catch {
        result.faults.push(`layout-${name}: ${loaded} did not come up`);
      }
      for (const [look, size] of Object.entries(WINDOWS)) {
        const picture = `layout-${name}-${look}`;
        await resize(size);
        await page.screenshot({ path: join(out, `${picture}.png`) });
        result.pictures++;
        for (const fault of await textFaults(page)) result.faults.push(`${picture}: ${fault}`);
      }
    }
    for (const { page } of Object.values(people)) await page.context().close();
  } finally {
    await demo.stop();
  }
  return result;
}

/** Opens the console with a one-time link. `call` sends a command of the same person. */
async function signIn(browser, demo, url) {
  const { body: session } = await ask(demo.base, 'redeem', { link: linkOf(url) });
  const { page, context } = await person(browser, { folded: true });
  await page.addInitScript((text) => localStorage.setItem('parley.session', text), JSON.stringify(session));
  await page.goto(`${demo.base}/work`);
  await page.locator('.me .slots').waitFor();
  const devtools = await context.newCDPSession(page);
  return {
    page,
    id: session.agent.id,
    async call(command, body = {}) {
      const answer = await ask(demo.base, command, body, `Bearer ${session.token}`);
      if (answer.status !== 200) throw new Error(`${command}: ${JSON.stringify(answer.body)}`);
      return answer.body;
    },
    async resize([width, height, font]) {
      await page.setViewportSize({ width, height });
      await devtools.send('Page.setFontSizes', { fontSizes: { standard: font } });
      // Lists measure their rows, and a phone loads scripts of its own.
      await page.waitForTimeout(400);
      await settled(page);
    },
  };
}

/** The demo's history has only ended conversations. This adds open ones, and bad ratings of today. */
async function addTodaysWork(demo, { agent, admin }) {
  const { inboxes } = await admin.call('config');
  const begin = async (command, name, more) => {
    const customer = stranger(demo.base, inboxes[0].id);
    const email = `${name.split(' ')[0].toLowerCase()}@example.org`;
    const text = 'The second box arrived today, but the poles of the tent are missing.';
    return { customer, ...(await customer(command, { name, email, text, ...more })) };
  };
  for (const name of ['Olga', 'Ben', 'Chiara', 'Dmitri', 'Emre', 'Fatima', 'Gustav', 'Hanna']) {
    const { conv, customer } = await begin('start', `${name} Lindqvist`);
    await agent.call('pick', { conv });
    await agent.call('send', { conv, text: 'They are on their way.' });
    await customer('end', { conv });
    await customer('rate', { conv, score: 'bad', comment: 'I had to ask three times for my parcel.' });
  }
  const chat = await begin('start', 'Anna-Lena von Weißenfels-Oberhauser');
  const ticket = await begin('ticket', 'Tomasz Wiśniewski', { subject: 'The poles are missing' });
  for (const [{ conv }, priority] of [
    [chat, 'urgent'],
    [ticket, 'high'],
  ]) {
    await agent.call('pick', { conv });
    await agent.call('set_priority', { conv, priority });
  }
  const { conv } = await begin('start', 'Priya Raghunathan');
  await admin.call('note', { conv, text: `@${agent.id} Can you take this one?` });
  const { row } = await admin.call('view', { conv });
  return { chat, ticket, queue: row.queue.id };
}
