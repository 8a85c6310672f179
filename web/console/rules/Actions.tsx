import { keyAndValue } from '../canned/actions';
import { Clause, type Invalid, Rows, Select, ValueInput } from './controls';
import { list, t } from './locales';
import { type Action, maySetStyle, type Rule } from './rule';
import { actionName } from './sentence';
import { TextVersions } from '../settings/TextVersions';
import type { Draft } from './useDraft';
import type { Vocabulary } from './vocabulary';

/** Edits the actions of a rule. */
export function Actions({ draft, words, readOnly }: { draft: Draft<Rule>; words: Vocabulary; readOnly: boolean }) {
  const options = (Object.keys(list('ruleActions')) as Action['do'][]).map((id) => ({
    id,
    name: actionName(id),
    hidden: id === 'set_style' && !maySetStyle(draft.value),
  }));
  return (
    <Clause title={t('ruleThen')} readOnly={readOnly}>
      <Rows<Action>
        field="actions"
        value={draft.value.actions}
        set={(actions) => draft.change({ actions })}
        faults={draft.faults}
        fresh={{ do: 'add_label', value: '' }}
        add={t('addRuleAction')}
        remove={t('removeRuleAction')}
      >
        {(action, put, invalid) => (
          <>
            <Select
              label={t('ruleAction')}
              options={options}
              value={action.do}
              set={(next) => put({ do: next as Action['do'], value: '' })}
            />
            <ActionValue action={action} set={(value) => put({ ...action, value })} invalid={invalid} words={words} />
            {action.do === 'set_status' && action.value === 'closed' && draft.value.after_ms ? (
              <p className="hint">{t('inboxClosesToo')}</p>
            ) : null}
          </>
        )}
      </Rows>
    </Clause>
  );
}

function ActionValue({
  action,
  set,
  invalid,
  words,
}: {
  action: Action;
  set: (value: string) => void;
  invalid: Invalid;
  words: Vocabulary;
}) {
  if (action.do === 'reply' || action.do === 'note')
    return <TextVersions value={action.value} set={set} invalid={invalid} />;
  if (action.do !== 'set_attribute')
    return <ValueInput {...invalid} input={words.actionInput(action.do)} value={action.value} set={set} />;
  const [key, value] = keyAndValue(action.value);
  return (
    <>
      <Select
        {...invalid}
        label={t('ruleAttributeToSet')}
        options={words.attributes()}
        value={key}
        set={(next) => set(`${next}=`)}
      />
      {key && <ValueInput input={words.attributeInput(key)} value={value} set={(next) => set(`${key}=${next}`)} />}
    </>
  );
}
