// React calls what an effect returns when it cleans up, and replaces the page with an error if that is no function.
// Browsers have begun to return a promise from their methods for scrolling, while the types of TypeScript say void.
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';

const sources = import.meta.glob<string>(['../{console,widget,demo}/**/*.{ts,tsx}', '!**/*.test.*'], {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Returns the effects of a file whose value is that of a call that scrolls. */
function scrolling(path: string, source: string): string[] {
  const found: string[] = [];
  if (!/\.scroll\w*\(/.test(source)) return found;
  new Visitor({
    CallExpression({ callee, arguments: [effect] }) {
      if (
        callee.type !== 'Identifier' ||
        !/^use\w*Effect$/.test(callee.name) ||
        effect?.type !== 'ArrowFunctionExpression'
      )
        return;
      const body = source.slice(effect.body.start, effect.body.end);
      if (!/^(\{|void |\(\) =>)/.test(body) && /\.scroll\w*\(/.test(body)) found.push(body);
    },
  }).visit(parseSync(path, source).program);
  return found;
}

test('no effect returns the result of scrolling', () => {
  expect(
    scrolling('a.ts', 'useEffect(() => box?.scrollIntoView(), []); useEffect(() => void box.scrollTo(0, 0))'),
  ).toEqual(['box?.scrollIntoView()']);
  expect(
    Object.entries(sources).flatMap(([path, source]) => scrolling(path, source).map((body) => `${path}: ${body}`)),
  ).toEqual([]);
});
