// The states that the pictures of docs/guides show, in a demo with history.
import { unfold } from './folds.mjs';
import { chooseWorstDay } from './intraday.mjs';
import { until } from './listen.mjs';
import { startPagetest } from './pagetest.mjs';
import { ratingMail } from './ratingMail.mjs';
import { administrator, stranger } from './rest.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {Awaited<ReturnType<typeof guideScene>>} Scene */

const WINDOW = { viewport: { width: 1280, height: 760 }, folded: true };
const TALL = { width: 1280, height: 1040 };

const QUESTIONS = [
  ['Tomasz Wiśniewski', 'tomasz', 'Is the Fjell 3 tent in stock in your Hamburg shop?'],
  ['Anna Vogel', 'anna', 'Hello! The second box arrived today, but the pole set is missing.'],
  ['Lucía Fernández', 'lucia', 'Could I change the delivery address?'],
];

/**
 * Signs in the people who are in the pictures. Marta has two chats, and a third is offered to her.
 * @param {Awaited<ReturnType<typeof import('./centre.mjs').centre>>} place
 */
export async function guideScene(place) {
  const { base } = place.demo;
  const { call, changeQueue } = await administrator(place.demo);
  const config = await call('config');
  const support = config.queues.find((q) => q.name === 'Support');
  const inbox = config.inboxes.find((i) => i.name === 'Nordlicht Outdoor').id;
  const lindiwe = config.agents.find((a) => a.role === 'administrator').id;
  await changeQueue('Support', { offer_ms: 120_000 });

  const { link } = await call('issue_link', { agent: lindiwe });
  let tab = await place.agent(0, { ...WINDOW, url: `${base}/login#link=${link}` });
  const marta = await place.agent(0, WINDOW);
  await marta.presence('Online');
  const write = ([name, user, text]) => stranger(base, inbox)('start', { name, email: `${user}@example.org`, text });
  for (const question of QUESTIONS.slice(0, 2)) {
    await write(question);
    await marta.accept(question[0]);
    await marta.line(question[2]).waitFor();
    await marta.say('One moment, I am asking our warehouse.');
  }
  await write(QUESTIONS[2]);

  /** Opens an address as the administrator, and waits for a text. A new tab drops unsaved changes. */
  const open = async (path, text) => {
    await tab.page.close();
    tab = await place.agent(0, { context: tab.context, url: base + path });
    const { page } = tab;
    await page.getByText(text).filter({ visible: true }).first().waitFor();
    return page;
  };
  return {
    marta,
    write,
    open,
    changeQueue,
    queue: `/settings/queues/${support.id}`,
    inbox: `/settings/inboxes/${inbox}`,
  };
}

/**
 * Opens the overview of last week, once the index has the whole history.
 * @param {Scene} scene
 */
async function lastWeek({ open }, more = '') {
  let page;
  await until(async () => {
    page = await open(`/reports?period=last_week${more}`, 'Durations are medians.');
    return (await page.getByText('Part of the cluster did not answer').count()) === 0;
  }, 'the index has the whole history');
  await page.locator('.ov-heat tbody tr').first().waitFor();
  return page;
}

/**
 * Each function brings up the state of the picture with its name, and returns the page that shows it.
 * @type {Record<string, (scene: Scene) => Promise<Page>>}
 */
export const GUIDE_PICTURES = {
  async offer({ marta }) {
    await marta.note('The poles left in a parcel of their own, due tomorrow.');
    await marta.page.getByRole('tab', { name: 'Reply' }).click();
    await marta.box.fill('The poles are in a second parcel. It arrives tomorrow.');
    await marta.offer.waitFor();
    return marta.page;
  },
  queue: ({ open, queue }) => open(queue, 'Business hours'),
  inbox: ({ open, inbox }) => open(`${inbox}/look`, 'Brand colour'),
  agents: ({ open }) => open('/settings/agents', 'Marta Kowalczyk'),
  async role({ open }) {
    const page = await open('/settings/roles', 'Restricted agent');
    await page.setViewportSize(TALL);
    await page.getByRole('button', { name: 'Restricted agent' }).click();
    await page.getByRole('heading', { name: 'Permissions' }).waitFor();
    return page;
  },
  async 'customer-export'({ open }) {
    const page = await open('/contacts', 'Anna Vogel');
    await page.getByRole('link', { name: 'Anna Vogel' }).first().click();
    await page.getByRole('button', { name: 'Export data' }).click();
    await page.getByRole('button', { name: 'Save file' }).waitFor();
    return page;
  },
  async email({ open, inbox }) {
    const page = await open(`${inbox}/mail`, 'Sending e-mail');
    await unfold(page, 'Sending e-mail');
    return page;
  },
  'sign-in': ({ open }) => open('/settings/sign-in', 'Issuer URL'),
  async history({ open, queue }) {
    const page = await open(queue, 'Business hours');
    await page.getByRole('button', { name: 'History' }).click();
    await page.getByText('Current version').waitFor();
    return page;
  },
  async article({ open }) {
    const page = await open('/settings/articles?q=return', 'Help centre');
    await page.locator('.articles a').first().click();
    await page.locator('.article-paper .document').waitFor();
    return page;
  },
  async 'help-centre'({ open, inbox }) {
    const page = await open('/settings/articles', 'Help centre');
    await page.goto(new URL(`/articles/${inbox.split('/').at(-1)}?q=returns`, page.url()).href);
    await page.getByRole('link', { name: 'Returns and refunds' }).click();
    await page.getByRole('table').waitFor();
    return page;
  },
  async 'rating-page'({ open, inbox }) {
    const page = await open(`${inbox}/privacy`, 'Sensitive data');
    const centres = await startPagetest(); // the demo has no mail server
    try {
      const { html } = await ratingMail(await centres.open(), 'en');
      await page.setViewportSize({ width: 960, height: 640 });
      await page.goto(/http[^"]+score=good/.exec(html)[0]);
    } finally {
      await centres.close();
    }
    return page;
  },
  async masking({ open, inbox }) {
    const page = await open(`${inbox}/privacy`, 'Sensitive data');
    await page.getByLabel('Card numbers').check();
    await page.getByRole('radio', { name: /^Unless something was masked/ }).check();
    return page;
  },
  async whatsapp({ open, inbox }) {
    const page = await open(`${inbox}/channel`, 'Kind of channel');
    await page.getByLabel('Kind of channel').selectOption({ label: 'WhatsApp' });
    await page.getByLabel('Phone number ID').fill('100200300');
    await page.getByLabel('Business account ID').fill('200300400');
    return page;
  },
  async assistant({ open }) {
    const page = await open('/settings/bots/new', 'Kind of bot');
    await page.getByRole('radio', { name: /^Assistant/ }).check();
    await page.getByLabel('Name', { exact: true }).fill('Ada');
    await page.getByLabel('Address of the model’s server').fill('https://models.example.org/v1');
    return page;
  },
  async rule({ open }) {
    const page = await open('/settings/rules', 'New rule');
    await page.setViewportSize(TALL);
    await page.getByRole('button', { name: 'New rule' }).first().click();
    await page.getByRole('dialog').getByRole('link', { name: 'Reply outside business hours' }).click();
    await page.getByText('Meet all conditions').waitFor();
    return page;
  },
  reports: lastWeek,
  async reasons(scene) {
    const page = await lastWeek(scene);
    const card = page.getByRole('region', { name: /^Conversations by/ });
    await card.getByRole('button', { name: 'Change', exact: true }).click();
    await card.evaluate((element) => element.scrollIntoView());
    return page;
  },
  async coaching(scene) {
    const page = await lastWeek(scene, '&sort_agent=satisfaction');
    const worst = page.getByRole('region', { name: 'Agents' }).locator('tbody tr').first();
    await worst.locator('[data-of=Satisfaction] a').click();
    await page.locator('.rep-behind li').first().waitFor();
    return page;
  },
  async conversations({ open }) {
    const page = await open('/all', 'More filters');
    await page.locator('.arow').first().waitFor();
    return page;
  },
  async 'what-if'({ open, queue }) {
    const page = await open(`${queue}#limit`, 'Agent capacity in this queue');
    await page.setViewportSize(TALL);
    await page.getByLabel('Agent capacity in this queue').fill('1');
    await page.getByRole('button', { name: 'What if…' }).click();
    const card = page.getByRole('region', { name: 'What if' });
    await card.getByRole('button', { name: 'Replay' }).click();
    await card.getByText(/^Without changes, the replay/).waitFor({ timeout: 120_000 });
    await card.evaluate((element) => element.scrollIntoView());
    return page;
  },
  async staffing({ open }) {
    const page = await open('/reports', 'Staffing');
    await page.getByRole('link', { name: 'Staffing' }).click();
    await page.setViewportSize(TALL);
    await page.locator('.staffing-queues').waitFor({ timeout: 120_000 });
    return page;
  },
  async intraday({ open }) {
    const page = await open('/reports/intraday', 'Service level last week');
    await page.setViewportSize(TALL);
    await chooseWorstDay(page);
    return page;
  },
  async merging({ write, open }) {
    await write(['Greta Holm', 'greta', 'My order 4711 has not arrived.']);
    const { number } = await write(['Greta Holm', 'greta', 'Any news about order 4711?']);
    const page = await open(`/c/${number}`, 'Possible duplicate');
    await page.getByRole('button', { name: 'Merge conversations…' }).click();
    await page.getByLabel('This is the same person').check();
    return page;
  },
  // This one is last, because all other pages would announce its alert.
  async dashboard({ open, changeQueue }) {
    await changeQueue('Support', { alert_waiting: 1 });
    const page = await open('/wall', 'The threshold is 1.');
    await page.setViewportSize({ width: 1520, height: 860 });
    return page;
  },
};
