import { useSearchParams } from 'react-router';
import { t as settings } from '../settings/locales';
import { RULE_PAGES } from '../settings/paths';
import { Conditions } from './Conditions';
import { Clause, DurationField, WithFault } from './controls';
import { EntriesPage } from './EntriesPage';
import { EntryEditor } from './EntryEditor';
import { list, t } from './locales';
import { policyCommands } from './orderedList';
import { type Policy, policyFaults, TARGETS } from './rule';
import { policySentence } from './sentence';
import { policyTemplates } from './templates';
import { useDraft } from './useDraft';
import type { Loaded } from './useOrderedList';

const PATH = RULE_PAGES.policy;

/** The service level policies of the centre. */
export function PoliciesPage() {
  return (
    <EntriesPage
      commands={policyCommands}
      path={PATH}
      title={settings('serviceLevelsPage')}
      means={t('policiesMean')}
      none={t('noPolicies')}
      sentence={policySentence}
      add={t('newPolicy')}
      templates={policyTemplates}
      deleted="deleted_policies"
      editor={(loaded, saved) => <PolicyEditor loaded={loaded} saved={saved} />}
    />
  );
}

function PolicyEditor({ loaded, saved }: { loaded: Loaded<Policy>; saved: Policy | undefined }) {
  const { words, readOnly } = loaded;
  const [search] = useSearchParams();
  const template = policyTemplates().get(search.get('template') ?? '');
  const draft = useDraft<Policy>(saved ?? template ?? { name: '' }, loaded, policyFaults);
  const { value: policy, change, faults } = draft;
  return (
    <EntryEditor
      loaded={loaded}
      draft={draft}
      parent={[settings('serviceLevelsPage'), PATH]}
      untitled={t('newPolicy')}
      sentence={policySentence}
      deleteMeans={t('deletePolicyMeans')}
    >
      <Conditions draft={draft} words={words} first="priority" readOnly={readOnly} />
      <Clause title={t('policyTargetsTitle')} means={t('policyTargetsMean')} readOnly={readOnly}>
        {TARGETS.map((target) => (
          <WithFault key={target} faults={faults} field={target}>
            {(invalid) => (
              <DurationField
                {...invalid}
                label={list('policyTargetNames')[target]!}
                none={t('asInQueue')}
                value={policy[target]}
                set={(ms) => change({ [target]: ms })}
              />
            )}
          </WithFault>
        ))}
        <label className="tick">
          <input
            type="checkbox"
            checked={policy.calendar_hours ?? false}
            onChange={(e) => change({ calendar_hours: e.target.checked })}
          />
          {t('countCalendarHours')}
        </label>
      </Clause>
    </EntryEditor>
  );
}
