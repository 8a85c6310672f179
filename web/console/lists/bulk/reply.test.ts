import { type AnswerOf, Refusal } from '@parley/client';
import { expect, test } from 'vitest';
import { replyOrder, replyToAll } from './reply';

/** Replies to the conversations 0 to 119. codeOf returns the error of a conversation in the nth command, or throws. */
async function reply(codeOf: (conv: string, n: number) => string | false, signal = new AbortController().signal) {
  const sizes: number[] = [];
  const server = async (_: string, { convs }: { convs: string[] }): Promise<AnswerOf<'announce'>> => {
    const n = sizes.push(convs.length);
    const failed = convs.flatMap((conv, index) => {
      const code = codeOf(conv, n);
      return code ? [{ index, error: { code, message: '' } }] : [];
    });
    return { sent: convs.length - failed.length, repeated: 0, failed };
  };
  const all = Array.from({ length: 120 }, (_, i) => String(i));
  const { sent, failed } = await replyToAll(server as never, all, 'We know', signal, () => {});
  return { sizes, sent, failed: [...failed.keys()] };
}

test('chats come before tickets, and ended conversations are left out', () => {
  const rows = [
    { conv: 'ticket', status: 'new', kind: 'ticket' },
    { conv: 'ended', status: 'closed' },
    { conv: 'chat', status: 'new' },
  ];
  expect(replyOrder(rows as never)).toEqual(['chat', 'ticket']);
});

test('only a temporary error is tried again, once', async () => {
  expect(await reply((conv, n) => ['conversation_ended', 'busy', n === 1 && 'busy'][Number(conv)] ?? false)).toEqual({
    sizes: [50, 50, 22],
    sent: 118,
    failed: ['0', '1'],
  });
});

test.each([
  { code: 'no_connection', want: [[50, 50], 50, 70] },
  { code: 'not_found', want: [[50, 50, 20], 70, 50] },
])('the second command fails with $code', async ({ code, want }) => {
  const { sizes, sent, failed } = await reply((_, n) => {
    if (n === 2) throw new Refusal({ code, message: '' });
    return false;
  });
  expect([sizes, sent, failed.length]).toEqual(want);
});

test('nothing is sent after an abort', async () => {
  const stop = new AbortController();
  expect(await reply(() => (stop.abort(), false), stop.signal)).toEqual({ sizes: [50], sent: 50, failed: [] });
});
