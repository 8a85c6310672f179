// Builds the npm package @parley/client from client/sdk: node pack.mjs FOLDER VERSION. Prints the path of the tarball.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const here = import.meta.dirname;
const [folder, version] = process.argv.slice(2);
if (!version) throw new Error('usage: node pack.mjs FOLDER VERSION');

const manifest = {
  name: '@parley/client',
  version,
  description: "The customer's side of a parley chat, without a user interface, for React Native, Node and web views.",
  license: 'Apache-2.0',
  type: 'module',
  sideEffects: false,
  // Older versions of React Native's bundler do not read exports.
  main: './dist/sdk/index.js',
  types: './dist/sdk/index.d.ts',
  exports: { types: './dist/sdk/index.d.ts', default: './dist/sdk/index.js' },
};

const root = mkdtempSync(join(tmpdir(), 'parley-client-'));
try {
  const dist = join(root, 'dist');
  execFileSync(join(here, 'node_modules/.bin/tsc'), ['-p', join(here, 'client/sdk'), '--outDir', dist], {
    stdio: ['ignore', process.stderr, process.stderr],
  });
  // The sources are written for a bundler. Node needs the extension of each module.
  for (const name of readdirSync(dist, { recursive: true }).filter((n) => /\.[jt]s$/.test(n))) {
    const file = join(dist, name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(/(from |import\()(['"])(\.[^'"]+)\2/g, '$1$2$3.js$2'));
  }
  writeFileSync(join(root, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  copyFileSync(join(here, '../docs/integrate/sdk.md'), join(root, 'README.md'));
  for (const name of ['LICENSE', 'NOTICE']) copyFileSync(join(here, '..', name), join(root, name));
  const packed = execFileSync('npm', ['pack', '--silent', '--pack-destination', resolve(folder)], { cwd: root });
  console.log(resolve(folder, String(packed).trim()));
} finally {
  rmSync(root, { recursive: true, force: true });
}
