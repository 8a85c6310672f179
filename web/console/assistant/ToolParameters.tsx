import { useId, useRef } from 'react';
import { TextField, Tick, useFault } from '../integrations/IntegrationForm';
import { Icon } from '../ui/Icon';
import { list, t } from './locales';
import {
  keywordsOf,
  newParameter,
  otherKeywords,
  type ParameterDraft,
  type ToolDraft,
  TYPES,
  withKeyword,
} from './toolDraft';

interface Props {
  /** The path of the schema in `put_bot`. */
  field: string;
  tool: ToolDraft;
  change: (parameters: ParameterDraft[]) => void;
}

/** The properties of a tool's schema, as a list of parameters. */
export function ToolParameters({ field, tool: { schema, parameters, changes }, change }: Props) {
  const { error, clear } = useFault(field);
  const addButton = useRef<HTMLButtonElement>(null);
  const remove = (i: number) => {
    change(parameters.filter((_, j) => j !== i));
    clear();
    addButton.current?.focus();
  };
  return (
    <fieldset name={field} tabIndex={-1} className="tool-parameters">
      <legend className="lbl">{t('toolParameters')}</legend>
      <p className={error ? 'fault' : 'hint'} role={error ? 'alert' : undefined}>
        {error || t('toolParametersHint')}
      </p>
      {parameters.map((parameter, i) => (
        <div key={i} role="group" aria-label={t('parameterNumber', { n: i + 1 })} className="tool-parameter">
          <Parameter
            field={`${field}[${i}]`}
            parameter={parameter}
            titled={changes === true}
            change={(part) => change(parameters.map((one, j) => (j === i ? { ...one, ...part } : one)))}
            remove={() => remove(i)}
          />
        </div>
      ))}
      <Kept json={otherKeywords(schema, ['type', 'title', 'properties', 'required'])} />
      <button ref={addButton} type="button" className="btn sm" onClick={() => change([...parameters, newParameter()])}>
        <Icon name="plus" className="sm" />
        {t('addParameter')}
      </button>
    </fieldset>
  );
}

interface ParameterProps {
  field: string;
  parameter: ParameterDraft;
  /** Whether customers read its title, which they do when they confirm a change. */
  titled: boolean;
  change: (part: Partial<ParameterDraft>) => void;
  remove: () => void;
}

function Parameter({ field, parameter: { name, required, schema }, titled, change, remove }: ParameterProps) {
  const id = useId();
  const keywords = keywordsOf(schema);
  const type = TYPES.find((one) => one === keywords.type) ?? '';
  const set = (keyword: string) => (text: string) => change({ schema: withKeyword(schema, keyword, text) });
  const text = (keyword: string) => ({ value: String(keywords[keyword] ?? ''), change: set(keyword) });
  return (
    <>
      <TextField
        name={`${field}.name`}
        label={t('parameterName')}
        dir="ltr"
        spellCheck={false}
        value={name}
        change={(typed) => change({ name: typed })}
      />
      <div>
        <label className="lbl" htmlFor={id}>
          {t('parameterType')}
        </label>
        <select id={id} className="in" value={type} onChange={(e) => set('type')(e.target.value)}>
          {type === '' && <option value="">{t('parameterOtherType')}</option>}
          {TYPES.map((one) => (
            <option key={one} value={one}>
              {list('parameterTypes')[one]}
            </option>
          ))}
        </select>
      </div>
      <TextField label={t('parameterDescription')} {...text('description')} />
      {titled && <TextField label={t('parameterTitle')} {...text('title')} />}
      <Kept json={otherKeywords(schema, ['title', 'description', ...(type ? ['type'] : [])])} />
      <div className="row">
        <Tick checked={required} change={(on) => change({ required: on })}>
          {t('parameterRequired')}
        </Tick>
        <span className="grow" />
        <button type="button" className="btn sm ghost" onClick={remove}>
          {t('removeParameter')}
        </button>
      </div>
    </>
  );
}

/** The part of a schema that only a program can change. */
function Kept({ json }: { json: string }) {
  if (json === '') return null;
  return (
    <p className="hint">
      {t('schemaKept')} <code dir="ltr">{json}</code>
    </p>
  );
}
