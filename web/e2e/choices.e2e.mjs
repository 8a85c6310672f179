// A customer talks to a bot: its label, its stream, its buttons, and the button that asks for a person.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { scriptedBot } from './lib/bot.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let place, bot;
before(async () => {
  place = await centre();
  bot = await scriptedBot(place.demo, await administrator(place.demo), 'Nordlicht Outdoor');
});
after(() => place.close().finally(bot.close));

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });
const written = () => bot.events.filter((e) => e.type === 'message.created').map((e) => e.data);

test('a bot streams and offers buttons, until the customer asks for a person', async () => {
  const anna = await place.visitor({ viewport: { width: 360, height: 700 } });
  const { frame, page } = anna;
  const button = (name) => frame.getByRole('button', { name, exact: true });
  await anna.open();
  await frame.getByText('A bot answers first.').waitFor();
  await shot(page, 'bot-form');
  await anna.begin({ ...ANNA, text: 'My tent leaks' });
  await anna.with('Nora (bot)');
  await until(() => written().length === 1, 'the first message');
  const { conv, row } = written()[0];
  const sofia = await place.supervisor();
  await sofia.page.goto(`${place.demo.base}/c/${row.number}?id=${conv}`);
  await sofia.line('My tent leaks').waitFor();

  for (const text of ['I am', 'I am sorry. What']) {
    await bot.call('stream', { conv, text });
    await Promise.all([anna.line(text).waitFor(), sofia.line(text).waitFor()]);
  }
  await frame.locator('.nm', { hasText: 'Nora (bot)' }).waitFor();
  await shot(sofia.page, 'bot-console-stream');
  const question = 'I am sorry. What would you like?';
  const choices = [
    { label: 'A refund', value: 'refund' },
    { label: 'A repair in the workshop nearest to me, if it is free' },
  ];
  await bot.call('send', { conv, text: question, choices });
  await frame.getByRole('group', { name: question }).waitFor();
  await sofia.page.getByRole('list', { name: 'Buttons for the customer' }).getByText('A refund').waitFor();
  for (const one of [anna, sofia]) assert.deepEqual(await one.lines(), ['My tent leaks', question]);
  assert.equal(await frame.locator('.queue').count(), 0);
  await Promise.all([narrow(anna, 'buttons'), accessible(anna, 'buttons')]);
  await shot(page, 'bot-buttons');
  await shot(sofia.page, 'bot-console');

  await button('A refund').dblclick();
  await until(() => written().length === 2, 'the press');
  await bot.call('send', { conv, text: 'To your card?', choices: [{ label: 'Yes' }, { label: 'No' }] });
  await button('Yes').waitFor();
  assert.equal(await button('A refund').count(), 0);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await until(() => written().length === 3, 'the press by keyboard');
  assert.deepEqual(
    written().map(({ text, value }) => [text, value]),
    [
      ['My tent leaks', undefined],
      ['A refund', 'refund'],
      ['Yes', 'Yes'],
    ],
  );

  await bot.call('stream', { conv, text: 'Never finished' });
  await anna.line('Never finished').waitFor();
  await button('Talk to a person').click();
  await frame.locator('.sys', { hasText: 'A person will take over' }).waitFor();
  await frame.locator('.queue').waitFor();
  assert.deepEqual([await anna.line('Never finished').count(), await button('Talk to a person').count()], [0, 0]);
  assert.match((await bot.call('stream', { conv, text: 'Too late' })).code, /^not_/);
  await shot(page, 'bot-handed-over');
});

test('right to left and in the dark, a customer asks for a person after the bot has resolved', async () => {
  const earlier = written().length;
  const nour = await place.visitor({
    url: `${place.demo.base}/chat/${bot.inbox}?lang=ar&theme=dark`,
    viewport: { width: 320, height: 640 },
  });
  const { page } = nour;
  await page.locator('input').first().fill('نور');
  await page.locator('input[type=email]').fill('nour@example.org');
  await page.locator('textarea').fill('مرحبًا');
  await page.locator('button[type=submit]').click();
  await until(() => written().length > earlier, 'the first message');
  const { conv } = written().at(-1);
  await bot.call('send', {
    conv,
    text: 'ماذا تريد؟',
    choices: [{ label: 'استرداد المبلغ' }, { label: 'x'.repeat(80) }],
  });
  await page.getByRole('button', { name: 'استرداد المبلغ' }).waitFor();
  await Promise.all([narrow(nour, 'Arabic buttons'), accessible(nour, 'Arabic buttons')]);
  await shot(page, 'bot-arabic');
  await bot.call('resolve', { conv });
  await page.locator('.choices').waitFor({ state: 'detached' });
  await page.getByRole('radio').first().waitFor({ state: 'attached' });
  await shot(page, 'bot-resolved');
  await page.getByRole('button', { name: 'التحدث مع شخص' }).click();
  await page.locator('.queue').waitFor();
});
