// The programs that browser tests start, built once.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..', '..');

/**
 * Builds them into a folder of their own, which `remove` deletes; the environment names them for child processes. If it names
 * both already, those are used.
 */
export function build() {
  if (process.env.PARLEY_BINARY && process.env.PAGETEST_BINARY) return { remove() {} };
  const scratch = mkdtempSync(join(tmpdir(), 'parley-e2e-'));
  process.env.PARLEY_BINARY = join(scratch, 'parley');
  process.env.PAGETEST_BINARY = join(scratch, 'pagetest');
  const flags = ['-trimpath', '-ldflags=-s -w']; // without debug information they link faster
  execFileSync('go', ['build', ...flags, '-o', scratch, './cmd/parley', './cmd/parley/internal/pagetest'], {
    cwd: root,
    stdio: 'inherit',
  });
  return { remove: () => rmSync(scratch, { recursive: true, force: true }) };
}
