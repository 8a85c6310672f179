// Plays a customer and an agent in the pages of a released program, while somebody else records what these say. LIB is the folder
// of helpers that belongs to those pages, AGENT a sign-in link, SHOP the shop page; what the page API answers goes to PAGE_API.
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { pageAPI } from './lib/pageapi.mjs';

const { AGENT, LIB, PAGE_API, SHOP } = process.env;
const lib = (name) => import(pathToFileURL(`${LIB}/${name}.mjs`).href);
const [{ launch }, { visitor, ANNA }, { agent }, { png }] = await Promise.all(
  ['browser', 'visitor', 'agent', 'picture'].map(lib),
);
const picture = { name: 'tent.png', mimeType: 'image/png', buffer: png(40, 30) };

const browser = await launch();
const marta = await agent(browser, AGENT);
await marta.presence('Online');
const anna = await visitor(browser, SHOP);
await anna.open();
await anna.begin({ ...ANNA, text: 'The pole set is missing' });
await marta.accept();
await anna.with('Marta Kowalczyk');
await anna.attach(picture);
await anna.say('This came');
await marta.line('This came').waitFor();
await marta.note('The warehouse knows');
await marta.say('I am looking');
await anna.line('I am looking').waitFor();
await marta.presence('Away');
await marta.resolve();
await anna.rate('Good', 'Quick');

writeFileSync(PAGE_API, `${JSON.stringify(await pageAPI(anna.page), null, 1)}\n`);
await browser.close();
