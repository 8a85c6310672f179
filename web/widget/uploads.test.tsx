// @vitest-environment happy-dom
import { type FileRef, memory, type Store } from '@parley/client';
import { render } from 'preact';
import { act } from 'preact/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { settle, World } from '../client/fake';
import { Host } from './host';
import { leaveMessage } from './leave';
import { Session } from './session';
import { useUploads } from './uploads';

const sent = vi.hoisted(
  () => [] as { ok: (file: FileRef | Promise<never>) => void; signal: AbortSignal; progress: (part: number) => void }[],
);
vi.mock('@parley/client', async (original) => ({
  ...(await original<object>()),
  upload: (...args: unknown[]) =>
    new Promise((ok) => sent.push({ ok, signal: args.at(-2) as AbortSignal, progress: args.at(-1) as () => void })),
}));
afterEach(() => render(null, document.body));

let files: ReturnType<typeof useUploads>;
function Files({ session }: { session: Session }) {
  files = useUploads(session);
  return null;
}

/** Loads a page, and returns a function that shows a conversation on it and returns the names of its files. */
function load(store: Store, tab: Store) {
  render(null, document.body);
  const session = new Session({
    key: 'inb_1',
    origin: 'http://x',
    host: new Host(window),
    store,
    tab,
    env: new World(),
  });
  const show = async (conv: string) => {
    session.current = conv;
    await act(() => render(<Files session={session} />, document.body));
    return files.uploads.map((u) => `${u.name} ${u.state}`);
  };
  return { session, show };
}

test('attached files stay in their tab and their conversation, until the visitor logs out', async () => {
  const [store, tab] = [memory(), memory()];
  const { show } = load(store, tab);
  await show('cnv_a');
  await act(() => files.add([new File(['abc'], 'a.txt')]));
  const set = vi.spyOn(tab, 'set');
  await act(() => sent[0]!.progress(0.5));
  expect([files.uploads[0]!.progress, set.mock.calls]).toEqual([0.5, []]);
  await act(async () => sent[0]!.ok({ hash: 'h', name: 'a.txt', size: 3, type: 'text/plain' }));
  expect([await show('cnv_b'), await show('cnv_a')]).toEqual([[], ['a.txt done']]);

  expect(await load(store, memory()).show('cnv_a')).toEqual([]);
  const reloaded = load(store, tab);
  expect([await reloaded.show('cnv_b'), await reloaded.show('cnv_a')]).toEqual([[], ['a.txt done']]);
  reloaded.session.drafts.set('cnv_a', 'Here it is');
  reloaded.session.drafts.set('cnv_b', 'And this');
  reloaded.session.logout();
  expect(tab.names('')).toEqual([]);
});

test('files that the page gives back after the conversation is shown are attached', async () => {
  const { session, show } = load(memory(), memory());
  expect(await show('cnv_a')).toEqual([]);
  const file = { hash: 'h', name: 'a.txt', size: 3, type: 'text/plain' };
  session.files.set('cnv_a', JSON.stringify([{ name: 'a.txt', size: 3, file, at: Date.now() }]));
  session.drafts.revision++;
  expect(await show('cnv_a')).toEqual(['a.txt done']);
});

test('a file that is being uploaded when its message is sent follows in a message of its own', async () => {
  const { session, show } = load(memory(), memory());
  await show('cnv_a');
  await act(() => files.add([new File(['abc'], 'slow.txt')]));
  await act(() => files.sent());
  expect([await show('cnv_a'), session.outbox.items]).toEqual([['slow.txt going'], []]);
  const file = { hash: 'h', name: 'slow.txt', size: 3, type: 'text/plain' };
  await act(async () => sent.at(-1)!.ok(file));
  expect(await show('cnv_a')).toEqual([]);
  expect(session.outbox.items).toMatchObject([{ conv: 'cnv_a', text: '', files: [file] }]);
});

test('an upload goes on while the visitor is elsewhere, and its file is sent to its own conversation', async () => {
  const { session, show } = load(memory(), memory());
  await show('cnv_a');
  await act(() => files.add([new File(['abc'], 'slow.txt')]));
  await act(() => files.sent());
  await act(() => render(null, document.body)); // the list of conversations
  expect([await show('cnv_a'), await show('cnv_b')]).toEqual([['slow.txt going'], []]);
  expect([sent.at(-1)!.signal.aborted, session.holding]).toEqual([false, 1]);
  const file = { hash: 'h', name: 'slow.txt', size: 3, type: 'text/plain' };
  await act(async () => sent.at(-1)!.ok(file));
  expect(session.outbox.items).toMatchObject([{ conv: 'cnv_a', files: [file] }]);
  expect([session.holding, await show('cnv_a')]).toEqual([0, []]);
});

/** Returns a waiting customer who has typed a text, and whose photo is still being uploaded. */
async function waitingWithPhoto() {
  const { session, show } = load(memory(), memory());
  session.start();
  const conversations = [{ conv: 'cnv_a', number: 1, status: 'new', seq: 0, started_at: 1, unread: 0 } as never];
  const peer = await (session.connection.env as World).connect({ conversations });
  await show('cnv_a');
  session.drafts.set('cnv_a', 'The pole is bent');
  await act(() => files.add([new File(['abc'], 'pole.jpg')]));
  const photo = { hash: 'h', name: 'pole.jpg', size: 3, type: 'image/jpeg' };
  const commands = () => peer.frames.filter((f) => f.cmd === 'send' || f.cmd === 'ticket').map((f) => [f.cmd, f.body]);
  return { session, show, peer, photo, commands };
}

test.each([
  ['cnv_a', {}],
  ['cnv_b', { moved: { conv: 'cnv_b', number: 2 } }],
])('"Leave a message" sends text and photo before %s becomes a ticket', async (conv, answer) => {
  const { session, show, peer, photo, commands } = await waitingWithPhoto();
  const leaving = leaveMessage(session, 'anna@posteo.example');
  await settle();
  expect(commands()).toEqual([]);
  sent.at(-1)!.ok(photo);
  await settle();
  expect(commands()).toEqual([['send', { conv: 'cnv_a', text: 'The pole is bent', files: [photo] }]]);
  peer.ok(peer.of('send')[0]!, { seq: 3, at: 1, ...answer });
  await settle();
  expect(commands()[1]).toEqual(['ticket', { conv, email: 'anna@posteo.example' }]);
  peer.ok(peer.of('ticket')[0]!, { conv, number: 1, seq: 4, at: 1 });
  await leaving;
  expect([await show('cnv_a'), session.drafts.get('cnv_a')]).toEqual([[], '']);
});

test('"Leave a message" sends nothing if the upload fails', async () => {
  const { session, commands } = await waitingWithPhoto();
  const leaving = leaveMessage(session, 'anna@posteo.example');
  sent.at(-1)!.ok(Promise.reject(new Error('lost')));
  await expect(leaving).rejects.toMatchObject({ code: 'file_refused' });
  expect([commands(), session.drafts.get('cnv_a')]).toEqual([[], 'The pole is bent']);
});

test('"Keep waiting" during the upload leaves text and photo in the field', async () => {
  const { session, show, photo, commands } = await waitingWithPhoto();
  const stay = new AbortController();
  const leaving = leaveMessage(session, 'anna@posteo.example', stay.signal);
  stay.abort();
  sent.at(-1)!.ok(photo);
  await leaving;
  expect([commands(), await show('cnv_a')]).toEqual([[], ['pole.jpg done']]);
});
