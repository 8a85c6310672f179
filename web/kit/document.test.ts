// @vitest-environment happy-dom
import { afterEach, expect, test } from 'vitest';
import { type ArticleDocument, showDocument } from './document';

afterEach(() => document.body.replaceChildren());

function show(article: Partial<ArticleDocument>): HTMLElement {
  showDocument(document.body, { text: '', ...article }, 'https://shop.example/support');
  return document.querySelector('.document')!;
}

test('pictures come from a server below a path, and links open a tab', () => {
  const root = show({ html: '<img src="/pictures/1?s=2" alt=""><a href="https://a.example">a</a>' });
  expect(root.querySelector('img')!.src).toBe('https://shop.example/support/pictures/1?s=2');
  expect(root.querySelector('a')).toMatchObject({ target: '_blank', rel: 'noopener noreferrer' });
});

test('a link to a heading moves the focus, and the address stays', () => {
  const root = show({ html: '<a href="#h-gr%C3%B6%C3%9Fe">a</a><h2 id="h-größe">Größe</h2>' });
  root.querySelector('a')!.click();
  expect([document.activeElement!.tagName, location.hash]).toEqual(['H2', '']);
  expect(root.querySelector('[id]')).toBeNull();
});

test('the text of an older node is shown like a message', () => {
  const root = show({ text: '**Free** <img src=x>' });
  expect([root.innerHTML, root.dir]).toEqual(['<strong>Free</strong> &lt;img src=x&gt;', 'auto']);
});
