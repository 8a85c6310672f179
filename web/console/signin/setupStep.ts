import type { AnswerOf } from '@parley/client';

export type SetupStep = 'password' | 'passwordOrSso' | 'sso' | 'secondFactor' | 'done';

/** Returns what an invited agent still needs in order to sign in without a link. */
export function nextSetupStep(account: Partial<AnswerOf<'account'>>, ssoRequired: boolean): SetupStep {
  if (account.sso && account.linked) return 'done';
  if (account.password && account.second_factor_until) return 'secondFactor';
  if (account.password) return account.second_factor_required && !account.second_factor ? 'secondFactor' : 'done';
  if (ssoRequired) return 'sso';
  return account.sso ? 'passwordOrSso' : 'password';
}
