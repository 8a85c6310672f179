import { defineConfig } from 'vitest/config';
import { emojiData } from './emojidata.mjs';
import { englishFallback } from './translations.mjs';

// Only for vitest; pages are built by build.mjs. Tests that touch the DOM say
// `// @vitest-environment happy-dom` in their first line.
export default defineConfig({
  plugins: [emojiData, englishFallback],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  resolve: { alias: { '@parley/client': new URL('client/index.ts', import.meta.url).pathname } },
  test: {
    environment: 'node',
    // Each file gets its own context. A process for each file would take longer than the tests.
    pool: 'vmForks',
    // Node's navigator has the machine's language, and Web Locks that would stay held from one test to the next.
    execArgv: ['--no-experimental-global-navigator'],
    maxWorkers: '100%',
    testTimeout: 60_000, // the speed of a busy machine is not tested
    include: ['{client,kit,loader,widget,console,demo,shop}/**/*.test.{ts,tsx}', '*.test.mjs', 'e2e/lib/*.test.mjs'],
    setupFiles: ['console/i18n.setup.ts'],
  },
});
