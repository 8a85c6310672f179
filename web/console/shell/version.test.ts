import { expect, test } from 'vitest';
import { newer } from './version';

const page = (name: string) => () =>
  Promise.resolve(`<script type="module" crossorigin src="/console/assets/${name}"></script>`);

test.each([
  ['the same', '/console/assets/index-a.js', page('index-a.js'), false],
  ['another', '/console/assets/index-a.js', page('index-b.js'), true],
  ['as a whole address', 'http://h/console/assets/index-a.js', page('index-a.js'), false],
  ['not built', './main.tsx', page('index-b.js'), false],
  ['no page', '/console/assets/index-a.js', () => Promise.resolve(''), false],
  ['no server', '/console/assets/index-a.js', () => Promise.reject(new Error('x')), false],
])('%s', async (_, own, get, want) => expect(await newer(own, get)).toBe(want));
