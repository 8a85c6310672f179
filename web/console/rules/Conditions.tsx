import { Clause, type Invalid, Rows, Select, ValueInput } from './controls';
import { t } from './locales';
import type { Condition, Entry } from './rule';
import { type Operator, operatorName, operatorOf } from './sentence';
import type { Draft } from './useDraft';
import type { Option, Vocabulary } from './vocabulary';

const conditionOn = (field: string, words: Vocabulary): Condition => ({ field, op: words.ops(field)[0] ?? 'is' });

/** Edits the two lists of conditions of a rule or a policy. A new condition tests the field `first`. `offers` says which fields can be chosen. */
export function Conditions({
  draft,
  words,
  first,
  offers = () => true,
  readOnly,
}: {
  draft: Draft<Entry>;
  words: Vocabulary;
  first: string;
  offers?: (field: string) => boolean;
  readOnly: boolean;
}) {
  const fields = words.fields().map((f) => ({ ...f, hidden: f.hidden || !offers(f.id) }));
  return (['all', 'any'] as const).map((field) => (
    <Clause key={field} title={t(field === 'all' ? 'ifAll' : 'ifAny')} readOnly={readOnly}>
      <Rows
        field={field}
        value={draft.value[field] ?? []}
        set={(conditions) => draft.change({ [field]: conditions })}
        faults={draft.faults}
        fresh={conditionOn(first, words)}
        add={t('addCondition')}
        remove={t('removeCondition')}
      >
        {(condition, put, invalid) => (
          <ConditionRow condition={condition} put={put} invalid={invalid} fields={fields} words={words} />
        )}
      </Rows>
    </Clause>
  ));
}

function ConditionRow({
  condition,
  put,
  invalid,
  fields,
  words,
}: {
  condition: Condition;
  put: (condition: Condition) => void;
  invalid: Invalid;
  fields: readonly Option[];
  words: Vocabulary;
}) {
  const { field, op, value = '' } = condition;
  const input = words.fieldInput(field);
  const operators = [...new Set([...words.ops(field), op])].flatMap((one): Operator[] =>
    one === 'present' ? [one, 'absent'] : [one],
  );
  const setOperator = (next: Operator) => {
    if (next === 'absent') put({ field, op: 'present', value: 'false' });
    else put({ field, op: next, value: next === 'present' || op === 'present' ? undefined : value });
  };
  return (
    <>
      <Select
        {...(op === 'present' && invalid)}
        label={t('ruleField')}
        options={fields}
        value={field}
        set={(next) => put(conditionOn(next, words))}
      />
      <Select
        label={t('ruleOperator')}
        options={operators.map((id) => ({ id, name: operatorName(id, input) }))}
        value={operatorOf(condition)}
        set={(next) => setOperator(next as Operator)}
      />
      {op !== 'present' && (
        <ValueInput {...invalid} input={input} value={value} set={(next) => put({ field, op, value: next })} />
      )}
      {op === 'matches' && <p className="hint">{t('patternMeans')}</p>}
    </>
  );
}
