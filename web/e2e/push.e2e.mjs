// A phone in a pocket: no page of the console is open there, and an offer reaches it all the same, by a push service that
// speaks the real protocol. Only the maker's own line to the browser is Chromium's test hook.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { makers, pocket, subscribable } from './lib/makers.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';

let service;
let place;
let phone;
let notes;

before(async () => {
  service = await makers();
  place = await centre({ env: service.env });
  const admin = await administrator(place.demo);
  const { agents } = await admin.call('config');
  const marta = agents.find((a) => a.name.startsWith('Marta')).id;
  const { link } = await admin.call('issue_link', { agent: marta });
  phone = await place.agent(0, { url: `${place.demo.base}/login#link=${link}`, permissions: ['notifications'] });
  notes = pocket(phone, place.demo.base);
});
after(async () => {
  await place.close();
  service.close();
});

test('the switch stands in one’s own settings, and the server knows this browser', async () => {
  await phone.page.addInitScript(subscribable, service.phone());
  await phone.page.goto(`${place.demo.base}/me`);
  await phone.page.getByText('Also while parley is closed').waitFor();
  await accessible(phone, 'the switch');
  const on = phone.page.getByRole('switch', { name: 'Notifications while parley is closed' });
  await on.check();
  await until(async () => (await on.isEnabled()) && (await on.isChecked()), 'the server has said yes');
  assert.equal(await phone.page.getByRole('alert').count(), 0);
});

test('a page in front needs no notification, and one that is over goes by itself', async () => {
  const deliver = await notes.line();
  const note = (lasts, tag = 'cnv_1') => JSON.stringify({ tag, title: 'Anna', body: 'Hello', url: '/c/1', lasts });
  await deliver(note(60_000));
  await until(async () => (await notes.shown()).length === 0, 'and taken away at once');
  await phone.page.goto(place.demo.shop_url);
  await deliver(note(10_000));
  await until(async () => (await notes.shown()).length === 1, 'it stands');
  await until(async () => (await notes.shown()).length === 0, 'it is over');
  await deliver(note(600_000));
  await deliver(note(10_000, 'cnv_2'));
  await until(
    async () => (await notes.shown()).length === 2,
    'the second one does not wait until the first one is over',
  );
  await until(async () => (await notes.shown()).map((n) => n.tag).join() === 'cnv_1', 'the first one stays');
  await notes.worker().evaluate(async () => (await self.registration.getNotifications()).forEach((n) => n.close()));
});

test('an offer comes to a browser without a page, and its button accepts it', async () => {
  const desk = await place.agent(0);
  await desk.presence('Online');
  const deliver = await notes.line();
  const anna = await place.visitor();
  await anna.open();
  await anna.begin({ ...ANNA, text: 'Is the blue one back?' });
  const sent = await service.take();
  await deliver(sent);
  await until(async () => (await notes.shown()).length === 1, 'the notification stands');
  const [note] = await notes.shown();
  assert.match(note.title, /^Offer from Nordlicht Outdoor · Support, \d\d s$/);
  assert.equal(note.body, `${ANNA.name}: Is the blue one back?`);
  const url = await notes.press('accept');
  assert.match(url, /^\/work\?accept=off_/);
  assert.deepEqual(await notes.shown(), []);
  await phone.page.goto(place.demo.base + url);
  await phone.line('Is the blue one back?').waitFor();
  await anna.with('Marta Kowalczyk');
  assert.equal(new URL(phone.page.url()).searchParams.get('accept'), null);
});
