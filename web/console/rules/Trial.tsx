import { type AnswerOf } from '@parley/client';
import { useState } from 'react';
import { Link } from 'react-router';
import { nameOf } from '../conversation/rows';
import { number } from '../i18n';
import { convPath } from '../lists/buckets';
import { useLive } from '../session/context';
import { same } from '../settings/model/config';
import { When } from '../ui/When';
import { t } from './locales';
import { Problems } from './Problems';
import { faultOf, type Rule, ruleFaults } from './rule';
import type { Draft } from './useDraft';

/** Shows in which of the newest conversations a rule would have acted. */
export function Trial({ draft }: { draft: Draft<Rule> }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const [tried, setTried] = useState<{ rule: Rule; result: AnswerOf<'try_rule'> }>();
  // A rule can be tried before it has a name, and while it is switched off.
  const rule = { ...draft.value, name: t('newRule'), off: false };
  const run = async () => {
    const faults = ruleFaults(rule);
    draft.report(faults);
    if (busy || faults.length > 0) return;
    setBusy(true);
    try {
      setTried({ rule, result: await live.connection.call('try_rule', rule) });
    } catch (error) {
      draft.report([faultOf(error)]);
    }
    setBusy(false);
  };
  const result = !busy && tried && same(tried.rule, rule) ? tried.result : undefined;
  return (
    <div className="card rule-trial">
      <h2>{t('trialTitle')}</h2>
      <p className="hint">{t(rule.on === 'visit' ? 'trialOfVisitMeans' : 'trialMeans')}</p>
      <button type="button" className="btn" aria-disabled={busy} onClick={() => void run()}>
        {t('tryRule')}
      </button>
      <div role="status">
        {busy && <p className="meta">{t('trialRuns')}</p>}
        {result && (
          <>
            <p>
              <b>{t('trialResult', { matched: number(result.matched), tried: number(result.tried) })}</b>
            </p>
            {result.partial && <p className="hint">{t('trialPartial')}</p>}
            <Problems of={result.warnings ?? []} />
          </>
        )}
      </div>
      {result && result.examples.length > 0 && (
        <ul aria-label={t('trialExamples')}>
          {result.examples.map((example) => (
            <li key={example.conv}>
              {/* Another tab keeps the unsaved rule in this one. */}
              <Link
                className="cut grow"
                target="_blank"
                to={convPath(example.number, undefined, undefined, example.conv)}
              >
                <span className="num">#{example.number}</span> <bdi>{nameOf(example)}</bdi>
              </Link>
              <When at={example.at} className="meta" />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
