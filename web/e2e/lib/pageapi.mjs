// What window.$parley has, and the shape of what its calls answer while a conversation is there.
const CALLS = [
  ['isOpen'],
  ['get', 'state'],
  ['get', 'chat'],
  ['get', 'customer'],
  ['close'],
  ['open'],
  ['toggle'],
  ['toggle', 'open'],
  ['toggleBubbleVisibility', 'hide'],
  ['toggleBubbleVisibility', 'show'],
  ['setLocale', 'de'],
  ['setColorScheme', 'dark'],
  ['on', 'unread', 'listener'],
];

/** Calls everything in a page with an open chat. An object is answered as the list of its fields, anything else as its type. */
export const pageAPI = (page) =>
  page.evaluate((calls) => {
    const api = window.$parley;
    const shape = (value) => (value && typeof value === 'object' ? Object.keys(value).sort() : typeof value);
    const call = ([name, ...values]) => api[name](...values.map((v) => (v === 'listener' ? () => {} : v)));
    return { names: Object.keys(api).sort(), calls: calls.map((one) => ({ call: one, answer: shape(call(one)) })) };
  }, CALLS);
