import { expect, test } from 'vitest';
import { nextSetupStep } from './setupStep';

test.each([
  ['a new account', { second_factor_required: true }, false, 'password'],
  ['a password', { password: true }, false, 'done'],
  ['a missing factor', { password: true, second_factor_required: true }, false, 'secondFactor'],
  ['a factor whose key ends', { password: true, second_factor: true, second_factor_until: 1 }, false, 'secondFactor'],
  ['both', { password: true, second_factor_required: true, second_factor: true }, false, 'done'],
  ['optional single sign-on', { sso: true }, false, 'passwordOrSso'],
  ['required single sign-on', { sso: true }, true, 'sso'],
  ['a linked account', { sso: true, linked: true, second_factor_required: true }, false, 'done'],
  ['a link to a provider that is turned off', { linked: true }, false, 'password'],
  ['the emergency administrator', { sso: true, password: true, second_factor_required: true }, true, 'secondFactor'],
])('the next step with %s', (_, account, ssoRequired, want) => {
  expect(nextSetupStep(account, ssoRequired)).toBe(want);
});
