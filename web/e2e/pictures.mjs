// The pictures of the README, taken of a running demo: an agent's console, and the chat on the shop page. Writes docs/pictures/.
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from './lib/build.mjs';
import { centre } from './lib/centre.mjs';

const out = join(dirname(fileURLToPath(import.meta.url)), '..', '..', 'docs', 'pictures');
mkdirSync(out, { recursive: true });
const built = build();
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
  await marta.page.waitForTimeout(2_000); // the numbers of the queues come once a second
  await marta.page.screenshot({ path: join(out, 'console.png') });
  await anna.page.screenshot({ path: join(out, 'chat.png') });
} finally {
  await place.close();
  built.remove();
}
console.log(`pictures in ${out}`);
