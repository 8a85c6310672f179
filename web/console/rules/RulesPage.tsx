import { Suspense } from 'react';
import { useSearchParams } from 'react-router';
import { WhatIf } from '../planning/lazyWhatIf';
import { t as settings } from '../settings/locales';
import { RULE_PAGES } from '../settings/paths';
import { Actions } from './Actions';
import { Conditions } from './Conditions';
import { Clause, DurationField, Select, WithFault } from './controls';
import { EntriesPage } from './EntriesPage';
import { EntryEditor } from './EntryEditor';
import { list, t } from './locales';
import { ruleCommands } from './orderedList';
import { ProactiveMessage } from './ProactiveMessage';
import { isTestable, type Rule, ruleFaults, withTrigger } from './rule';
import { ruleSentence } from './sentence';
import { templates } from './templates';
import { Trial } from './Trial';
import { useDraft } from './useDraft';
import type { Loaded } from './useOrderedList';

const PATH = RULE_PAGES.rule;

const EMPTY: Rule = { name: '', on: 'customer_message', actions: [{ do: 'add_label', value: '' }] };

/** The rules of the centre. */
export function RulesPage() {
  return (
    <EntriesPage
      commands={ruleCommands}
      path={PATH}
      title={settings('rulesPage')}
      means={t('rulesMean')}
      none={t('noRules')}
      sentence={ruleSentence}
      add={t('newRule')}
      templates={templates}
      deleted="deleted_rules"
      editor={(loaded, saved) => <RuleEditor loaded={loaded} saved={saved} />}
    />
  );
}

/** Returns the rule that an address begins with: a template, which may be limited to an inbox. */
function newRule(search: URLSearchParams): Rule {
  const [rule, inbox] = [templates().get(search.get('template') ?? '') ?? EMPTY, search.get('inbox')];
  return inbox ? { ...rule, all: [...(rule.all ?? []), { field: 'inbox', op: 'is', value: inbox }] } : rule;
}

function RuleEditor({ loaded, saved }: { loaded: Loaded<Rule>; saved: Rule | undefined }) {
  const { words, readOnly } = loaded;
  const [search] = useSearchParams();
  const draft = useDraft(saved ?? newRule(search), loaded, ruleFaults);
  const { value: rule, change, faults } = draft;
  const proactive = rule.on === 'visit';
  return (
    <EntryEditor
      loaded={loaded}
      draft={draft}
      parent={[settings('rulesPage'), PATH]}
      untitled={t('newRule')}
      sentence={ruleSentence}
      deleteMeans={t('deleteRuleMeans')}
      trials={{
        [t('trialTitle')]: <Trial draft={draft} />,
        ...(!proactive && {
          [settings('openWhatIf')]: (
            <Suspense>
              <WhatIf
                changes={[{ cmd: 'put_rule', body: { ...rule, name: t('newRule') } }]}
                invalid={ruleFaults(rule).length > 0}
              />
            </Suspense>
          ),
        }),
      }}
    >
      <Clause title={t('ruleWhen')} readOnly={readOnly}>
        <WithFault faults={faults} field="on">
          {(invalid) => (
            <Select
              {...invalid}
              label={t('ruleEvent')}
              options={Object.entries(list('ruleEvents')).map(([id, name]) => ({ id, name }))}
              value={rule.on}
              set={(on) => change(withTrigger(rule, on as Rule['on']))}
            />
          )}
        </WithFault>
        <WithFault faults={faults} field="after_ms">
          {(invalid) => (
            <DurationField
              {...invalid}
              label={t(proactive ? 'timeOnPage' : 'ruleDelay')}
              none={t('noDelay')}
              value={rule.after_ms}
              set={(after_ms) => change({ after_ms })}
            />
          )}
        </WithFault>
        <p className="hint">{t(proactive ? 'timeOnPageMeans' : 'ruleDelayMeans')}</p>
      </Clause>
      <Conditions
        draft={draft}
        words={words}
        first={proactive ? 'page' : rule.on.endsWith('_message') ? 'text' : 'inbox'}
        offers={(field) => isTestable(field, rule.on)}
        readOnly={readOnly}
      />
      {proactive ? (
        <ProactiveMessage draft={draft} words={words} readOnly={readOnly} />
      ) : (
        <Actions draft={draft} words={words} readOnly={readOnly} />
      )}
    </EntryEditor>
  );
}
