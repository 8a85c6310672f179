import { expect, test } from 'vitest';
import { here, withoutSecrets } from './proactive';

const at = (href: string) => new URL(href);

test.each([
  ['/sale', 'https://shop.example/sale?gclid=1#top', true],
  ['/sale', 'https://shop.example/sale/old', false],
  ['/tents*', 'https://shop.example/tents/fjell-3?size=l', true],
  ['https://shop.example/sale', 'https://shop.example/sale', true],
  ['https://shop.example/sale', 'https://other.example/sale', false],
  ['*size=l', 'https://shop.example/tents?size=l', true],
  ['/größe*', 'https://shop.example/gr%C3%B6%C3%9Fe/l', true],
  ['/a.b', 'https://shop.example/axb', false],
  ['/100%', 'https://shop.example/100%', true],
])('%s on %s: %s', (pattern, href, is) => {
  expect(here([pattern], at(href))).toBe(is);
});

test('without a pattern it is every page', () => expect(here([], at('https://shop.example/'))).toBe(true));

test('an address is sent without its secrets', () => {
  expect(withoutSecrets('https://shop.example/in?size=l&r=a1b2c3d4e5f6g7h8i9j0#access_token=x')).toBe(
    'https://shop.example/in?size=l&r=#access_token=',
  );
});
