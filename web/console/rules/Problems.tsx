import { fill } from '../../kit/i18n';
import { locale } from '../i18n';
import { Icon } from '../ui/Icon';
import { list } from './locales';
import type { Problem } from './rule';

export function problemText({ code, name, message }: Problem): string {
  return fill(list('ruleProblems')[code] ?? message, locale(), { name });
}

/** Says why a rule or a policy may not work as intended. */
export function Problems({ of: problems }: { of: readonly Problem[] }) {
  return [...new Set(problems.map(problemText))].map((text) => (
    <p key={text} className="rule-problem t-warn">
      <Icon name="warn" className="sm" /> {text}
    </p>
  ));
}
