// @vitest-environment happy-dom
import { memory } from '@parley/client';
import { render } from 'preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { settle, World } from '../client/fake';
import { respectInputMethods } from '../kit/keys';
import { App } from './app';
import { Host } from './host';
import { Session } from './session';

beforeEach(() =>
  vi.useFakeTimers({
    now: new Date(2026, 1, 3, 23, 58),
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'],
  }),
);
afterEach(() => {
  render(null, document.body);
  vi.useRealTimers();
});

/** Renders the app with an open conversation whose last message was just sent. */
async function chat() {
  const world = new World();
  world.time = Date.now();
  const host = new Host(window);
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store: memory(), env: world });
  render(<App session={session} host={host} />, document.body);
  session.start();
  const conv = {
    conv: 'cnv_1',
    number: 1,
    status: 'open' as const,
    survey: false,
    seq: 1,
    started_at: world.time,
    delivered: 0,
    seen: 0,
    unread: 0,
  };
  const peer = await world.connect({
    inbox: { id: 'inb_1', name: 'Shop', anonymous: true, centre: 'Shop', peek: false, rating: true },
    conversations: [conv],
    now: world.time,
  });
  peer.ok(peer.of('history')[0]!, {
    events: [
      { ev: 'message', conv: 'cnv_1', seq: 1, at: world.time, body: { from: { kind: 'customer' }, text: 'Hello' } },
    ],
    more: false,
  });
  await vi.dynamicImportSettled();
  const drawn = async () => {
    await settle();
    await vi.advanceTimersByTimeAsync(100);
  };
  await drawn();
  return { world, peer, session, drawn };
}

/** Renders the hosted page with conversations that have no events. */
async function hosted(inbox: object, conversations: object[] = [], more: object = {}) {
  const world = new World();
  const host = new Host(window, true);
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store: memory(), env: world });
  render(<App session={session} host={host} />, document.body);
  session.start();
  const shop = { id: 'inb_1', name: 'Shop', anonymous: false, centre: 'Shop', peek: false, rating: false, ...inbox };
  const convs = conversations.map((c) => ({ conv: 'cnv_1', number: 7, seq: 0, started_at: 1, unread: 0, ...c }));
  const peer = await world.connect({ inbox: shop, conversations: convs as never, ...more });
  const drawn = async () => {
    for (let n = 0; n < 3; n++) {
      await vi.advanceTimersByTimeAsync(100);
      await vi.dynamicImportSettled();
    }
    return document.body.textContent;
  };
  await drawn();
  const button = (name: string) => [...document.querySelectorAll('button')].find((b) => b.textContent === name);
  return {
    session,
    peer,
    shop,
    drawn,
    button,
    press: (name: string) => (button(name)!.click(), drawn()),
    type(selector: string, value: string) {
      const field = Object.assign(document.querySelector<HTMLInputElement>(selector)!, { value });
      field.dispatchEvent(new Event('input', { bubbles: true }));
      return drawn();
    },
  };
}

test('an inbox that is archived says so in place of its form, and leaves the typed text to copy', async () => {
  const { peer, shop, drawn, type } = await hosted({});
  await type('[name=text]', 'Is the tent warm?');
  peer.say({ ev: 'inbox', body: { ...shop, archived: true } });
  expect(await drawn()).toContain('We take no new conversations here');
  expect(document.querySelector('form')).toBeNull();
  expect(document.querySelector('textarea')).toMatchObject({ readOnly: true, value: 'Is the tent warm?' });
});

test.each([
  ['resolved', true],
  ['closed', false],
])('in an archived inbox, a %s conversation has a text field and is on the next page: %s', async (status, want) => {
  const { session, peer, drawn } = await hosted({ archived: true }, [{ status }]);
  expect([document.querySelector('.tx textarea') !== null, session.known]).toEqual([want, want]);
  session.show(null);
  expect(await drawn()).not.toContain('New conversation');
  peer.say({ ev: 'message', conv: 'cnv_1', seq: 1, at: 1, body: { from: { kind: 'agent' }, text: 'Yes' } });
  expect(session.known, 'with an unread answer').toBe(true);
});

test('the live region has the newest announcement, and none that is no longer true', async () => {
  const { peer, drawn } = await chat();
  const region = document.querySelector('p.vh[role=status]')!;
  let seq = 1;
  const after = async (ev: string, body: object) => {
    peer.say({ ev, conv: 'cnv_1', seq: ++seq, at: Date.now(), body } as never);
    await drawn();
    return region.textContent.trim();
  };
  const [marta, ines] = [
    { kind: 'agent', id: 'agt_1', name: 'Marta' },
    { kind: 'agent', id: 'agt_2', name: 'Ines' },
  ];
  expect(await after('assigned', { agent: marta, how: 'accepted' })).toBe('You are talking to Marta');
  expect(await after('message', { from: marta, text: '**Yes**' })).toBe('Marta: Yes');
  const first = region.firstChild;
  expect(await after('message', { from: marta, text: '**Yes**' })).toBe('Marta: Yes');
  expect(region.firstChild).not.toBe(first);
  expect(await after('message_deleted', { seq })).toBe('');
  const files = [{ hash: 'a', name: 'label.pdf', size: 1, type: 'application/pdf' }];
  expect(await after('message', { from: marta, text: 'Here', files })).toBe('Marta: Here\nFile label.pdf');
  expect(await after('joined', { agent: ines })).toBe('Ines joined');
  expect(await after('assigned', { agent: ines, how: 'accepted' })).toBe('You were transferred to Ines');
  expect(await after('unassigned', { transferred: true })).toBe('You were transferred. You keep your place in line');
  expect(await after('assigned', { agent: marta, how: 'accepted' })).toBe('You are talking to Marta');
  expect(await after('unassigned', {})).toBe('You are waiting again. You keep your place');
  expect(await after('closed', { reason: 'banned' })).toBe('This chat is closed');
});

test('a question that an agent has answered by accepting is gone, and a double tap does not answer it', async () => {
  const { peer, drawn } = await chat();
  const event = (seq: number, ev: string, status: string) =>
    peer.say({
      ev,
      conv: 'cnv_1',
      seq,
      at: Date.now(),
      body: { agent: { id: 'agt_1', name: 'Marta' } },
      set: { status },
    } as never);
  const button = (name: string) =>
    [...document.querySelectorAll<HTMLButtonElement>('.queue button')].find((b) => b.textContent === name);
  event(2, 'unassigned', 'new');
  await drawn();
  button('Leave a message')!.click();
  await drawn();
  await vi.dynamicImportSettled();
  await drawn();
  expect(document.activeElement?.tagName).not.toBe('BUTTON');
  expect(button('Leave a message')!.closest<HTMLElement>('[style]')!.style.pointerEvents).toBe('none');
  await vi.advanceTimersByTimeAsync(1000);
  await drawn();
  expect(button('Leave a message')!.closest<HTMLElement>('[style]')!.style.pointerEvents).toBe('auto');
  event(3, 'assigned', 'open');
  await drawn();
  event(4, 'unassigned', 'new');
  await drawn();
  expect([button('Keep waiting'), button('Leave a message')?.disabled]).toEqual([undefined, false]);
});

test('an answer in another conversation is counted on the button that leads to it', async () => {
  const { peer, drawn } = await chat();
  const answer = (conv: string) =>
    peer.say({
      ev: 'message',
      conv,
      seq: 2,
      at: Date.now(),
      body: { from: { kind: 'agent', id: 'agt_1', name: 'Marta' }, text: 'Done' },
    } as never);
  const back = () => document.querySelector('.back')!;
  peer.say({ ev: 'started', conv: 'cnv_2', seq: 1, at: Date.now(), body: { number: 2 } } as never);
  answer('cnv_1');
  await drawn();
  expect([back().textContent, back().getAttribute('aria-label')]).toEqual(['', 'All conversations']);
  answer('cnv_2');
  await drawn();
  expect([back().textContent, back().getAttribute('aria-label')]).toEqual(['1', 'All conversations, 1 new message']);
});

test('"Today" is "Yesterday" from midnight on', async () => {
  const { world, drawn } = await chat();
  const day = () => document.querySelector('.sys')?.textContent;
  expect(day()).toBe('Today');
  world.time += 2 * 60_000;
  await vi.advanceTimersByTimeAsync(2 * 60_000);
  await drawn();
  expect(day()).toBe('Yesterday');
});

test('Enter sends, but not the one that confirms the word of an input method', async () => {
  respectInputMethods();
  const { peer, drawn } = await chat();
  const box = document.querySelector<HTMLTextAreaElement>('.tx textarea')!;
  const enter = async (init: object) => {
    box.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true, ...init }));
    await drawn();
  };
  box.value = 'にほん';
  box.dispatchEvent(new Event('input', { bubbles: true }));
  await drawn();
  await enter({ isComposing: true });
  await enter({ keyCode: 229 }); // Safari: the composition has ended already
  expect(peer.of('send')).toEqual([]);
  await enter({ keyCode: 13 });
  expect(peer.of('send').map((f) => f.body.text)).toEqual(['にほん']);
});

test('in a chat without a form, the key after the first Enter reaches the text field', async () => {
  const world = new World();
  const host = new Host(window, true);
  vi.spyOn(host, 'focused', 'get').mockReturnValue(true);
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store: memory(), env: world });
  render(<App session={session} host={host} />, document.body);
  session.start();
  await world.connect({
    inbox: { id: 'inb_1', name: 'Shop', anonymous: true, centre: 'Shop', peek: false, rating: true, no_form: true },
  });
  const box = () => document.querySelector<HTMLTextAreaElement>('.tx textarea');
  while (!box()) {
    await vi.advanceTimersByTimeAsync(100);
    await vi.dynamicImportSettled();
  }
  box()!.value = 'Hello';
  box()!.dispatchEvent(new Event('input', { bubbles: true }));
  await settle();
  box()!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
  for (let n = 0; n < 10; n++) await Promise.resolve(); // renders, but does not paint
  expect([session.outbox.items.length, box()!.value, document.activeElement === box()]).toEqual([1, '', true]);
});

test.each([
  ['Marta', true],
  ['Shop', false],
])('the answer to a proactive message of %s at night: the ticket form is shown: %s', async (from, ticket) => {
  const world = new World();
  const host = new Host(window);
  const session = new Session({ key: 'inb_1', origin: 'http://x', host, store: memory(), env: world });
  session.form.proactive = { text: 'Can I help?', from };
  render(<App session={session} host={host} />, document.body);
  session.start();
  const bot = { id: 'bot_1', name: 'Robin' };
  await world.connect({
    inbox: { id: 'inb_1', name: 'Shop', anonymous: true, centre: 'Shop', peek: false, rating: true, bot },
    availability: { state: 'chat', agents: { state: 'message', ticket: true } },
  });
  await vi.advanceTimersByTimeAsync(100);
  await vi.dynamicImportSettled();
  await vi.advanceTimersByTimeAsync(100);
  expect(document.body.textContent).toContain('Can I help?');
  expect(document.body.textContent.includes('Nobody is available')).toBe(ticket);
});

test('the customer of a ticket corrects a mistyped address', async () => {
  const { session, peer, drawn, press, type } = await hosted({ mail: true }, [{ status: 'new', kind: 'ticket' }]);
  session.customer.identity = { name: '', email: 'anna@posteo.exmaple' };
  expect(await drawn(), 'the ticket may have another address').toContain('We answer by e-mail, and here');
  await press('Change e-mail address');
  expect(document.activeElement).toMatchObject({ value: 'anna@posteo.exmaple' });
  await type('.change input', 'anna@posteo.example');
  await press('Save');
  expect(peer.of('give_email').map((f) => f.body)).toEqual([{ email: 'anna@posteo.example' }]);
  peer.ok(peer.of('give_email')[0]!);
  expect(await drawn()).toContain('We answer by e-mail to anna@posteo.example');
  session.setUser({ id: 'u1', email: 'anna@work.example' });
  expect(await drawn(), 'the server has not got that address').not.toContain('anna@work.example');
  session.customer.acceptAddress('cnv_2', 'anna@home.example');
  expect(await drawn(), 'that is the address of another ticket').not.toContain('anna@');
});

test('a ticket that an agent has shows its number and where the answer goes, and a chat begins beside it', async () => {
  const ticket = { status: 'open', kind: 'ticket', agent: { id: 'agt_1', name: 'Marta' } };
  const online = { availability: { state: 'chat' } };
  const { session, peer, drawn, press, type, button } = await hosted({ mail: true, anonymous: true }, [ticket], online);
  expect(await drawn()).toContain('We have your message, number 7We answer by e-mail');
  await press('Start a chat');
  await type('[name=text]', 'Is the tent warm?');
  await press('Start the chat');
  peer.ok(peer.of('start')[0]!, { conv: 'cnv_2', number: 8, seq: 2, at: 2 });
  peer.say({ ev: 'started', conv: 'cnv_2', seq: 1, at: 2, body: { number: 8 } });
  await drawn();
  expect(session.current).toBe('cnv_2');
  session.show('cnv_1');
  await drawn();
  expect(button('Start a chat'), 'a second chat').toBeUndefined();
});

test('each error of the form goes when it is corrected', async () => {
  const { press, type } = await hosted({});
  const errors = () => [...document.querySelectorAll('.err')].map((e) => e.id);
  await press('Start the chat');
  expect(errors()).toEqual(['f-name-e', 'f-email-e', 'f-text--e']);
  await type('[name=name]', 'Anna');
  await type('[name=email]', 'anna');
  expect(errors()).toEqual(['f-email-e', 'f-text--e']);
  await type('[name=email]', 'anna@posteo.example');
  await type('[name=text]', 'Hello');
  expect(errors()).toEqual([]);
});

test.each([
  ['End the chat', 'Keep it'],
  ['Leave a message', 'Keep waiting'],
])('Escape closes the question of "%s", and the next one the chat', async (opener, answer) => {
  const { session, drawn, press, button } = await hosted({}, [{ status: 'new' }]);
  const close = vi.spyOn(session.host, 'close');
  if (!button(opener)) document.querySelector<HTMLElement>('[aria-haspopup=menu]')!.click();
  await drawn();
  expect(await press(opener)).toContain(answer);
  for (const closed of [0, 1]) {
    document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    expect(await drawn()).not.toContain(answer);
    expect(close).toHaveBeenCalledTimes(closed);
  }
});
