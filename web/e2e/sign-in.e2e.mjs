// Single sign-on against a real OpenID Connect provider on loopback, and the second factor, sessions and reset of a local account.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { Provider } from 'oidc-provider';
import { agent } from './lib/agent.mjs';
import { appCode } from './lib/authenticator.mjs';
import { accessible, narrow } from './lib/axe.mjs';
import { launch, person } from './lib/browser.mjs';
import { until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';

const PASSWORD = 'four unrelated words here';
const server = createServer();
let browser;
let centres;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest(), once(server.listen(0, '127.0.0.1'), 'listening')]);
});
after(async () => {
  await browser.close();
  await centres.close();
  server.close();
  server.closeAllConnections();
});

/** Starts the provider and returns its issuer. Its sign-in page has a link for each person. */
function provide(redirect) {
  const issuer = `http://127.0.0.1:${server.address().port}`;
  const provider = new Provider(issuer, {
    clients: [{ client_id: 'parley', client_secret: 'a secret', redirect_uris: [redirect] }],
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    claims: { profile: ['name', 'groups'], email: ['email'] },
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({ sub, name: sub, email: `${sub}@shop.example`, groups: ['leads'] }),
    }),
  });
  const interact = async (request, response) => {
    const accountId = new URL(request.url, issuer).searchParams.get('as');
    if (!accountId)
      return response
        .setHeader('Content-Type', 'text/html')
        .end('<a href="?as=Zoe">Zoe</a> <a href="?as=Boss">Boss</a>');
    const grant = new provider.Grant({ accountId, clientId: 'parley' });
    grant.addOIDCScope('openid profile email');
    return provider.interactionFinished(request, response, {
      login: { accountId },
      consent: { grantId: await grant.save() },
    });
  };
  server.on(
    'request',
    (request, response) =>
      void (request.url.startsWith('/interaction/') ? interact : provider.callback())(request, response),
  );
  return issuer;
}

const press = ({ page }, name, role = 'button') => page.getByRole(role, { name, exact: true }).click();
const fill = ({ page }, label, text) => page.getByLabel(label, { exact: true }).fill(text);
const sees = ({ page }, text) => page.getByText(text).first().scrollIntoViewIfNeeded();

async function visit(url, options) {
  const one = await person(browser, options);
  await one.page.goto(url);
  return one;
}

async function administrator(centre) {
  const { link } = await centre.agents.Lindiwe.call('issue_link', { agent: centre.agents.Lindiwe.id });
  return agent(browser, `${centre.url}/login#link=${link}`);
}

async function look(one, name) {
  if (process.env.SHOTS) await one.page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });
  await accessible(one, name);
  await narrow(one, name);
}

const PHONE = { viewport: { width: 360, height: 860 }, colorScheme: 'dark' };

test('ci: single sign-on is set up, tested, linked, required and used', async () => {
  const centre = await centres.open();
  await centre.agents.Lindiwe.call('set_password', { password: PASSWORD });
  await centre.agents.Lindiwe.call('set_password', { agent: centre.agents.Jonas.id, password: PASSWORD });
  const early = await visit(`${centre.url}/login`);
  await early.page.locator('#login').fill('jonas');
  await fill(early, 'Password', PASSWORD);
  const boss = await administrator(centre);
  await boss.page.goto(`${centre.url}/settings/sign-in`);
  const issuer = provide(`${centre.url}/login/sso`);
  await fill(boss, 'Issuer URL', `${issuer}/mistake`);
  await fill(boss, 'Client ID', 'parley');
  await press(boss, 'Save');
  await press(boss, 'Test sign-in');
  await sees(boss, 'cannot be read');
  await until(() => boss.complaints.pop(), 'the refused request');
  await fill(boss, 'Issuer URL', issuer);
  await boss.page.getByText('cannot be read').waitFor({ state: 'detached' });
  await fill(boss, 'Client secret', 'a secret');
  await fill(boss, 'Groups claim', 'groups');
  await press(boss, 'Add a mapping');
  await fill(boss, 'Group', 'leads');
  await boss.page.getByLabel('Role', { exact: true }).selectOption('supervisor');
  await boss.page.getByRole('combobox', { name: 'Queues' }).selectOption({ index: 1 });
  await boss.page.getByLabel('Create an account').check();
  await boss.page.getByLabel('Link accounts by').check();
  await boss.page.getByLabel('Maximum session length').fill('10');
  await boss.page.getByLabel('Turn off passwords').check();
  await boss.page.getByRole('group', { name: 'Emergency administrator' }).getByRole('button').click();
  await boss.page.getByRole('dialog').getByText('Lindiwe').click();
  await press(boss, 'Save');
  await sees(boss, 'A secret is stored');
  const { settings } = await centre.agents.Lindiwe.call('sign_in_settings', {});
  assert.deepEqual([settings.link_by_user_name, settings.max_session_ms], [true, 36_000_000]);
  await press(boss, 'Test sign-in');
  await press(boss, 'Boss', 'link');
  await sees(boss, 'would create the account boss@shop.example');
  await sees(boss, '"sub": "Boss"');
  await look(boss, 'sso-test');
  await sees(boss, 'Help an agent');
  await look(boss, 'sso-groups');
  await boss.page.setViewportSize(PHONE.viewport);
  await boss.page.emulateMedia(PHONE);
  await sees(boss, 'Add a mapping');
  await look(boss, 'sso-phone');
  await boss.page.goto(`${centre.url}/me`);
  await press(boss, 'Link account');
  await sees(boss, 'Your company account is linked');

  await press(early, 'Sign in');
  await early.page.getByRole('button', { name: 'Use single sign-on' }).waitFor();

  const zoe = await visit(`${centre.url}/login/sso?code=1&state=2`, PHONE);
  await sees(zoe, 'begun in another tab');
  await zoe.page.goto(`${centre.url}/me`);
  await sees(zoe, 'Emergency access');
  await look(zoe, 'sso-login');
  await press(zoe, 'Use single sign-on');
  await press(zoe, 'Zoe', 'link');
  await sees(zoe, /Zoe.*, supervisor/);
  assert.deepEqual(
    [...boss.complaints, ...zoe.complaints].filter((text) => !text.includes('404')),
    [],
  ); // the provider has no icon
});

/** Enters the code that an authenticator app would show for the key on the page (RFC 6238), and returns the recovery codes. */
async function setUpApp(one) {
  await fill(one, 'Code', appCode(await one.page.locator('.signin-stack code').innerText()));
  await press(one, 'Continue');
  const codes = await one.page.locator('.signin-stack pre').innerText();
  await press(one, 'I have saved them');
  return codes.split('\n');
}

test('ci: a second factor is required, outlasts a password reset, and is replaced', async () => {
  const centre = await centres.open();
  const admin = centre.agents.Lindiwe;
  const { id } = await admin.call('put_agent', { name: 'Kim', login: 'kim', role: 'agent', email: 'kim@shop.example' });
  await admin.call('set_password', { agent: id, password: 'the one that is forgotten' });
  await admin.call('put_sign_in', { second_factor_roles: ['agent'] });
  const inbox = (await centre.config).inboxes[0].id;
  const from = 'help@shop.example';
  await admin.call('put_mail', {
    inbox,
    smtp: { host: '127.0.0.1', port: centre.mail.smtp, user: from, password: 'right', from },
  });
  await admin.call('put_settings', { name: 'Nordlicht', invitation_inbox: inbox });
  const signIn = async (one, password) => {
    await one.page.goto(`${centre.url}/me`);
    await one.page.locator('#login').fill('kim');
    await fill(one, 'Password', password);
    await press(one, 'Sign in');
  };
  const phone = await visit(`${centre.url}/login`, PHONE);
  await signIn(phone, 'the one that is forgotten');
  await sees(phone, 'Scan the QR code');
  await look(phone, 'factor-setup');
  const codes = await setUpApp(phone);
  await sees(phone, 'Recovery codes left: 10');

  const desk = await visit(`${centre.url}/login`);
  await press(desk, 'Forgot your password?', 'link');
  await sees(desk, 'Reset your password');
  await desk.page.getByRole('textbox').fill('kim');
  await press(desk, 'Continue');
  const mail = await until(async () => (await centre.mails())[0], 'the e-mail');
  await desk.page.goto(/http\S+#link_[\w-]+/.exec(mail.replace(/=\r\n/g, ''))[0]);
  await desk.page.getByLabel('New password').fill('aaaaaaaaaaaa');
  await press(desk, 'Continue');
  await sees(desk, 'too easy to guess');
  await look(desk, 'password-reset');
  await desk.page.reload();
  await desk.page.getByLabel('New password').fill(PASSWORD);
  await press(desk, 'Continue');
  await sees(phone, 'Sign in to parley');
  for (const one of [phone, desk]) {
    await signIn(one, PASSWORD);
    await fill(one, 'Code', codes.pop());
    await press(one, 'Continue');
    await sees(one, `Recovery codes left: ${codes.length}`);
  }
  await press(desk, 'End session');
  await sees(phone, 'Sign in to parley');
  assert.equal(await desk.page.getByRole('button', { name: 'Remove', exact: true }).count(), 0);
  await press(desk, 'Replace');
  await sees(desk, 'Scan the QR code');
  await look(desk, 'factor-own');
  await setUpApp(desk);
  await sees(desk, 'Recovery codes left: 10');

  await admin.call('put_sign_in', {});
  await desk.page.setViewportSize(PHONE.viewport);
  await desk.page.emulateMedia(PHONE);
  await desk.page.reload();
  await sees(desk, 'Recovery codes left: 10');
  await look(desk, 'factor-optional');
  await press(desk, 'Remove');
  await press(desk, 'Turn off two-factor authentication');
  await sees(desk, 'Asks for a code');
});
