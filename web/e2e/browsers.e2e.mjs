// A conversation from its first line to its rating in Firefox and in WebKit, the engine of Safari: customer and agent side by side in
// the window of the demo, which is loaded again in the middle.
import { execSync } from 'node:child_process';
import { test } from 'node:test';
import { firefox, webkit } from './lib/webdriver.mjs';
import { startProxy } from './lib/proxy.mjs';
import { startDemo } from './lib/server.mjs';
import { ANNA } from './lib/visitor.mjs';

for (const [launch, program] of [
  [firefox, 'firefox-esr'],
  [webkit, 'WebKitWebDriver'],
]) {
  test(`ci: a conversation in ${launch.name}, with a reload of both sides`, async (t) => {
    execSync(`command -v ${program}`);
    const demo = await startDemo();
    t.after(() => demo.stop());
    const page = await launch();
    t.after(() => page.close());

    // Browsers differ in what they report of a connection that is closed with its handshake.
    const proxy = await startProxy(demo.base);
    t.after(() => proxy.stop());
    proxy.shed();
    await page.open(proxy.via(demo.shop_url));
    await page.within('').click('Open chat');
    await page.within('').sees('A lot is going on');
    proxy.heal();
    await page.within('').sees('How can we help?');

    const [anna, marta] = [page.within('The shop'), page.within('The console')];
    await page.open(`${demo.demo_url}side-by-side/`);
    await anna.fillForm({ Name: ANNA.name, 'E-mail': ANNA.email, 'How can we help?': 'The pole set is missing' });
    await anna.click('Start the chat');
    await marta.opens('Accept$', 'Reply to');
    await marta.type('Reply to', 'It left Hamburg yesterday\n');
    await anna.sees('It left Hamburg yesterday');

    await page.reload();
    await anna.sees('The pole set is missing');
    await anna.type('Write a message', 'Thank you\n');
    // Safari gives no focus to a button that is clicked.
    await anna.click('More');
    await anna.click('End the chat');
    await anna.click('Keep it');
    await marta.click(ANNA.name);
    await marta.sees('It left Hamburg yesterday');
    await marta.sees('Thank you');
    await marta.click('Resolve');
    await anna.click('Good');
    await anna.click('Send rating');
    await anna.sees('Thank you. You said');
  });
}
