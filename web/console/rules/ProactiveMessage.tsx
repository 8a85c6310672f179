import { t as settings } from '../settings/locales';
import { TextVersions } from '../settings/TextVersions';
import { AgentSelect, Clause, WithFault } from './controls';
import { t } from './locales';
import { type Rule, VISIT_VARIABLES } from './rule';
import type { Draft } from './useDraft';
import type { Vocabulary } from './vocabulary';

/** Edits the one action of a rule on visit: the text of the message, and its author. */
export function ProactiveMessage({
  draft,
  words,
  readOnly,
}: {
  draft: Draft<Rule>;
  words: Vocabulary;
  readOnly: boolean;
}) {
  const { value: rule, change, faults } = draft;
  return (
    <Clause title={t('showMessage')} readOnly={readOnly}>
      <WithFault faults={faults} field="actions" index={0}>
        {(invalid) => (
          <TextVersions
            value={rule.actions[0]?.value ?? ''}
            set={(value) => change({ actions: [{ do: 'reply', value }] })}
            invalid={invalid}
            variables={VISIT_VARIABLES}
          />
        )}
      </WithFault>
      <label className="rule-duration rule-author">
        <span>{t('messageAuthor')}</span>
        <AgentSelect
          label={t('messageAuthor')}
          options={[{ id: '', name: settings('theCentre') }, ...words.fieldInput('agent').options!.values()]}
          value={rule.author ?? ''}
          set={(author) => change({ author: author || undefined })}
        />
      </label>
      <p className="hint">{t('proactiveMeans')}</p>
    </Clause>
  );
}
