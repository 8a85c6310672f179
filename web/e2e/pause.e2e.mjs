// A centre that was restored from a backup says that it is paused, until an administrator resumes it.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { launch, person } from './lib/browser.mjs';

const parley = (...args) => JSON.parse(execFileSync(process.env.PARLEY_BINARY, [...args, '--json']));
const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: every page of a restored centre shows the pause, and an administrator ends it for everybody', async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'parley-pause-'));
  const browser = await launch();
  const nodes = [];
  t.after(async () => {
    await browser.close();
    await Promise.all(nodes.map((node) => node.kill('SIGKILL') && once(node, 'exit')));
    rmSync(dir, { recursive: true, force: true });
  });
  const serve = async (data, ...flags) => {
    const ports = ['port', 'ops-port', 'gossip-port', 'link-port'].flatMap((name) => [`--${name}`, '0']);
    const node = spawn(process.env.PARLEY_BINARY, ['serve', '--json', '--data', data, ...ports, ...flags], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    nodes.push(node);
    return JSON.parse((await once(node.stdout, 'data'))[0]);
  };
  const [original, copy] = [join(dir, 'original'), join(dir, 'copy')];
  const { ops_url: ops } = await serve(original, '--join', '', '--demo');
  parley('restore', parley('backup', 'create', '--ops', ops, '--data', original, '--to', dir).name, '--data', copy);
  const { url } = await serve(copy);

  const bar = ({ page }) => page.getByRole('status').filter({ hasText: 'restored from a backup' });
  const signIn = async (login, options) => {
    const one = await person(browser, options);
    await one.page.goto(parley('admin', 'link', login, '--data', copy).url);
    await bar(one).waitFor();
    return one;
  };
  const agent = await signIn('marta', { viewport: { width: 390, height: 800 } });
  assert.equal(await bar(agent).getByRole('button').count(), 0);
  await narrow(agent, 'the pause');
  await shot(agent.page, 'pause-phone');

  const admin = await signIn('lindiwe', { colorScheme: 'dark' });
  const { page } = admin;
  for (const path of ['/work', '/me', '/wall', '/settings/audit']) {
    await page.goto(url + path);
    await bar(admin).waitFor();
    await shot(page, `pause-${path.split('/').at(-1)}`);
  }
  await page.getByText('Created a sign-in link for Marta Kowalczyk').first().waitFor();
  await bar(admin).getByRole('button', { name: 'Resume' }).click();
  await page.getByLabel('Send only what was written since the restore').check();
  await accessible(admin, 'the question before resuming');
  await shot(page, 'pause-resume');
  await page.setViewportSize({ width: 390, height: 800 });
  await page.emulateMedia({ colorScheme: 'light' });
  await shot(page, 'pause-resume-phone');
  await page.getByRole('dialog').getByRole('button', { name: 'Resume' }).click();
  await Promise.all([agent, admin].map((one) => bar(one).waitFor({ state: 'detached' })));
  await page.reload();
  await page.getByText('on, without the e-mails from the backup').waitFor();
  await shot(page, 'pause-audit-phone');
});
