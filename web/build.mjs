// Builds every page into dist/. Run twice it gives the same bytes: no clock, no
// random, hashed names from content, vendor code in chunks with names of their own
// so that a change of ours leaves them alone.
import { mkdirSync, rmSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { emojiData } from './emojidata.mjs';
import { englishFallback } from './translations.mjs';

const here = import.meta.dirname;
const dist = process.env.PARLEY_DIST ?? join(here, 'dist');
const only = process.argv.slice(2);

/**
 * The oldest browsers that package.json names, in the bundler's words. Styles are lowered to them. Scripts need not be:
 * ES2022 is what they have, but for static blocks in classes, which loader/budget.test.ts keeps out. The bundler would
 * turn private fields into maps for Safari.
 */
const { browserslist } = JSON.parse(readFileSync(join(here, 'package.json'), 'utf8'));
const oldest = (part) => browserslist[part].map((browser) => browser.replace(' ', ''));

/** Settings every build shares. The JSX runtime is the only thing that differs by page. */
function shared(runtime) {
  return {
    configFile: false,
    logLevel: 'warn',
    mode: 'production',
    resolve: { alias: { '@parley/client': join(here, 'client/index.ts') } },
    define: { 'process.env.NODE_ENV': '"production"' },
    oxc: { jsx: { runtime: 'automatic', importSource: runtime } },
  };
}

/** One folder: dist/<name>/index.html, pages below it, and dist/<name>/assets/. */
function page(
  name,
  { runtime = 'preact', base = './', groups, pages = ['index.html'], browsers = 'console', plugins = [] } = {},
) {
  return build({
    ...shared(runtime),
    root: join(here, name),
    base,
    plugins: [emojiData, englishFallback, ...plugins],
    build: {
      outDir: join(dist, name),
      emptyOutDir: true,
      target: 'es2022',
      cssTarget: oldest(browsers),
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      reportCompressedSize: false,
      chunkSizeWarningLimit: 1000,
      rolldownOptions: {
        input: pages.map((file) => join(here, name, file)),
        output: { chunkFileNames, ...(groups && { codeSplitting: { groups } }) },
        // React Router and virtua mark modules "use client", which means nothing here.
        onLog: (level, log, next) => log.code === 'MODULE_LEVEL_DIRECTIVE' || next(level, log),
      },
    },
  });
}

/** A catalogue is named by its part and language: `wall-pl`. */
function chunkFileNames({ facadeModuleId }) {
  const [, feature, kit, language] =
    /\/(?:console(?:\/(\w+))?\/locales|kit\/locales\/(\w+))\/(\w\w)\.ts$/.exec(facadeModuleId ?? '') ?? [];
  return `assets/${language ? `${feature ?? kit ?? 'main'}-${language}` : '[name]'}-[hash].js`;
}

/**
 * Puts the script that asks for the texts before the first script of the console. The bundler would make one script of
 * the two, which runs when everything is there, and the texts would come last.
 */
const textsFirst = {
  name: 'texts-first',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle }) {
      const { fileName } = Object.values(bundle).find((chunk) => chunk.name === 'language' && chunk.isEntry);
      return html.replace(
        /(?=<script type="module")/,
        `<script type="module" crossorigin src="./${fileName}"></script>\n    `,
      );
    },
  },
};

/** The widget only asks whether a refused command is repeated, so its first load does without the other codes. */
const withoutFixCodes = {
  name: 'without-fix-codes',
  load: (id) => (id.endsWith('/client/codes.ts') ? readFileSync(id, 'utf8').replace(/^ +\w+: 'fix',\n/gm, '') : null),
};

/** Most design tokens are the console's. The widget gets those that its sources name, also in the kit, and the avatars'. */
const withoutUnusedTokens = {
  name: 'without-unused-tokens',
  load(id) {
    if (!id.endsWith('/kit/tokens.css')) return null;
    const tokens = readFileSync(id, 'utf8').replace(/\/\*.*?\*\//gs, '');
    const sources = ['widget', 'kit']
      .flatMap((folder) => readdirSync(join(here, folder)).map((name) => join(here, folder, name)))
      .filter((file) => /\.(css|tsx?)$/.test(file) && !/\/kit\/(tokens|parts|frame)\.css$/.test(file))
      .map((file) => readFileSync(file, 'utf8'));
    const used = new Set([...sources.join().match(/--[\w-]+/g), ...(tokens.match(/(?<=var\()--[\w-]+/g) ?? [])]);
    const isKept = (name) => used.has(name) || /^--p\di?$/.test(name);
    return tokens.replace(/(--[\w-]+)\s*:[^;}]*;?/g, (all, name) => (isKept(name) ? all : ''));
  },
};

/** Scripts without a hash, by their step: their addresses stand in other people's pages. */
const SCRIPTS = {
  loader: 'widget.js',
  keeper: 'widget-page.js',
  card: 'proactive-card.js',
  names: 'widget-names.js',
  worker: 'console/sw.js',
};

function script(name, entry, lib) {
  return build({
    ...shared('preact'),
    root: join(here, 'loader'),
    build: {
      outDir: dist,
      emptyOutDir: false,
      copyPublicDir: false,
      target: 'es2022',
      reportCompressedSize: false,
      lib: { entry: join(here, 'loader', entry), fileName: () => SCRIPTS[name], ...lib },
    },
  });
}

const steps = {
  loader: () => script('loader', 'main.ts', { formats: ['iife'], name: 'parleyLoader' }),
  /** What the loader imports from the page's second moment on. */
  keeper: () => script('keeper', 'keeper.ts', { formats: ['es'] }),
  /** Loaded when a page calls a method of another chat widget. */
  names: () => script('names', 'names.ts', { formats: ['es'] }),
  /** The card of a proactive message: a module that `/proactive.js` of a site's inbox imports. */
  card: () => script('card', 'proactive.ts', { formats: ['es'] }),
  // What the chat needs at once is one script, which is packed better than several.
  widget: () =>
    page('widget', {
      browsers: 'widget',
      groups: [{ name: 'first', tags: ['$initial'] }],
      plugins: [withoutFixCodes, withoutUnusedTokens],
    }),
  shop: () => page('shop'),
  demo: () => page('demo', { pages: ['index.html', 'side-by-side/index.html', 'nodes/index.html'] }),
  console: async () => {
    await page('console', {
      runtime: 'react',
      // What every page needs is one script: the bundler would cut from it what later parts need too, and small scripts
      // are packed worse. The texts are asked for by a smaller one, which does not wait for it.
      groups: [
        // The parser of calendars and the names of emoji are loaded when they are needed.
        { name: 'vendor', test: /node_modules\/(?!ical\.js\/|emojibase-data\/)/ },
        { name: 'i18n', test: /\/(i18n|kit\/locale)\.ts/ },
        { name: 'first', test: /\/console\/(?!main\.|language\.).*\.tsx?$/, tags: ['$initial'] },
      ],
      pages: ['index.html', 'language.ts'],
      plugins: [textsFirst],
    });
    // For the notifications of the console: browsers know a worker by its address.
    await script('worker', '../console/sw.js', { formats: ['iife'], name: 'worker' });
  },
};

function total(dir) {
  return readdirSync(dir, { withFileTypes: true, recursive: true })
    .filter((f) => f.isFile() && /\.(js|css|html)$/.test(f.name))
    .reduce((sum, f) => sum + gzipSync(readFileSync(join(f.parentPath, f.name))).length, 0);
}

if (only.length === 0) rmSync(dist, { recursive: true, force: true });
mkdirSync(dist, { recursive: true });
for (const [name, run] of Object.entries(steps)) {
  if (only.length > 0 && !only.includes(name)) continue;
  await run();
  const bytes = SCRIPTS[name] ? gzipSync(readFileSync(join(dist, SCRIPTS[name]))).length : total(join(dist, name));
  console.log(`${name.padEnd(8)} ${(bytes / 1024).toFixed(1)} KB gzip`);
}
