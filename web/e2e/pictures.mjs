// Takes the pictures of the README and of the guides from running demos, and writes them to docs/pictures/.
// With names as arguments it takes only those pictures, such as `readme` or `dashboard`.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launch } from './lib/browser.mjs';
import { build } from './lib/build.mjs';
import { centre } from './lib/centre.mjs';
import { GUIDE_PICTURES, guideScene } from './lib/guidePictures.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { administrator } from './lib/rest.mjs';
import { sideScene } from './lib/sideScene.mjs';
import { confirmRefund, scriptedModel, shop } from './lib/toolScene.mjs';

const out = join(import.meta.dirname, '..', '..', 'docs', 'pictures');
const only = process.argv.slice(2);
/** @param {string} name */
const wanted = (name) => only.length === 0 || only.includes(name);

/** An agent's console, and the chat on the shop page. */
async function readmePictures() {
  const place = await centre();
  try {
    const marta = await place.agent(0, { viewport: { width: 1360, height: 800 } });
    await marta.presence('Online');
    const talk = async (name, email, text, answer) => {
      const one = await place.visitor({ viewport: { width: 1100, height: 720 } });
      await one.open();
      await one.begin({ name, email, text });
      await marta.accept(name);
      await marta.line(text).waitFor();
      if (answer) await marta.say(answer);
      if (answer) await one.line(answer).waitFor();
      return one;
    };
    await talk(
      'Tomasz Wiśniewski',
      'tomasz@example.org',
      'Is the Fjell 3 tent in stock in your Hamburg shop?',
      'Yes, two of them. Shall I put one aside for you?',
    );
    await talk('Lucía Fernández', 'lucia@example.org', 'Could I change the delivery address?');
    const anna = await talk(
      'Anna Vogel',
      'anna@example.org',
      'Hello! The second box arrived today, but the pole set is missing.',
      'I am sorry about that. I am asking our warehouse right now.',
    );
    await marta.note('The warehouse says: the poles left in a parcel of their own, due tomorrow.');
    await marta.say('The poles are in a parcel of their own. It arrives tomorrow.');
    await anna.say('Great, just in time for the weekend. Thank you!');
    await marta.line('just in time').waitFor();
    await anna.line('just in time').waitFor();
    await marta.page.getByTitle('Support, 0 waiting').waitFor();
    await marta.page.screenshot({ path: join(out, 'console.png') });
    await anna.page.screenshot({ path: join(out, 'chat.png') });
  } finally {
    await place.close();
  }
}

/**
 * Saves the window as WebP, which Playwright does not offer. The program embeds these files, and as
 * PNG they would be over twice as large.
 * @param {import('playwright-core').Page} page
 * @param {string} name
 */
async function saveWebP(page, name) {
  await page.mouse.move(0, 0);
  await page.waitForTimeout(2_000); // the numbers of the queues come once a second
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 80 });
  writeFileSync(join(out, `${name}.webp`), data, 'base64');
}

/** @param {string[]} names */
async function guidePictures(names) {
  const place = await centre({ history: true });
  try {
    const scene = await guideScene(place);
    for (const name of names) {
      try {
        await saveWebP(await GUIDE_PICTURES[name](scene), name);
      } catch (error) {
        console.error(`${name}: ${error.message}`);
        process.exitCode = 1;
      }
    }
  } finally {
    await place.close();
  }
}

/** This picture needs a mail server with a mailbox, which the demo does not have. */
async function sidePicture() {
  const [browser, centres] = await Promise.all([launch(), startPagetest()]);
  try {
    const {
      centre: { agents },
      conv,
      marta,
      connectMail,
      mail,
      answer,
    } = await sideScene(browser, centres);
    await connectMail();
    await marta.page.reload();
    const text = 'Only one of two parcels has arrived. Where is the other?';
    await agents.Marta.call('forward', { conv, to: ['per@carrier.example'], subject: 'Shipment 4711', text });
    await answer(await mail(text), 'It is in our depot in Kiel. We will deliver it tomorrow.');
    await marta.page.locator('.side-news').waitFor();
    await saveWebP(marta.page, 'side-conversation');
  } finally {
    await browser.close();
    await centres.close();
  }
}

/** The report of a load test on three nodes, whose agents are too few for its spike. */
async function loadTestPicture() {
  const folder = mkdtempSync(join(tmpdir(), 'parley-picture-'));
  const [scenario, report] = [join(folder, 'spike.yaml'), join(folder, 'report.html')];
  const stages = '[{ramp: 10s, rate: 10/s}, {hold: 10s}, {spike: 6s, rate: 60/s}, {hold: 24s}]';
  const thresholds = '{acknowledgement: p99 < 100ms, routing: p99 < 250ms, wait: p95 < 2s}';
  const lines = ['name: Newsletter', 'agents: 30', 'dialogues: {pace: 1s}', `stages: ${stages}`];
  writeFileSync(scenario, [...lines, `thresholds: ${thresholds}`].join('\n'));
  spawnSync(String(process.env.PARLEY_BINARY), ['bench', 'run', scenario, '--nodes', '3', '--html', report]);
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 960, height: 1320 } });
    await page.goto(`file://${report}`);
    await saveWebP(page, 'load-test');
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}

/** These pictures need a demo of their own, because the assistant answers all its customers. */
async function toolPictures() {
  const script = [];
  const [place, model, orders] = await Promise.all([centre(), scriptedModel(script), shop()]);
  try {
    const boss = await administrator(place.demo);
    const order = { type: 'string', title: 'Order', description: 'The number of the order' };
    const amount = { type: 'number', title: 'Amount', description: 'In euros' };
    const tools = [
      {
        name: 'look_up_order',
        description: 'Returns the status of one of the customer’s orders.',
        url: `${orders.url}/order`,
        parameters: { type: 'object', properties: { order }, required: ['order'] },
        changes: false,
      },
      {
        name: 'refund_order',
        description: 'Refunds an order that was lost or has arrived damaged.',
        url: `${orders.url}/refund`,
        parameters: {
          type: 'object',
          title: 'Refund an order',
          properties: { order, amount },
          required: ['order', 'amount'],
        },
        changes: true,
        approval: true,
      },
    ];
    const { id: bot } = await boss.call('put_bot', { name: 'Ada', model: { url: model.url, name: 'small' }, tools });
    if (wanted('assistant-tools')) {
      const { people } = await (await fetch(`${place.demo.base}/demo/state`)).json();
      const { url } = people.find((p) => p.role === 'administrator');
      const { page, context } = await place.agent(0, { url, viewport: { width: 1280, height: 1240 } });
      await page.goto(`${place.demo.base}/settings/bots/${bot}`);
      await page.locator('summary', { hasText: 'refund_order' }).click();
      await page.getByLabel('Address of the tool').last().fill('https://shop.example.org/parley/refund');
      await page.locator('.tool-fields').evaluate((element) => element.scrollIntoView());
      await saveWebP(page, 'assistant-tools');
      await context.close();
    }
    if (!wanted('tool-call')) return;
    for (const inbox of (await boss.call('config')).inboxes) await boss.call('put_inbox', { ...inbox, bot });
    const { marta } = await confirmRefund(place, boss, script);
    await saveWebP(marta.page, 'tool-call');
  } finally {
    model.close();
    orders.close();
    await place.close();
  }
}

const NAMES = [
  'readme',
  'load-test',
  'side-conversation',
  'assistant-tools',
  'tool-call',
  ...Object.keys(GUIDE_PICTURES),
];
const unknown = only.filter((name) => !NAMES.includes(name));
if (unknown.length > 0) throw new Error(`there is no picture ${unknown.join(', ')}`);

mkdirSync(out, { recursive: true });
const built = build();
try {
  if (wanted('readme')) await readmePictures();
  if (wanted('load-test')) await loadTestPicture();
  if (wanted('side-conversation')) await sidePicture();
  if (wanted('assistant-tools') || wanted('tool-call')) await toolPictures();
  const names = Object.keys(GUIDE_PICTURES).filter(wanted);
  if (names.length > 0) await guidePictures(names);
} finally {
  built.remove();
}
console.log(`pictures in ${out}`);
