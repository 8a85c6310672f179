// Browsers other than Chromium, as Debian has them. Each runs a script in its page and takes a hand's input, in the words of
// WebDriver; the rest is the same for both.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { until } from './listen.mjs';
import { reservePort } from './ports.mjs';

/** Starts a program and waits for a line of its output that matches. */
async function program(command, args, { env, stdio = ['ignore', 'pipe', 'pipe'] }, output, pattern) {
  const child = spawn(command, args, { env: { ...process.env, ...env }, stdio });
  const found = await new Promise((resolve, reject) => {
    createInterface({ input: child.stdio[output] }).on(
      'line',
      (line) => pattern.test(line) && resolve(pattern.exec(line)[0]),
    );
    child.once('error', reject);
    child.once('exit', () => reject(new Error(`${command} ended before it was ready`)));
  });
  return { found, end: () => (child.kill(), once(child, 'exit')) };
}

/** Firefox, by WebDriver BiDi. */
export async function firefox() {
  const profile = mkdtempSync(join(tmpdir(), 'parley-firefox-'));
  // It asks its maker for many things: with a proxy that is not there it reaches this machine alone.
  const settings = {
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': 9,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': 9,
    // Animations and spare processes only cost CPU time.
    'ui.prefersReducedMotion': 1,
    'dom.ipc.processPrelaunch.enabled': false,
  };
  writeFileSync(
    join(profile, 'user.js'),
    Object.entries(settings)
      .map(([name, value]) => `user_pref('${name}', ${JSON.stringify(value)});\n`)
      .join(''),
  );
  const args = [
    '--headless',
    '--no-remote',
    '--profile',
    profile,
    '--remote-debugging-port',
    '0',
    '--width',
    '1440',
    '--height',
    '900',
  ];
  const browser = await program('firefox-esr', args, {}, 2, /ws:\S+/);
  const socket = new WebSocket(`${browser.found}/session`);
  await once(socket, 'open');
  const waiting = new Map();
  socket.addEventListener('message', ({ data }) => {
    const answer = JSON.parse(data);
    waiting.get(answer.id)?.(answer);
  });
  let id = 0;
  const call = async (method, params) => {
    socket.send(JSON.stringify({ id: ++id, method, params }));
    const answer = await new Promise((resolve) => waiting.set(id, resolve));
    if (answer.type === 'error') throw new Error(`${method}: ${answer.message}`);
    return answer.result;
  };
  await call('session.new', { capabilities: {} });
  const { context } = (await call('browsingContext.getTree', {})).contexts[0];
  return page({
    open: (url) => call('browsingContext.navigate', { context, url, wait: 'complete' }),
    reload: () => call('browsingContext.reload', { context, wait: 'complete' }),
    run: async (script) => {
      const { result, exceptionDetails } = await call('script.evaluate', {
        expression: `JSON.stringify(${script})`,
        target: { context },
        awaitPromise: false,
      });
      if (exceptionDetails) throw new Error(exceptionDetails.text);
      return result.value && JSON.parse(result.value);
    },
    act: (actions) => call('input.performActions', { context, actions }),
    async close() {
      socket.close();
      await browser.end();
      rmSync(profile, { recursive: true, force: true });
    },
  });
}

/** Starts a screen that nobody sees. env is the environment for a WebKit on it. */
export async function webkitScreen() {
  const { found, end } = await program(
    'Xvfb',
    ['-displayfd', '3', '-screen', '0', '1440x1000x24', '-nolisten', 'tcp'],
    { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] },
    3,
    /^\d+$/,
  );
  // Without a graphics card, WebKit would draw through an emulated one.
  const env = {
    ...process.env,
    DISPLAY: `:${found}`,
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
  };
  return { env, end };
}

/** WebKit, the engine of Safari, by classic WebDriver. */
export async function webkit() {
  const screen = await webkitScreen();
  const port = await reservePort();
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], { env: screen.env, stdio: 'ignore' });
  const call = async (path, body, method = 'POST') => {
    const answer = await fetch(`http://127.0.0.1:${port}/session${path}`, {
      method,
      body: body && JSON.stringify(body),
    });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.message}`);
    return value;
  };
  const { sessionId } = await until(() => call('', { capabilities: {} }).catch(() => null), 'WebKitWebDriver');
  const at = (path, body, method) => call(`/${sessionId}${path}`, body, method);
  await at('/window/rect', { x: 0, y: 0, width: 1440, height: 1000 });
  return page({
    open: (url) => at('/url', { url }),
    reload: () => at('/refresh', {}),
    run: (script) => at('/execute/sync', { script: `return ${script}`, args: [] }),
    act: (actions) => at('/actions', { actions }),
    async close() {
      await at('', undefined, 'DELETE');
      driver.kill();
      await screen.end();
    },
  });
}

const ENTER = '\ue007';
const CONTROL = '\ue009';

/** The key actions that type a text. */
function strokes(text) {
  return [...text.replaceAll('\n', ENTER)].flatMap((value) => [
    { type: 'keyDown', value },
    { type: 'keyUp', value },
  ]);
}

const selectAll = [{ type: 'keyDown', value: CONTROL }, ...strokes('a'), { type: 'keyUp', value: CONTROL }];

/** Adds `within(frame)`: hands that find things by their names in that frame, and in frames of its own origin inside. */
function page(browser) {
  return Object.assign(browser, {
    within(frame) {
      const place = (name) => browser.run(`(${locate})(document, ${JSON.stringify(name)}, ${JSON.stringify(frame)})`);
      /** Clicks it if it is there and stands still: a page that is being drawn moves it away. Reports whether it did. */
      const press = async (name) => {
        const [was, at] = [await place(name), await place(name)];
        if (!was || was.x !== at?.x || was.y !== at.y) return false;
        const move = { type: 'pointerMove', x: at.x, y: at.y, duration: 0 };
        await browser.act([
          {
            type: 'pointer',
            id: 'mouse',
            actions: [move, { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }],
          },
        ]);
        return true;
      };
      const keys = (actions) => browser.act([{ type: 'key', id: 'keys', actions }]);
      const hands = {
        sees: (name) => until(() => place(name), `“${name}” in ${frame}`),
        click: (name) => until(() => press(name), `“${name}” to stand still in ${frame}`),
        /** Clicks until what the click opens is there: a list that moves in that moment takes the click away. */
        opens: (name, what) =>
          until(async () => (await place(what)) || void (await press(name)), `“${what}” in ${frame}`),
        /** A line break is the Enter key. */
        async type(name, text) {
          await hands.click(name);
          await keys(strokes(text));
        },
        /** Types until each field has its text: while a form opens, a click can miss or the focus can move. */
        fillForm: (fields) =>
          until(async () => {
            let complete = true;
            for (const [name, text] of Object.entries(fields)) {
              if ((await hands.sees(name)).value === text) continue;
              complete = false;
              await hands.click(name);
              await keys([...selectAll, ...strokes(text)]);
            }
            return complete;
          }, `the form in ${frame} to have its texts`),
      };
      return hands;
    },
  });
}

/** Runs in the page: the middle and the value of the first element on the screen whose name or text begins so (a regular expression), searched in frames with that title. */
function locate(root, name, title, left = 0, top = 0) {
  for (const at of root.querySelectorAll('*')) {
    const box = at.getBoundingClientRect();
    if (!at.shadowRoot && (box.width === 0 || getComputedStyle(at).visibility !== 'visible')) continue;
    const own =
      at.getAttribute('aria-label') ??
      at.labels?.[0]?.textContent ??
      [...at.childNodes].map((n) => (n.nodeType === 3 ? n.data : '')).join('');
    if (!title && new RegExp(`^${name}`).test(own.trim()))
      return {
        x: Math.round(left + box.x + box.width / 2),
        y: Math.round(top + box.y + box.height / 2),
        value: (at.control ?? at).value,
      };
    const found = at.shadowRoot
      ? locate(at.shadowRoot, name, title, left, top)
      : at.contentDocument &&
        (!title || at.title.startsWith(title)) &&
        locate(at.contentDocument, name, '', left + box.x, top + box.y);
    if (found) return found;
  }
  return null;
}
