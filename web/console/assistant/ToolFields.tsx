import { useId, useRef, useState } from 'react';
import { TextField, Tick, useFault } from '../integrations/IntegrationForm';
import { address } from '../root';
import { useEditorState } from '../settings/editorContext';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { toolDraft, type ToolDraft, withKeyword } from './toolDraft';
import { ToolParameters } from './ToolParameters';
import './toolFields.css';

/** As `centre.MaxTools`. */
const MAX_TOOLS = 20;

interface Props {
  /** The id of the assistant; undefined for a new one. */
  bot: string | undefined;
  tools: ToolDraft[];
  change: (tools: ToolDraft[]) => void;
}

/** The tools of an assistant. One at a time is unfolded. */
export function ToolFields({ bot, tools, change }: Props) {
  const [open, setOpen] = useState<number>();
  const addButton = useRef<HTMLButtonElement>(null);
  const { clear } = useFault('tools');
  const add = () => {
    change([...tools, toolDraft()]);
    setOpen(tools.length);
  };
  const remove = (i: number) => {
    change(tools.filter((_, j) => j !== i));
    setOpen(undefined);
    clear();
    addButton.current?.focus();
  };
  const toggled = (i: number, isOpen: boolean) => setOpen((old) => (isOpen ? i : old === i ? undefined : old));
  const full = tools.length >= MAX_TOOLS;
  return (
    <fieldset className="tool-fields">
      <legend className="lbl">{t('assistantTools')}</legend>
      <p className="hint">
        {t('assistantToolsHint')}{' '}
        <a href={`${address()}/help/guides/tools`} target="_blank" rel="noopener">
          {t('toolsGuide')}
        </a>
      </p>
      {tools.map((tool, i) => (
        <details key={i} open={open === i} onToggle={(e) => toggled(i, e.currentTarget.open)}>
          <Summary tool={tool} />
          <Fields
            field={`tools[${i}]`}
            tool={tool}
            change={(part) => change(tools.map((one, j) => (j === i ? { ...one, ...part } : one)))}
            remove={() => remove(i)}
          />
        </details>
      ))}
      {bot && tools.some((tool) => !tool.public) && <MailWarning bot={bot} />}
      <button ref={addButton} type="button" className="btn sm" aria-disabled={full} onClick={full ? undefined : add}>
        <Icon name="plus" className="sm" />
        {t('addTool')}
      </button>
    </fieldset>
  );
}

function Summary({ tool }: { tool: ToolDraft }) {
  return (
    <summary>
      <b dir="auto">{tool.name || t('newTool')}</b>{' '}
      {tool.changes !== undefined && <span className="chip">{t(tool.changes ? 'toolIsChange' : 'toolIsLookup')}</span>}{' '}
      {tool.changes && tool.approval && <span className="chip">{t('toolHasApproval')}</span>}{' '}
      {tool.public && <span className="chip">{t('toolIsPublic')}</span>}
    </summary>
  );
}

interface FieldsProps {
  /** The path of the tool in `put_bot`. */
  field: string;
  tool: ToolDraft;
  change: (part: Partial<ToolDraft>) => void;
  remove: () => void;
}

function Fields({ field, tool, change, remove }: FieldsProps) {
  return (
    <div className="tool-body">
      <TextField
        name={`${field}.name`}
        label={t('toolName')}
        hint={t('toolNameHint')}
        dir="ltr"
        spellCheck={false}
        maxLength={64}
        value={tool.name}
        change={(name) => change({ name })}
      />
      <Description
        name={`${field}.description`}
        value={tool.description}
        change={(description) => change({ description })}
      />
      <TextField
        type="url"
        name={`${field}.url`}
        label={t('toolUrl')}
        hint={t('toolUrlHint')}
        maxLength={2000}
        value={tool.url}
        change={(url) => change({ url })}
      />
      <ToolParameters field={`${field}.parameters`} tool={tool} change={(parameters) => change({ parameters })} />
      <div>
        <Tick checked={tool.public} change={(on) => change({ public: on })}>
          {t('toolPublic')}
        </Tick>
        <p className="hint">{t('toolPublicHint')}</p>
      </div>
      <Effect name={`${field}.changes`} changes={tool.changes} change={(changes) => change({ changes })} />
      {tool.changes && (
        <>
          <Tick checked={tool.approval} change={(approval) => change({ approval })}>
            {t('toolApproval')}
          </Tick>
          <TextField
            label={t('toolTitle')}
            hint={t('toolTitleHint')}
            value={String(tool.schema.title ?? '')}
            change={(title) => change({ schema: withKeyword(tool.schema, 'title', title) })}
          />
        </>
      )}
      <button type="button" className="btn sm" onClick={remove}>
        {t('removeTool')}
      </button>
    </div>
  );
}

interface EffectProps {
  name: string;
  changes: boolean | undefined;
  change: (changes: boolean) => void;
}

/** The choice between a lookup and a change. Neither is chosen for a new tool. */
function Effect({ name, changes, change }: EffectProps) {
  const id = useId();
  const { error } = useFault(name);
  return (
    <fieldset aria-describedby={error ? `${id}-fault` : undefined}>
      <legend className="lbl">{t('toolEffect')}</legend>
      {[false, true].map((value) => (
        <div key={String(value)}>
          <label className="tick">
            <input
              type="radio"
              name={name}
              aria-describedby={`${id}-${value}`}
              checked={changes === value}
              onChange={() => change(value)}
            />
            <span>{t(value ? 'toolChanges' : 'toolReads')}</span>
          </label>
          <p id={`${id}-${value}`} className="hint">
            {t(value ? 'toolChangesHint' : 'toolReadsHint')}
          </p>
        </div>
      ))}
      {error && (
        <p id={`${id}-fault`} className="fault" role="alert">
          {error}
        </p>
      )}
    </fieldset>
  );
}

function Description({ name, value, change }: { name: string; value: string; change: (value: string) => void }) {
  const id = useId();
  const { error } = useFault(name);
  return (
    <div>
      <label className="lbl" htmlFor={id}>
        {t('toolDescription')}
      </label>
      <textarea
        id={id}
        name={name}
        className="in"
        rows={2}
        dir="auto"
        maxLength={1000}
        aria-invalid={error ? true : undefined}
        aria-describedby={`${id}-hint`}
        value={value}
        onChange={(e) => change(e.target.value)}
      />
      <p id={`${id}-hint`} className={error ? 'fault' : 'hint'} role={error ? 'alert' : undefined}>
        {error || t('toolDescriptionHint')}
      </p>
    </div>
  );
}

/** Names the inboxes of an assistant that cannot send the code which verifies a customer. */
function MailWarning({ bot }: { bot: string }) {
  const { config } = useEditorState();
  const inboxes = config?.inboxes.filter((inbox) => inbox.bot === bot && !config.mail?.[inbox.id]?.from) ?? [];
  if (inboxes.length === 0) return null;
  return (
    <p className="bar warn" role="status">
      <Icon name="warn" />
      <span>{t('toolsNeedMail', { inboxes: inboxes.map(({ name }) => name).join(', ') })}</span>
    </p>
  );
}
