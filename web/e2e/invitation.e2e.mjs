// An invitation leads through everything that the agent needs to sign in on the next day.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { agent } from './lib/agent.mjs';
import { appCode } from './lib/authenticator.mjs';
import { launch, person } from './lib/browser.mjs';
import { look } from './lib/look.mjs';
import { startPagetest } from './lib/pagetest.mjs';

const PASSWORD = 'four unrelated words here';
let browser;
let centres;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
});
after(async () => {
  await browser.close();
  await centres.close();
});

const press = ({ page }, name) => page.getByRole('button', { name, exact: true }).click();

/** Closes the person's tab and opens the address in a new one. */
async function reopen(one, url) {
  await one.page.close();
  one.page = await one.context.newPage();
  await one.page.goto(url);
  return one;
}

test('ci: an invitation leads through password and second factor, also after a reload or a closed tab', async () => {
  const centre = await centres.open();
  const admin = centre.agents.Lindiwe;
  const [{ id: inbox }] = (await centre.config).inboxes;
  const from = 'help@shop.example';
  await admin.call('put_mail', {
    inbox,
    smtp: { host: '127.0.0.1', port: centre.mail.smtp, user: from, password: 'right', from },
  });
  await admin.call('put_settings', { name: 'Nordlicht', invitation_inbox: inbox });
  await admin.call('put_sign_in', { second_factor_roles: ['agent'] });
  const { id } = await admin.call('put_agent', { name: 'Kim', login: 'kim', role: 'agent', email: 'kim@shop.example' });
  await admin.call('invite_agent', { agent: id });
  const [mail] = await centre.mails();
  const [url] = /http\S+#link=[\w-]+/.exec(mail.replaceAll('=\r\n', '').replaceAll('=3D', '='));

  const kim = await reopen(await person(browser), url);
  assert.equal(await kim.page.getByLabel('Name').inputValue(), 'kim');
  await look(kim, 'invitation-password');
  await reopen(kim, url);
  await kim.page.getByLabel('New password').fill('passwordpassword');
  await press(kim, 'Continue');
  await kim.page.getByRole('alert').waitFor();
  await kim.page.getByLabel('New password').fill(PASSWORD);
  await press(kim, 'Continue');
  await kim.page.getByAltText('QR code').waitFor();

  await reopen(kim, `${centre.url}/work`);
  const { page } = kim;
  const key = await page.locator('code').innerText();
  await look(kim, 'invitation-factor');
  await page.reload();
  await page.getByLabel('Code', { exact: true }).fill(appCode(key));
  await press(kim, 'Continue');
  const codes = await page.locator('pre').innerText();
  await page.reload();
  assert.equal(await page.locator('pre').innerText(), codes);
  await look(kim, 'invitation-codes');
  await press(kim, 'I have saved them');
  await page.locator('.me').waitFor();
  await page.reload();
  await page.locator('.me').waitFor();

  // An account that has everything is asked for nothing.
  const { link } = await admin.call('issue_link', { agent: id, invitation: true });
  await reopen(kim, `${centre.url}/login#link=${link}`);
  await kim.page.locator('.me').waitFor();
  await kim.context.close();

  await centre.pass(86_400_000);
  const next = await centre.ask('login', { login: 'kim', password: PASSWORD, code: codes.split('\n')[0] });
  assert.equal(next.agent.id, id);
});

test('an invitation from the settings offers single sign-on, and asks for no password where that is required', async () => {
  const centre = await centres.open();
  const { Lindiwe, Jonas } = centre.agents;
  const sso = { issuer: `${centre.url}/provider`, client_id: 'parley', enabled: true };
  await Lindiwe.call('set_password', { password: PASSWORD });
  await Lindiwe.call('put_sign_in', sso);
  const { link } = await Lindiwe.call('issue_link', { agent: Lindiwe.id });
  const boss = await agent(browser, `${centre.url}/login#link=${link}`);
  await boss.page.goto(`${centre.url}/settings/agents/${Jonas.id}`);
  await boss.page.getByRole('button', { name: 'Create invitation' }).scrollIntoViewIfNeeded();
  await look(boss, 'invitation-panel');
  const invite = async () => {
    await press(boss, 'Create invitation');
    const url = await boss.page.getByRole('textbox', { name: 'The link' }).inputValue();
    await boss.page.getByText('Works once, within 7 days').waitFor();
    await press(boss, 'Done');
    return url;
  };

  const jonas = await reopen(await person(browser), await invite());
  await jonas.page.getByLabel('New password').fill(PASSWORD);
  await jonas.page.getByRole('button', { name: 'Use single sign-on' }).waitFor();
  await Jonas.call('sign_out', { all: true });
  await press(jonas, 'Continue');
  await jonas.page.getByText('ask for a new invitation').waitFor();

  await Lindiwe.call('put_sign_in', { ...sso, required: true, emergency_administrator: Lindiwe.id });
  await reopen(jonas, await invite());
  await jonas.page.getByRole('button', { name: 'Link account' }).waitFor();
  await look(jonas, 'invitation-sso');
  await press(jonas, 'Later');
  await jonas.page.locator('.me').waitFor();
});
