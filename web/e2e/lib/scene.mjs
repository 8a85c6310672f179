// A morning at Nordlicht Outdoor: Marta has five conversations, which is her limit, and three customers wait. Everything in it
// happened by the rules, between people, in the last twelve minutes; what is older only where a test asks for it.
import { png } from './picture.mjs';

const MIN = 60_000;
const DAY = 1440 * MIN;
const ANNA = {
  name: 'Anna-Lena von Weißenfels-Oberhauser',
  email: 'anna-lena.vwo@posteo.example',
  page: 'https://shop.example/account/orders/NO-20931',
  language: 'de-DE',
};

/**
 * Plays it in a new centre; past: Anna wrote twice before, weeks ago, the second time in the first conversation; calm: nobody writes. Answers conversations, their numbers and
 * their customers by the names below, and how somebody begins and goes on.
 */
export async function scene(centres, { past = false, calm = false } = {}) {
  const centre = await centres.open((past ? 97 * DAY : 0) + 12 * MIN);
  const convs = {};
  const numbers = {};
  const customers = {};
  const { inboxes, queues, settings } = await centre.config;
  const shop = inboxes.find((i) => i.name === 'Nordlicht Outdoor').id;
  const advice = inboxes.find((i) => i.name === 'Nordlicht advice').id;
  const id = (name) => queues.find((q) => q.name === name).id;
  const ids = { support: id('Support'), sales: id('Sales'), shop };
  /** Somebody writes; `who` is what the test calls them. */
  const begins = async (who, inbox, text, more = {}) => {
    customers[who] ??= await centre.customer(inbox);
    const { conv, number } = await customers[who].call('start', { text, ...more });
    convs[who] = conv;
    numbers[who] = number;
    return conv;
  };
  const says = (who, text, files) => customers[who].call('send', { conv: convs[who], text, files });

  if (past) {
    customers.anna = await centre.customer(shop);
    await centre.put('inbox', 'Nordlicht Outdoor', { style: 'live' });
    for (const [text, score, days] of [
      ['Invoice for the company, once more with the correct VAT number', 'bad', 46],
      ['Wrong size of hiking boots', 'good', 51],
    ]) {
      const { Jonas } = centre.agents;
      await Jonas.connect();
      await customers.anna.connect();
      if (convs.anna)
        convs.anna = (await says('anna', text)).moved.conv; // she goes on from the closed one
      else await begins('anna', shop, text, ANNA);
      await Jonas.call('pick', { conv: convs.anna });
      await Jonas.call('send', { conv: convs.anna, text: 'Done.' });
      await Jonas.call('resolve', { conv: convs.anna });
      await customers.anna.call('rate', { conv: convs.anna, score });
      await Jonas.disconnect();
      await customers.anna.disconnect();
      await centre.pass(days * DAY);
      await centre.signIn();
    }
    await centre.put('inbox', 'Nordlicht Outdoor', { style: 'live_return' });
    await customers.anna.connect();
  }

  await centre.agents.Lindiwe.call('put_settings', { ...settings, limit: 9 });
  // Only Marta answers for Sales: who waits there waits for her.
  const both = [
    { queue: id('Support'), rank: 1 },
    { queue: id('Sales'), rank: 2 },
  ];
  await centre.put('agent', 'Marta Kowalczyk', { limit: 6, queues: both });
  await centre.put('agent', 'Jonas Berger', { queues: both.slice(0, 1) });
  for (const name of ['Élodie Desrosiers', 'دانا حدّاد', 'Bartholomew Featherstonehaugh'])
    await centre.hire(name, { queues: both.slice(0, 1) });
  const { Marta, Jonas, Élodie, دانا } = centre.agents;
  for (const one of [Marta, Jonas, Élodie, دانا, centre.agents.Bartholomew, centre.agents.Ines]) await one.connect();

  if (calm) {
    await Marta.call('presence', { state: 'accepting' });
    return { centre, ids };
  }
  await begins('done', shop, 'Could I have the invoice?', { name: 'Lucía Fernández', email: 'lucia@example.org' });
  await Marta.call('pick', { conv: convs.done });
  await Marta.call('send', { conv: convs.done, text: 'It is in your inbox.' });
  await Marta.call('resolve', { conv: convs.done });
  await customers.done.call('rate', { conv: convs.done, score: 'good', comment: 'quick' });
  await begins(
    'anna',
    shop,
    'Hello! The second box arrived today, but the pole set is missing 😕 I took two photos and attached the packing list.',
    ANNA,
  );
  await centre.pass(0.6 * MIN);
  await Marta.call('pick', { conv: convs.anna });
  await says('anna', '', [
    await customers.anna.upload(convs.anna, 'box.png', 'image/png', png(1500, 960)),
    await customers.anna.upload(
      convs.anna,
      'Packliste_NO-20931_Karton-2-von-2.pdf',
      'application/pdf',
      Buffer.alloc(9_000, 32),
    ),
  ]);
  await centre.pass(MIN);
  for (const [who, name, text, answer] of [
    ['jurgen', 'Jürgen Krämer', 'Hello', 'Which shoe size did the parcel contain?'],
    ['olu', 'Oluwaseun Adébáyọ̀-Thompson', 'Hello', 'Here is the return label, no printer needed 👍'],
  ]) {
    await begins(who, shop, text, { name, email: 'a@example.org' });
    await Marta.call('pick', { conv: convs[who] });
    const { seq } = await Marta.call('send', { conv: convs[who], text: answer });
    await Marta.call('marks', { conv: convs[who], delivered: seq, seen: seq });
  }
  await Jonas.call('note', {
    conv: convs.anna,
    text: "@Marta warehouse says the poles left in a parcel of their own, 00340434161094. Please don't send a new set before 16:00.",
  });
  await centre.pass(MIN);
  const { seq: read } = await Marta.call('send', {
    conv: convs.anna,
    text: "Thanks for the photos, that helps. I'm asking our warehouse right now.",
  });
  await Marta.call('marks', { conv: convs.anna, delivered: read, seen: read });
  await centre.pass(3.3 * MIN);
  await says('anna', 'The label says «صُنع في البرتغال», is that the right one?');
  await says('anna', 'I need it on Friday, we leave at 6 🙏');
  await centre.pass(2 * MIN);
  await begins('maryam', shop, 'هل يمكنني تغيير عنوان التوصيل قبل الشحن؟', {
    name: 'مريم الحسيني',
    email: 'm@example.org',
  });
  await Marta.call('pick', { conv: convs.maryam });
  await centre.put('inbox', 'Nordlicht Outdoor', { anonymous: true });
  await begins('anon', shop, 'Hi');
  await Marta.call('pick', { conv: convs.anon });
  await centre.put('agent', 'Marta Kowalczyk', { limit: 5 });
  await begins(
    'tomasz',
    advice,
    'Hello, is the Fjell 3 tent in stock in your Hamburg shop? I would need it before Friday 🏔️',
    { name: 'Tomasz Wiśniewski-Kaczmarek', email: 't@example.org', language: 'pl' },
  );
  await centre.pass(MIN);
  await begins('hotel', advice, 'Carrier opens an investigation?', { name: 'Hotel Alpenblick GmbH & Co. KG, Einkauf' });
  await centre.pass(MIN);
  await begins('priya', advice, 'I will measure it tonight', { name: 'Priya Raghunathan' });
  await centre.pass(12 * MIN - 9.9 * MIN);

  await Marta.call('presence', { state: 'accepting' });
  await Jonas.call('presence', { state: 'break', reason: settings.break_reasons[0] });
  await Élodie.call('presence', { state: 'accepting' });
  await دانا.call('presence', { state: 'call' });
  return { centre, ids, ...convs, numbers, customers, begins, says };
}
