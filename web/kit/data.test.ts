// @vitest-environment happy-dom
// Names and messages of people are not for a browser's translator: translation.ts marks what stands in an element for
// data.
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { allowTranslation } from './translation';

const sources = import.meta.glob<string>(['../{console,widget}/**/*.tsx', '!**/*.test.tsx'], {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Whose name, or whose text, it is that a page shows: `queue.name`, `live.session.agent.name`. */
const OWNERS = /^(a|agent|centre|contact|conv|customer|file|from|i|inbox|item|owner|pool|q|queue|row|self|who)$/;
const DATA = /^(name|email|text|comment|greeting|proactive)$/;

interface Node {
  type: string;
  start: number;
  [name: string]: unknown;
}

/** The data that an expression puts into the page as it is. */
function shown(node: Node | null | undefined): string[] {
  const parts = (...names: string[]) => names.flatMap((name) => shown(node![name] as Node));
  switch (node?.type) {
    case 'ChainExpression':
    case 'TSNonNullExpression':
      return parts('expression');
    case 'LogicalExpression':
      return node.operator === '&&' ? parts('right') : parts('left', 'right');
    case 'ConditionalExpression':
      return parts('consequent', 'alternate');
    case 'TemplateLiteral':
      return (node.expressions as Node[]).flatMap(shown);
    case 'MemberExpression': {
      const of = node.object as { name?: string; property?: { name: string } };
      const [owner, name] = [of.property?.name ?? of.name ?? '', (node.property as { name?: string }).name ?? ''];
      return OWNERS.test(owner) && DATA.test(name) ? [`${owner}.${name}`] : [];
    }
  }
  return [];
}

test.each(Object.entries(sources))('%s marks its data', (path, source) => {
  const bare: string[] = [];
  const look = (node: Node, marked: boolean): void => {
    let inside = marked;
    if (node.type === 'JSXElement') {
      const { name, attributes } = node.openingElement as {
        name: { name?: string };
        attributes: { name?: { name: string } }[];
      };
      inside ||=
        /^(bdi|time)$/.test(name.name ?? '') || attributes.some((a) => /^(dir|translate)$/.test(a.name?.name ?? ''));
      if (!inside)
        for (const child of node.children as Node[])
          if (child.type === 'JSXExpressionContainer') bare.push(...shown(child.expression as Node));
    }
    for (const value of Object.values(node))
      for (const child of Array.isArray(value) ? value : [value])
        if (typeof (child as Node | null)?.type === 'string') look(child as Node, inside);
  };
  look(parseSync(path, source).program as unknown as Node, false);
  expect(bare, 'a <bdi>, or an element with dir="auto", around').toEqual([]);
});

test('data is marked as soon as it is drawn', async () => {
  document.body.innerHTML = '<bdi>Anna</bdi><p></p>';
  allowTranslation(document);
  document.querySelector('p')!.innerHTML =
    '<span dir="auto">Hello</span><time>14:32</time><b>Customer</b><textarea dir="auto"></textarea>';
  await new Promise((observed) => setTimeout(observed, 0));
  expect([...document.querySelectorAll('[translate=no]')].map((e) => e.textContent)).toEqual([
    'Anna',
    'Hello',
    '14:32',
  ]);
});
