import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import loader from '../dist/widget.js?raw';

async function zipped(text: string): Promise<number> {
  return (await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer())
    .byteLength;
}

// People put this line on every page they have; they look at its weight first.
test('the loader stays within 4 KB gzip', async () => {
  expect(await zipped(loader)).toBeLessThanOrEqual(4 * 1024);
});

// What a visitor loads who opens the chat for the first time; the conversation, the emoji and the gallery come later.
test('the first load of the frame stays within 40 KB gzip: code, styles, the form, and the largest language', async () => {
  // Not by import.meta.glob, which returns style sheets as empty.
  const read = (name: string) => readFileSync(new URL(`../dist/widget/${name}`, import.meta.url), 'utf8');
  const assets = readdirSync(new URL('../dist/widget/assets/', import.meta.url));
  const page = read('index.html');
  const named = [...page.matchAll(/"\.\/assets\/([^"]+\.(?:js|css))"/g)].map((m) => m[1]!);
  const form = assets.filter((name) => name.startsWith('form-'));
  expect([
    named.filter((name) => name.endsWith('.js')).length,
    named.filter((name) => name.endsWith('.css')).length,
  ]).toEqual([1, 1]);
  expect(form.length).toBe(1);
  // A set grows while it is walked: what a script imports at once comes with it.
  const first = new Set([...named, ...form]);
  let sum = await zipped(page);
  for (const name of first) {
    const text = read(`assets/${name}`);
    expect(text, name).not.toBe('');
    sum += await zipped(text);
    for (const m of text.matchAll(/\b(?:from|import)["'`]\.\/([^"'`]+)/g)) first.add(m[1]!);
  }
  const languages = await Promise.all(
    assets.filter((name) => /^(de|pl|fr|es|ar)-/.test(name)).map((name) => zipped(read(`assets/${name}`))),
  );
  expect(languages.length).toBe(5);
  expect(sum + Math.max(...languages)).toBeLessThanOrEqual(40 * 1024);
});

test('no class of the chat has a static block: Safari before 16.4 stops reading the script there', () => {
  const files = import.meta.glob(['../dist/widget/**/*.js', '../dist/*.js'], {
    query: '?raw',
    import: 'default',
    eager: true,
  }) as Record<string, string>;
  expect(Object.keys(files).length).toBeGreaterThan(5);
  for (const [name, text] of Object.entries(files)) expect(/\bstatic\s*\{/.test(text), name).toBe(false);
});

test('the console before sign-in stays within 205 KB gzip of script and texts; a language adds one catalogue', async () => {
  const files = import.meta.glob('../dist/console/**/*.{js,html}', {
    query: '?raw',
    import: 'default',
    eager: true,
  }) as Record<string, string>;
  const page = files['../dist/console/index.html']!;
  const named = [...page.matchAll(/(?:src|modulepreload" crossorigin href)="\.\/([^"]+\.js)"/g)].map(
    (m) => `../dist/console/${m[1]}`,
  );
  expect(named.length).toBeGreaterThan(1);
  const texts = Object.keys(files).filter((name) => /assets\/main-\w\w-/.test(name));
  const english = texts.filter((name) => name.includes('main-en-'));
  expect([texts.length, english.length]).toEqual([6, 1]);
  // A set grows while it is walked: what a script imports at once comes with it.
  const first = new Set([...named, ...english]);
  let sum = 0;
  for (const name of first) {
    const text = files[name]!;
    sum += await zipped(text);
    for (const m of text.matchAll(/\b(?:from|import)["'`]\.\/([^"'`]+)/g)) first.add(`../dist/console/assets/${m[1]}`);
  }
  expect(sum).toBeLessThanOrEqual(205_000);
  for (const name of texts) {
    expect(first.has(name), name).toBe(name === english[0]);
    expect(await zipped(files[name]!), name).toBeLessThanOrEqual(20_000);
  }
});
