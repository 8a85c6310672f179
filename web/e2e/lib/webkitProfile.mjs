// WebKit with a profile that outlasts a restart. Under WebDriver it stores nothing, so the browser is started as a
// person would start it, and scripts that a test adds to the pages do the rest.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { webkitScreen } from './webdriver.mjs';

function miniBrowser() {
  const found = readdirSync('/usr/lib')
    .map((platform) => `/usr/lib/${platform}/webkit2gtk-4.1/MiniBrowser`)
    .find((path) => existsSync(path));
  if (!found) throw new Error('no MiniBrowser; it comes with the package webkit2gtk-driver');
  return found;
}

export async function webkitProfile() {
  const program = miniBrowser();
  const folder = mkdtempSync(join(tmpdir(), 'parley-webkit-'));
  const screen = await webkitScreen();
  const env = { ...screen.env, XDG_DATA_HOME: join(folder, 'data'), XDG_CACHE_HOME: join(folder, 'cache') };
  let browser;

  async function quit() {
    if (browser?.kill()) await once(browser, 'exit');
  }

  function contains(file, text) {
    try {
      const bytes = readFileSync(join(folder, file));
      return bytes.includes(text) || bytes.includes(text, 'utf16le');
    } catch {
      return false; // a folder, or a journal that is gone
    }
  }

  return {
    /** Quits the browser if it runs, and starts it with this address. */
    async start(url) {
      await quit();
      browser = spawn(program, [`--cookies-file=${join(folder, 'cookies.txt')}`, url], { env, stdio: 'ignore' });
    },
    quit,
    /** Whether the text has reached the profile on the disk. */
    holds: (text) =>
      readdirSync(folder, { recursive: true }).some((file) => !file.startsWith('cache') && contains(file, text)),
    async close() {
      await quit();
      await screen.end();
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
