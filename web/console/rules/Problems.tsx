import { fill } from '../../kit/i18n';
import { locale } from '../i18n';
import { Icon } from '../ui/Icon';
import { list, t } from './locales';
import type { Problem } from './rule';

export function problemText({ code, name, message }: Problem): string {
  const field = list('ruleFields')[name] ?? t('ruleAttribute', { name: name.replace(/^attribute\./, '') });
  const hint = code === 'never_matches' && list('ruleValueHints')[name];
  return [fill(list('ruleProblems')[code] ?? message, locale(), { name, field }), hint].filter(Boolean).join(' ');
}

/** Says why a rule or a policy may not work as intended. */
export function Problems({ of: problems }: { of: readonly Problem[] }) {
  return [...new Set(problems.map(problemText))].map((text) => (
    <p key={text} className="rule-problem t-warn">
      <Icon name="warn" className="sm" /> {text}
    </p>
  ));
}
