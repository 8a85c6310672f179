// Pictures of every page and state in light, dark and phone width, into shots/, for people to look at.
// The console stands over centres in memory, each with the morning of lib/scene.mjs; the widget over answers (fake/gateway.mjs).
// layout.mjs adds pictures of the demo, and fails for clipped or overlapping text in them.
import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { CUSTOMER, conversation, host, INBOX, MARTA, play, serve, talk } from './fake/gateway.mjs';
import { checkLayout } from './layout.mjs';
import { launch, person } from './lib/browser.mjs';
import { build } from './lib/build.mjs';
import { aim, enter, talk as thread } from './lib/consoleFixture.mjs';
import { PATIENCE_MS } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { png } from './lib/picture.mjs';
import { settled } from './lib/settled.mjs';

const here = import.meta.dirname;
const out = join(here, '..', '..', 'shots');
const only = process.argv[2] ?? '';
const GREETS = { key: 'inb_1', text: 'Unsure about the size?\nWe know this tent.', from: MARTA.name };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, deviceScaleFactor: 2 };
const LOOKS = ['light', 'dark', 'phone', 'phone-dark'];

if (!only) rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
const built = build();
const [browser, centres] = await Promise.all([launch(), startPagetest()]);
const gateway = await serve({
  'GET /api/v1/files/cnv_1/*': () => ({ type: 'image/png', body: png(328, 210) }),
  'GET /proactive.js': () => ({
    type: 'text/javascript',
    body: `import(new URL('proactive-card.js', document.currentScript.src)).then((card) => card.default(${JSON.stringify(GREETS)}))`,
  }),
  'GET /demo/state': () => ({ body: JSON.stringify(demoState()) }),
  'GET /demo/now': () => ({ body: JSON.stringify(demoState()) }),
});
const site = await host(gateway.base);
const greeting = await host(gateway.base, {
  inside: `<script async src="${gateway.base}/proactive.js?key=inb_1"></script>`,
});
const jobs = [];
/** The longest time an offer may last. */
const OFFER_MS = 120_000;

/** One state in every look: reach(page, phone) brings it up, once for light and dark. */
function shot(name, reach, { looks = LOOKS, options = {} } = {}) {
  if (!name.includes(only)) return;
  for (const phone of [false, true]) {
    const these = looks.filter((look) => look.startsWith('phone') === phone);
    if (these.length > 0) jobs.push({ name, reach, options, phone, looks: these });
  }
}

async function take({ name, reach, options, phone, looks }) {
  const { context, page } = await person(browser, {
    reducedMotion: 'reduce',
    folded: true,
    ...options,
    ...(phone && PHONE),
  });
  page.setDefaultTimeout(PATIENCE_MS);
  try {
    await reach(page, phone);
    for (const look of looks) {
      await page.emulateMedia({ colorScheme: look.endsWith('dark') ? 'dark' : 'light' });
      await settled(page);
      await page.screenshot({ path: join(out, `${name}-${look}.png`) });
    }
  } finally {
    await context.close();
  }
}

/** A page waits more than it works: two at a time take half as long. */
async function takeAll() {
  const all = jobs.length;
  const failed = [];
  let done = 0;
  let pictures = 0;
  const lane = async () => {
    for (let job = jobs.shift(); job; job = jobs.shift()) {
      await take(job).then(
        () => (pictures += job.looks.length),
        (error) => failed.push(`${job.name}-${job.looks[0]}: ${String(error.message).split('\n')[0]}`),
      );
      tell(++done, all, job.name);
    }
  };
  await Promise.all(Array.from({ length: Math.min(2, availableParallelism()) }, lane));
  const layout = await checkLayout(browser, out, only);
  pictures += layout.pictures;
  console.log(`${pictures} pictures in shots/${failed.length > 0 ? `, ${failed.length} states did not come up:` : ''}`);
  for (const line of failed) console.error(line);
  for (const line of layout.faults) console.error(line);
  if (failed.length > 0 || layout.faults.length > 0 || pictures === 0) process.exitCode = 1;
}

/** One line that is written over; where nobody looks, one for each tenth. */
function tell(done, all, name) {
  if (process.stdout.isTTY)
    process.stdout.write(`\r\x1b[K${done} of ${all} states, ${name}${done === all ? '\n' : ''}`);
  else if (Math.floor((done * 10) / all) > Math.floor(((done - 1) * 10) / all)) console.log(`${done} of ${all} states`);
}

function demoState() {
  const people = [
    ['Marta Kowalczyk', 'agent'],
    ['Jonas Berger', 'agent'],
    ['Ines Vogt', 'supervisor'],
    ['Lindiwe Nkosi', 'administrator'],
  ];
  return {
    inbox: 'inb_1',
    quick_inbox: 'inb_1',
    centre: 'Nordlicht Outdoor',
    queues: 2,
    address: 'http://127.0.0.1:8080',
    metrics: 'http://127.0.0.1:9090/metrics',
    data: '/home/marta/parley-data',
    pid: 48213,
    ready_ms: 412,
    customers: { an_hour: 120, paused: false, here: 7 },
    tour: { wrote: true, waited_ms: 9000, answered: true, noted: true, lapsed: false, resumed: false },
    people: people.map(([name, role], i) => ({ id: `agt_${i}`, name, role, url: '#' })),
  };
}

// Console
/** Opens the console over a centre of its own, which ends with the page. options: those of enter. */
const inside = async (page, path, options) => {
  const s = await enter(centres, { page, context: page.context() }, path, options);
  page.once('close', () => void s.centre.close());
  return s;
};

shot('sign-in', (page) => inside(page, '/login', { calm: true, signedOut: true }));
shot('sign-in-refused', async (page) => {
  await inside(page, '/login', { calm: true, signedOut: true });
  await page.getByLabel('Username').fill('marta');
  await page.getByLabel('Password').fill('wrong');
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('alert').waitFor();
});
shot('console-empty', async (page) => {
  await inside(page, '/work', { calm: true });
  await page.getByText('All answered').waitFor();
});
shot('console-list', async (page) => {
  await inside(page);
  await page.locator('a.cv').first().waitFor();
});
shot('console-thread', async (page) => {
  const s = await inside(page, thread('anna'), { past: true });
  await page.locator('.log .b').first().waitFor();
  await s.customers.anna.call('peek', { conv: s.anna, text: 'Also: is there a discount for' });
  await page.locator('.peek').waitFor();
});
shot('console-offer', async (page, phone) => {
  const s = await inside(page, phone ? '/work' : thread('anna'));
  await s.offer(OFFER_MS);
  await page.locator('section.offer').first().waitFor();
});
shot('console-offers-end', async (page) => {
  const s = await inside(page);
  await s.offer(5_000);
  await page.locator('section.offer').first().waitFor();
  await page.locator('.offer.ended').waitFor();
});
shot('console-note', async (page) => {
  await inside(page, thread('anna'));
  await page.getByRole('tab', { name: 'Note' }).click();
  await page.locator('.comp textarea').fill('Warehouse says 16:00. Please do not send a new set before.');
});
shot('console-rtl', async (page) => {
  await inside(page, thread('maryam'));
  await page.locator('.log .b').first().waitFor();
});
shot('console-cut', async (page) => {
  const s = await inside(page, thread('anna'));
  await page.locator('.log .b').first().waitFor();
  s.line.down = true;
  s.line.cut();
  await page.locator('.comp textarea').fill('While the line is away');
  await page.locator('.comp textarea').press('Enter');
  await page.locator('.bar.warn').filter({ visible: true }).first().waitFor();
});
shot('console-refused', async (page) => {
  const s = await inside(page, thread('anna'));
  await page.locator('.log .b').first().waitFor();
  s.line.refuse.set('send', { code: 'forbidden', message: 'You may not do this.' });
  await page.locator('.comp textarea').fill('This one is refused');
  await page.locator('.comp textarea').press('Enter');
  await page.getByText('Not sent').filter({ visible: true }).first().waitFor();
});
shot('console-busy', async (page) => {
  const s = await inside(page, thread('anna'));
  await page.locator('.log .b').first().waitFor();
  s.line.refuse.set('send', { code: 'busy', message: 'A lot is going on right now.', retry_after_ms: 1_000 });
  await page.locator('.comp textarea').fill('It left Hamburg yesterday.');
  await page.getByRole('button', { name: /^Send/ }).click();
  await page.getByText('Sending takes longer').filter({ visible: true }).first().waitFor();
});
shot('console-assign', async (page) => {
  await inside(page, thread('anna'), { self: 'Ines' });
  await page.locator('.log .b').first().waitFor();
  await page.keyboard.press('t');
  await page.getByRole('menu', { name: 'Assign to' }).waitFor();
});
shot(
  'console-presence',
  async (page) => {
    await inside(page);
    await page.locator('button.me').click();
    await page.getByRole('menuitemradio').first().waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot(
  'console-keys',
  async (page) => {
    await inside(page);
    await page.keyboard.press('?');
    await page.getByRole('dialog').waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot(
  'console-palette',
  async (page) => {
    await inside(page, thread('anna'));
    await page.locator('.log .b').first().waitFor();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: /^Find a command/ }).waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot(
  'console-palette-found',
  async (page) => {
    await inside(page, thread('anna'));
    await page.locator('.log .b').first().waitFor();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: /^Find a command/ }).fill('re');
  },
  { looks: ['light', 'dark'] },
);
shot(
  'console-picked',
  async (page) => {
    const { numbers } = await inside(page, thread('anna'));
    await page.locator('.log .b').first().waitFor();
    await page.keyboard.press('x');
    await page.getByText('1 selected').waitFor();
    await page.keyboard.press('j');
    await page.locator(`a.cv:not([href*="/c/${numbers.anna}"])[aria-current]`).waitFor();
    await page.keyboard.press('x');
    await page.getByText('2 selected').waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot(
  'console-held',
  async (page) => {
    const s = await inside(page, thread('anna'));
    await page.getByRole('heading', { name: 'Done today' }).waitFor();
    await aim(page, '.rows');
    await s.me.call('send', { conv: s.maryam, text: 'Yes, until it is packed.' });
    await s.give(s.anon, 'Jonas');
    await page.getByRole('button', { name: '2 changes' }).waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot('console-offers', async (page, phone) => {
  const s = await inside(page, phone ? thread('anna') : '/me');
  await s.offer(OFFER_MS, 3);
  await page
    .locator('section.offer')
    .nth(phone ? 0 : 2)
    .waitFor();
});
shot('console-done', async (page) => {
  await inside(page, '/work/done');
  await page.locator('a.cv').first().waitFor();
});
shot('console-new', async (page) => {
  await inside(page, '/work/new');
  await page.getByRole('button', { name: 'Pick' }).first().waitFor();
});
shot(
  'console-nothing',
  async (page) => {
    await inside(page, '/work/reply?queue=que_none');
    await page.getByText('Nothing here').waitFor();
  },
  { looks: ['light'] },
);
shot('console-rival', async (page) => {
  const s = await inside(page, thread('anna'));
  await page.locator('.comp textarea').fill('It left Hamburg yester');
  await s.answers(s.anna, 'It is on its way.');
  await page.getByText(/needs a second press/).waitFor();
  await page.locator('.comp textarea').press('Enter');
  await page.getByText('Press again').waitFor();
});
shot(
  'console-emoji',
  async (page) => {
    await inside(page, thread('anna'));
    await page.locator('.comp textarea').pressSequentially('Thank you :th');
    await page.getByRole('listbox', { name: 'Emoji' }).waitFor();
  },
  { looks: ['light', 'phone-dark'] },
);
shot('console-tray', async (page) => {
  await inside(page, thread('anna'));
  await page.getByLabel('Files to attach').setInputFiles([
    { name: 'box.png', mimeType: 'image/png', buffer: png(240, 160) },
    { name: 'Packliste_NO-20931_Karton-2-von-2.pdf', mimeType: 'application/pdf', buffer: Buffer.alloc(9_000, 1) },
    { name: 'empty.txt', mimeType: 'text/plain', buffer: Buffer.alloc(0) },
  ]);
  await page.getByText('This file is empty').waitFor();
});
shot(
  'console-actions',
  async (page) => {
    await inside(page, thread('anna'));
    await page.getByRole('button', { name: 'Actions' }).click();
    await page.getByRole('dialog', { name: 'Actions' }).waitFor();
  },
  { looks: ['phone', 'phone-dark'] },
);
shot(
  'console-more',
  async (page) => {
    await inside(page);
    await page.getByRole('button', { name: 'More' }).click();
    await page.getByRole('dialog', { name: 'More' }).waitFor();
  },
  { looks: ['phone', 'phone-dark'] },
);
shot('console-queues', async (page) => {
  await inside(page, '/queues');
  await page.locator('.qline').first().waitFor();
});
shot(
  'console-folded',
  async (page) => {
    await inside(page, thread('anna'));
    await page.locator('.log .b').first().waitFor();
    await page.keyboard.press('[');
    await page.locator('.folded').waitFor();
  },
  { looks: ['light'] },
);
shot(
  'console-card',
  async (page) => {
    await inside(page, (s) => `${thread('anna')(s)}&card=1`, { past: true });
    await page.getByRole('region', { name: 'Customer card' }).waitFor();
  },
  { looks: ['phone', 'phone-dark'] },
);
shot('console-queue', async (page) => {
  await inside(page, (s) => `/queues/${s.ids.sales}`);
  await page.getByText('Longest wait').waitFor();
});
shot('console-me', (page) => inside(page, '/me'));
shot('console-contact', async (page) => {
  await inside(
    page,
    async (s) => `/contacts/${(await s.centre.agents.Ines.call('view', { conv: s.anna })).row.contact}`,
    { past: true },
  );
  await page.getByText('Wrong size of hiking boots').waitFor();
});
shot('console-read', async (page) => {
  const s = await inside(page, thread('anna'), { self: 'Ines' });
  await page.locator('.log .b').first().waitFor();
  await s.give(s.anna, 'Jonas');
  await page.getByRole('button', { name: 'Take over' }).waitFor();
});
shot('wall', async (page) => {
  await inside(page, '/wall', { self: 'Ines' });
  await page.locator('.agc').first().waitFor();
});
shot('lists', async (page) => {
  await inside(page, '/all', { self: 'Ines' });
  await page.locator('.arow').first().waitFor();
});
shot('reports', async (page) => {
  await inside(page, '/reports', { self: 'Ines' });
  await page.locator('.rep-table').waitFor();
});

// Settings
const admin = (page, path, options) =>
  inside(page, (s) => `/settings${typeof path === 'function' ? path(s) : path}`, { self: 'Lindiwe', ...options });
const support = ({ ids }) => `/queues/${ids.support}#offer_ms`;
const form = (page, name) => page.locator('.form').getByRole('textbox', { name });
shot('settings', async (page, phone) => {
  await admin(page, '');
  await (
    phone ? page.getByRole('link', { name: 'Queues' }).first() : page.getByRole('link', { name: 'Nordlicht Outdoor' })
  ).waitFor();
});
shot('settings-centre', async (page) => {
  await admin(page, '/centre');
  await form(page, 'Centre name').first().waitFor();
});
shot('settings-queues', async (page) => {
  await admin(page, '/queues');
  await page.locator('.tbl').getByRole('link', { name: 'Sales' }).waitFor();
});
shot('settings-members', async (page) => {
  await admin(page, '/members');
  await page.locator('.ranks td').first().waitFor();
});
shot('settings-queue-folded', async (page) => {
  await admin(page, ({ ids }) => `/queues/${ids.support}`);
  await page
    .locator('#members')
    .getByText(/agents$/)
    .first()
    .waitFor();
});
shot('settings-queue', async (page) => {
  await admin(page, support);
  await form(page, 'Offer timeout').fill('20');
  await page.getByText('1 change', { exact: true }).waitFor();
});
shot('settings-faults', async (page) => {
  await admin(page, support);
  await form(page, 'Offer timeout').fill('2');
  await form(page, 'Queue priority').fill('hundred');
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByText(/2 fields? need/).waitFor();
});
shot('settings-conflict', async (page) => {
  const { centre } = await admin(page, support);
  await form(page, 'Offer timeout').fill('20');
  await centre.put('queue', 'Support', { offer_ms: 45_000 });
  await page.getByRole('heading', { name: /^Version \d+ was saved meanwhile/ }).waitFor();
});
shot(
  'settings-leave',
  async (page, phone) => {
    await admin(page, support);
    await form(page, 'Offer timeout').fill('20');
    await (phone
      ? page.goBack()
      : page.keyboard.press('Escape').then(() => page.getByRole('link', { name: 'Back to work' }).click()));
    await page.getByRole('dialog').waitFor();
  },
  { looks: ['light', 'dark'] },
);
shot('settings-inboxes', async (page) => {
  await admin(page, '/inboxes');
  await page.getByRole('link', { name: 'Nordlicht Outdoor' }).waitFor();
});
for (const tab of ['look', 'proactive', 'form', 'work', 'privacy', 'install']) {
  shot(`settings-inbox-${tab}`, async (page) => {
    await admin(page, ({ ids }) => `/inboxes/${ids.shop}/${tab}`);
    await page.locator('.settop h1').waitFor();
    await page.waitForTimeout(600);
  });
}
shot('settings-contrast', async (page) => {
  await admin(page, ({ ids }) => `/inboxes/${ids.shop}/look`);
  await form(page, /colour/i)
    .first()
    .fill('#7f8a8c');
  await page.keyboard.press('Tab');
  await page.waitForTimeout(600);
});
shot('settings-agents', async (page) => {
  await admin(page, '/agents');
  await page.locator('.tbl').getByRole('link', { name: 'Marta Kowalczyk' }).waitFor();
});
for (const [what, name] of [
  ['role', 'Role'],
  ['queues', 'Queues'],
  ['limit', 'Capacity'],
]) {
  shot(`settings-several-${what}`, async (page) => {
    await admin(page, '/agents');
    for (const agent of ['Jonas Berger', 'Élodie Desrosiers', 'دانا حدّاد'])
      await page.getByRole('checkbox', { name: `Select ${agent}` }).check();
    const several = page.getByRole('group', { name: 'For all selected agents' });
    await several.getByRole('button', { name }).click();
    if (what === 'queues') await several.getByRole('checkbox').nth(1).click();
    await page.waitForTimeout(200);
  });
}
shot('settings-begin', async (page) => {
  const bare = (_, line) =>
    line.amend.set('config', ({ queues, agents, ...more }) => ({
      ...more,
      queues: queues.slice(0, 1),
      agents: agents.filter((a) => a.name === 'Lindiwe Nkosi'),
      inboxes: [],
    }));
  await admin(page, '', { calm: true, before: bare });
  await page.getByText('Until the first conversation').waitFor();
});
shot('settings-agent', async (page) => {
  await admin(page, ({ centre }) => `/agents/${centre.agents.Marta.id}`);
  await form(page, 'Name').first().waitFor();
});

// Widget
const chat = async (page, script) => {
  const game = await play(page, script);
  await page.goto(site.base);
  await page.locator('#parley button').click();
  return { game, frame: page.frameLocator('#parley iframe') };
};
const talking = (over) => ({ conversations: [conversation(over)], history: { cnv_1: talk() } });

shot('shop', async (page) => {
  await play(page);
  await page.goto(`${gateway.base}/shop/`);
  await page.getByRole('button', { name: 'Open chat' }).waitFor();
});
shot('shop-chat', async (page) => {
  await play(page, talking());
  await page.goto(`${gateway.base}/shop/`);
  await page.getByRole('button', { name: 'Open chat' }).click();
  await page.frameLocator('iframe[title=Chat]').getByText('we leave at 6').waitFor();
});
const closed = {
  inbox: { ...INBOX, mail: true },
  availability: { state: 'message', ticket: true, opens_at: Date.now() + 2 * 86_400_000 },
};
shot('widget-ticket', async (page) => {
  const { frame } = await chat(page, closed);
  await frame.getByLabel('Subject').waitFor();
});
shot('widget-hosted', async (page) => {
  await play(page, talking());
  await page.goto(`${gateway.base}/widget/?key=inb_1&full`);
  await page.getByText('we leave at 6').waitFor();
});
shot('widget-greets', async (page) => {
  await play(page);
  await page.goto(greeting.base);
  await page.getByRole('button', { name: 'Answer' }).waitFor();
});
shot('widget-greets-form', async (page) => {
  await play(page);
  await page.goto(greeting.base);
  await page.getByRole('button', { name: 'Answer' }).click();
  await page.frameLocator('#parley iframe').getByText('We know this tent.').waitFor();
});
shot('widget-form', async (page) => {
  const { frame } = await chat(page);
  await frame.getByLabel('Name').fill('Anna-Lena');
  await frame.getByLabel('E-mail').fill('anna@posteo');
  await frame.getByLabel('How can we help?').fill('The second box arrived, but the pole set is missing');
  await frame.getByRole('button', { name: 'Start the chat' }).click();
  await frame.getByText('Looks unfinished').waitFor();
});
shot('widget-waiting', async (page) => {
  const { frame, game } = await chat(page, {
    conversations: [conversation({ status: 'new', agent: undefined, delivered: 0, seen: 0, seq: 2 })],
    history: { cnv_1: talk().slice(0, 2) },
  });
  await frame.getByText('pole set is missing').waitFor();
  game.push('queue', 'cnv_1', { position: 2, wait_ms: 61_000 });
  await frame.getByText('You are second in line').first().waitFor();
});
shot('widget-waiting-overtaken', async (page) => {
  const { frame, game } = await chat(page, {
    conversations: [conversation({ status: 'new', agent: undefined, delivered: 0, seen: 0, seq: 2 })],
    history: { cnv_1: talk().slice(0, 2) },
  });
  await frame.getByText('pole set is missing').waitFor();
  game.push('queue', 'cnv_1', { position: 4, wait_ms: 400_000 });
  game.push('queue', 'cnv_1', { position: 5, wait_ms: 500_000 });
  await frame.getByText('goes first').waitFor();
});
shot('widget-closed-unread', async (page) => {
  const { frame, game } = await chat(page, talking());
  await frame.getByText('we leave at 6').waitFor();
  await frame.getByRole('button', { name: /^Close chat/ }).click();
  await page.getByRole('button', { name: 'Open chat' }).waitFor(); // a line that comes while it closes has been seen
  game.event('message', 'cnv_1', 8, { from: { kind: 'agent', ...MARTA }, text: 'Are you there?' });
  await page.getByRole('button', { name: 'Open chat, 1 new message' }).waitFor();
});
for (const locale of ['ar', 'de', 'pl', 'fr', 'es']) {
  shot(
    `widget-${locale}-form`,
    async (page) => {
      const { frame } = await chat(page);
      await frame.locator('[name=email]').fill('anna@posteo');
      await frame.locator('button[type=submit]').click();
      await frame.locator('.err').first().waitFor();
    },
    { options: { locale } },
  );
  shot(
    `widget-${locale}-waiting`,
    async (page) => {
      const { frame, game } = await chat(page, {
        conversations: [conversation({ status: 'new', agent: undefined, delivered: 0, seen: 0, seq: 2 })],
        history: { cnv_1: talk().slice(0, 2) },
      });
      await frame.getByText('pole set is missing').waitFor();
      game.push('queue', 'cnv_1', { position: 2, wait_ms: 61_000 });
      await frame.locator('.pos b').waitFor();
    },
    { options: { locale } },
  );
  shot(
    `widget-${locale}-chat`,
    async (page) => {
      const { frame, game } = await chat(page, talking());
      await frame.getByText('we leave at 6').waitFor();
      game.push('typing', 'cnv_1', { who: { kind: 'agent', ...MARTA }, on: true });
      await frame.locator('.dots').waitFor();
    },
    { options: { locale } },
  );
}
shot('widget-chat', async (page) => {
  const { frame, game } = await chat(page, talking());
  await frame.getByText('we leave at 6').waitFor();
  game.push('typing', 'cnv_1', { who: { kind: 'agent', ...MARTA }, on: true });
  await frame.getByRole('img', { name: /is writing/ }).waitFor();
});
shot('widget-files', async (page) => {
  const file = { hash: 'h1', name: 'box.png', size: 70_000, type: 'image/png', width: 328, height: 210 };
  const list = { hash: 'h2', name: 'Packliste_NO-20931_Karton-2-von-2.pdf', size: 184_000, type: 'application/pdf' };
  const sent = {
    ev: 'message',
    conv: 'cnv_1',
    seq: 8,
    at: Date.now(),
    body: { from: CUSTOMER, text: '', files: [file, list], key: 'k9' },
  };
  const { frame } = await chat(page, {
    conversations: [conversation({ seq: 8 })],
    history: { cnv_1: [...talk(), sent] },
  });
  await frame.getByRole('img', { name: 'box.png' }).waitFor();
});
shot('widget-cut', async (page) => {
  const { frame, game } = await chat(page, talking());
  await frame.getByText('we leave at 6').waitFor();
  game.refuse = true;
  await game.socket.close({ code: 1001 });
  await frame.getByLabel('Write a message').fill('while away');
  await frame.getByRole('button', { name: 'Send' }).click(); // on a phone Enter breaks the line
  await frame.getByText('Trying again in').waitFor();
});
shot('widget-rating', async (page) => {
  const resolved = { ev: 'resolved', conv: 'cnv_1', seq: 8, at: Date.now(), body: { by: 'agent', survey: true } };
  const { frame } = await chat(page, {
    conversations: [conversation({ status: 'resolved', survey: true, seq: 8, ended_at: Date.now() })],
    history: { cnv_1: [...talk(), resolved] },
  });
  await frame.getByRole('heading', { name: /How was it/ }).waitFor();
  await frame.getByText('Good', { exact: true }).click();
});
shot('widget-thanks', async (page) => {
  const resolved = { ev: 'resolved', conv: 'cnv_1', seq: 8, at: Date.now(), body: { by: 'agent', survey: true } };
  const script = {
    conversations: [conversation({ status: 'resolved', survey: true, seq: 8, ended_at: Date.now() })],
    history: { cnv_1: [...talk(), resolved] },
  };
  const { frame } = await chat(page, { ...script, answers: { rate: ({ id }, game) => game.say({ re: id, ok: {} }) } });
  await frame.getByText('Good', { exact: true }).click();
  await frame.getByRole('button', { name: 'Send rating' }).click();
  await frame.getByText('Thank you').waitFor();
});
shot('widget-failed', async (page) => {
  const { frame } = await chat(page, {
    ...talking(),
    answers: {
      send: ({ id }, game) => game.say({ re: id, error: { code: 'forbidden', message: 'You may not do this.' } }),
    },
  });
  await frame.getByLabel('Write a message').fill('This one is refused');
  await frame.getByRole('button', { name: 'Send' }).click();
  await frame.getByText('Not sent').waitFor();
});
shot('widget-list', async (page) => {
  const more = [
    conversation({
      unread: 1,
      last: { text: 'Your pole set left Hamburg yesterday.', at: Date.now(), from: { kind: 'agent', ...MARTA } },
    }),
    conversation({
      conv: 'cnv_2',
      number: 4711,
      status: 'closed',
      ended_at: Date.now() - 9e8,
      last: { text: 'Thank you!', at: Date.now() - 9e8, from: 'customer' },
    }),
  ];
  const { frame } = await chat(page, { conversations: more, history: { cnv_1: talk() }, inbox: INBOX });
  await frame.getByRole('button', { name: 'All conversations' }).click();
  await frame.getByRole('navigation', { name: 'Your conversations' }).waitFor();
});
shot('widget-refused', async (page) => {
  await page.routeWebSocket(/\/ws\b/, (socket) => socket.close({ code: 4403 }));
  await page.goto(site.base);
  await page.getByRole('button', { name: 'Open chat' }).click();
  await page
    .frameLocator('iframe[title=Chat]')
    .getByRole('heading', { name: 'The chat is not available here' })
    .waitFor();
});
shot('demo', async (page) => {
  await page.goto(`${gateway.base}/demo/`);
  await page.getByText('Ten minutes').waitFor();
});

await takeAll();
await browser.close();
await centres.close();
built.remove();
gateway.close();
site.close();
greeting.close();
