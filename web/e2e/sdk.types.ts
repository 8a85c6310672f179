// An app that sdk.e2e.mjs type-checks against the installed package, without the types of a browser or of Node.
import { Client, type Conversation, type Message, Refusal, type Storage } from '@parley/client';

export async function app(storage: Storage, show: (messages: readonly Message[]) => void): Promise<string> {
  const client = new Client({ url: 'https://chat.example.org', inbox: 'inb_1', storage });
  client.on('message', ({ conversation }) => show(conversation.messages));
  try {
    await client.connect();
    const chat: Conversation = await client.start({ text: 'Hello', topic: 'Orders' });
    await chat.send('A photo', { files: [{ uri: 'file:///tent.png', name: 'tent.png', type: 'image/png' }] });
    for (const choice of chat.choices) await chat.choose(choice);
    // @ts-expect-error A score is one of three words.
    await chat.rate('great');
    // @ts-expect-error Methods for the client are no part of the package's types.
    chat.reset();
    return `${chat.queue?.position} ${chat.stream?.text} ${client.inbox?.name}`;
  } catch (error) {
    return error instanceof Refusal ? error.code : 'unknown';
  }
}
