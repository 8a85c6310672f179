import { Suspense, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { WhatIf } from '../planning/lazyWhatIf';
import { t as settings } from '../settings/locales';
import { RULE_PAGES } from '../settings/paths';
import { Icon } from '../ui/Icon';
import { Sheet, SheetTitle } from '../ui/Sheet';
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
import { SentenceText } from './SentenceText';
import { templates } from './templates';
import { Trial } from './Trial';
import { useDraft } from './useDraft';
import type { Loaded } from './useOrderedList';
import type { Vocabulary } from './vocabulary';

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
      add={({ words }) => <NewRule words={words} />}
      editor={(loaded, saved) => <RuleEditor loaded={loaded} saved={saved} />}
    />
  );
}

/** The button for a new rule, and the templates that it offers. */
function NewRule({ words }: { words: Vocabulary }) {
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <button type="button" className="btn sm" onClick={() => setOpen(true)}>
        <Icon name="plus" className="sm" />
        {t('newRule')}
      </button>
      {open && (
        <Sheet label={t('newRule')} close={close} className="rule-templates">
          <SheetTitle text={t('newRule')} close={close} />
          <Link className="btn" to={`${PATH}/new`}>
            {t('emptyRule')}
          </Link>
          <h3 className="over">{t('ruleTemplatesTitle')}</h3>
          <ul>
            {[...templates()].map(([id, rule]) => (
              <li key={id}>
                <Link to={`${PATH}/new?template=${id}`}>
                  <b>{rule.name}</b>
                  <p className="rule-sentence">
                    <SentenceText parts={ruleSentence(rule, words)} />
                  </p>
                </Link>
              </li>
            ))}
          </ul>
        </Sheet>
      )}
    </>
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
      effect={
        !readOnly && (
          <>
            <Trial draft={draft} />
            {!proactive && (
              <Suspense>
                <WhatIf
                  changes={[{ cmd: 'put_rule', body: { ...rule, name: t('newRule') } }]}
                  invalid={ruleFaults(rule).length > 0}
                />
              </Suspense>
            )}
          </>
        )
      }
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
