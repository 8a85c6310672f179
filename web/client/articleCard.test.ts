import { expect, test } from 'vitest';
import { splitCard } from './articleCard';

const card = { article: 'art_1', title: 'Returns', url: 'https://help.example/1' };
const link = `[Returns](${card.url})`;

test('a card replaces the link in the last line', () => {
  expect(splitCard(link, card)).toEqual({ text: '', card });
  expect(splitCard(`Hello ▇▇\nSee:\n\n${link}`, card)).toEqual({ text: 'Hello ▇▇\nSee:', card });
  expect(splitCard(link)).toEqual({ text: link });
});

test('a masked link has no card', () => {
  const text = link.replace('Ret', '▇▇▇');
  expect(splitCard(text, card)).toEqual({ text });
});
