// A customer's chat in a terminal. It continues its conversation after a restart. docs/integrate/sdk.md says how to run it.
import { readFile, rename, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Client } from '@parley/client';

const [url, inbox] = process.argv.slice(2);

// In React Native, pass AsyncStorage instead.
const storage = {
  getItem: (key) => readFile(key, 'utf8').catch((error) => (error.code === 'ENOENT' ? null : Promise.reject(error))),
  async setItem(key, value) {
    await writeFile(`${key}.new`, value, { mode: 0o600 });
    await rename(`${key}.new`, key);
  },
};

function print({ mine, from, text, files, choices }) {
  const name = mine ? 'You' : from.kind === 'bot' ? `${from.name} (bot)` : from.name;
  console.log(`${name}: ${text}`, ...files.map((file) => `[${file.name}]`));
  choices.forEach((choice, i) => console.log(`  ${i + 1}. ${choice.label}`));
}

const client = new Client({ url, inbox, storage });
client.on('state', (state) => state.kind === 'waiting' && console.log('No connection. Trying again.'));
await client.connect();

let chat = client.conversations.find((conversation) => !conversation.ended);
chat?.messages.forEach(print);
chat?.markSeen();
client.on('message', ({ conversation, message }) => {
  print(message);
  conversation.markSeen();
});

console.log('Write a message, the number of a choice, /person or /end.');
for await (const text of createInterface({ input: process.stdin })) {
  const choice = chat?.choices[Number(text) - 1];
  try {
    if (!chat) chat = await client.start({ text, name: 'Anna', email: 'anna@example.org' });
    else if (text === '/person') await chat.requestAgent();
    else if (text === '/end') await chat.end();
    else chat = await (choice ? chat.choose(choice) : chat.send(text));
  } catch (error) {
    console.log(`Not sent: ${error.message}`);
  }
}
await client.disconnect();
