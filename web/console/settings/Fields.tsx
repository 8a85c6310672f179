import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { useEditorState } from './editorContext';
import { HoursField } from './HoursField';
import { t } from './locales';
import { type Attribute, canBeChosen, idOf, type Key, kindOf } from './model/config';
import { type Field, field } from './model/fields';
import { proposedZone } from './model/hours';
import { OverflowField } from './OverflowField';
import { Row } from './Row';
import { Searchable } from './Searchable';
import { TextVersions } from './TextVersions';
import { type Bound, useField } from './useField';
import { useAgentMenu } from './useShownAgents';
import { ZoneInput } from './ZoneInput';

/**
 * Keeps the text as typed while the field has the focus, so that `3:00` does not become `3` while somebody is typing.
 */
export function useTyped(b: Bound) {
  const [typed, setTyped] = useState<string | null>(null);
  return {
    value: typed ?? b.text,
    onFocus: () => setTyped(b.text),
    onBlur: () => setTyped(null),
    onChange: (e: { target: { value: string } }) => (setTyped(e.target.value), b.type(e.target.value)),
  };
}

/** A field for a text, a number or a duration. If it is empty, the value that is in effect is shown in grey. */
export function TextField({
  of: key,
  name,
  hint,
  placeholder,
}: {
  of: Key;
  name: string;
  hint?: ReactNode;
  placeholder?: string;
}) {
  const b = useField(key, name);
  const zero = b.f.zero?.(b.of) ?? placeholder ?? b.f.none;
  const typed = useTyped(b);
  const ownUnit = b.f.type === 'length' && /^\s*[\d.,]+\s*[a-z:]/i.test(typed.value || (zero ?? ''));
  // The comma of the mark separates it from the unit.
  const mark = ownUnit ? t('defaultMark').replace(/^\P{L}+/u, '') : t('defaultMark');
  const isFigure = typed.value !== '' || /^\d/.test(zero ?? '0');
  return (
    <Row b={b} hint={hint}>
      <div className={`in ${b.fault ? 'bad' : ''}`}>
        <input
          {...b.aria}
          {...typed}
          type="text"
          dir="auto"
          autoComplete="off"
          spellCheck={false}
          inputMode={b.f.type === 'number' || b.f.unit === 'seconds' ? 'numeric' : 'text'}
          placeholder={zero}
        />
        {b.f.unit && (
          <span className="u">
            {!ownUnit && <span>{b.f.unit}</span>}
            {zero !== undefined && typed.value === '' && isFigure && !b.source && <span>{mark}</span>}
          </span>
        )}
      </div>
    </Row>
  );
}

/** A field with several lines, for a long text or a list with one entry per line. */
export function AreaField({
  of: key,
  name,
  rows = 3,
  placeholder,
}: {
  of: Key;
  name: string;
  rows?: number;
  placeholder?: string;
}) {
  const b = useField(key, name);
  const typed = useTyped(b);
  return (
    <Row b={b} below={rows > 4}>
      <textarea
        {...b.aria}
        {...typed}
        className={`in area ${b.fault ? 'bad' : ''}`}
        dir="auto"
        rows={rows}
        placeholder={placeholder}
      />
    </Row>
  );
}

/** A text that is sent automatically, with its languages and variables. */
function AutomaticTextField({ of: key, name, placeholder }: { of: Key; name: string; placeholder?: string }) {
  const b = useField(key, name);
  const { value, onChange, ...focus } = useTyped(b);
  const { id, ...invalid } = b.aria;
  return (
    <Row b={b} below>
      <div {...focus}>
        <TextVersions {...{ id, invalid, placeholder, value }} set={(text) => onChange({ target: { value: text } })} />
      </div>
    </Row>
  );
}

export function SwitchField({ of: key, name }: { of: Key; name: string }) {
  const b = useField(key, name);
  return (
    <Row b={b}>
      <input
        {...b.aria}
        type="checkbox"
        role="switch"
        className="sw"
        checked={b.value === true}
        onChange={(e) => b.set(e.target.checked)}
      />
    </Row>
  );
}

/** A choice between a few options, each on a card with its explanation. */
export function CardsField({ of: key, name }: { of: Key; name: string }) {
  const b = useField(key, name);
  return (
    <Row b={b} group below>
      <div className="modes">
        {Object.entries(b.f.options ?? {}).map(([value, o]) => (
          <label key={value}>
            <input type="radio" name={b.id} value={value} checked={b.text === value} onChange={() => b.set(value)} />
            <b>{o.name}</b>
            <span>{o.means}</span>
          </label>
        ))}
      </div>
    </Row>
  );
}

function ZoneField({ of: key }: { of: Key }) {
  const b = useField(key, 'zone');
  return (
    <Row b={b}>
      <ZoneInput {...b.aria} value={b.text} set={b.type} placeholder={b.f.none} proposal={proposedZone()} />
    </Row>
  );
}

export function SelectField({
  of: key,
  name,
  options,
  none,
  agents = false,
}: {
  of: Key;
  name: string;
  options: readonly { id: string; name: string; archived?: boolean }[];
  none?: string;
  /** The options are agents, who are searched in a large centre. */
  agents?: boolean;
}) {
  const b = useField(key, name);
  const menu = useAgentMenu(b.text, b.set);
  const offered = options.filter((o) => canBeChosen(o) || o.id === b.text);
  return (
    <Row b={b}>
      <select
        {...b.aria}
        className={`in ${b.fault ? 'bad' : ''}`}
        value={b.text}
        onChange={(e) => menu.change(e.target.value)}
      >
        {none && b.text === '' && <option value="">{none}</option>}
        {b.fault && b.text !== '' && !offered.some((o) => o.id === b.text) && (
          <option value={b.text}>{t('notFound')}</option>
        )}
        {(agents ? menu.listed(offered) : offered).map((o) => (
          <option key={o.id} value={o.id} dir="auto">
            {o.name}
          </option>
        ))}
      </select>
      {menu.sheet}
    </Row>
  );
}

/** The controls of the named settings. */
export function Controls({ of: key, names }: { of: Key; names: readonly string[] }) {
  return names.map((name) => <Control key={name} of={key} f={field(kindOf(key), name)} />);
}

/** The usual control of a setting. */
function Control({ of: key, f }: { of: Key; f: Field }) {
  switch (f.type) {
    case 'flag':
      return <SwitchField of={key} name={f.name} />;
    case 'choice':
      return <CardsField of={key} name={f.name} />;
    case 'text':
    case 'list':
      if (f.name === 'required_attributes') return <RequiredField of={key} name={f.name} />;
      if (f.name === 'zone') return <ZoneField of={key} />;
      if (['greeting', 'reminder', 'handover_text', 'rating_text'].includes(f.name))
        return <AutomaticTextField of={key} name={f.name} placeholder={f.none} />;
      return f.long ? <AreaField of={key} name={f.name} placeholder={f.none} /> : <TextField of={key} name={f.name} />;
    case 'opening':
      return <HoursField of={key} />;
    case 'overflow':
      return <OverflowField of={key} />;
    case 'reference':
      return <ReferenceField of={key} name={f.name} />;
    default:
      return <TextField of={key} name={f.name} />;
  }
}

/** The attributes of conversations as check boxes; required ones are checked. */
function RequiredField({ of: key, name }: { of: Key; name: string }) {
  const b = useField(key, name);
  const { config, edits } = useEditorState();
  const chosen = (b.value as string[] | undefined) ?? [];
  const fresh = [...edits.fresh.keys()]
    .filter((k) => kindOf(k) === 'attribute')
    .map((k) => edits.of(config!, k) as unknown as Attribute);
  const list = [...(config?.attributes ?? []), ...fresh].filter(
    (a) => a.key && a.subject === 'conversation' && (!a.archived || chosen.includes(a.key)),
  );
  return (
    <Row b={b} group hint={t('requiredMeans')}>
      <Searchable list={list} label={t('attributesWord')} size={20}>
        {(shown) =>
          shown.map((a) => (
            <label key={a.key} className="tick">
              <input
                type="checkbox"
                checked={chosen.includes(a.key)}
                onChange={(e) => b.set(e.target.checked ? [...chosen, a.key] : chosen.filter((k) => k !== a.key))}
              />{' '}
              <bdi>{a.name}</bdi>
            </label>
          ))
        }
      </Searchable>
      {list.length === 0 && <Link to="/settings/labels">{t('noAttributesMade')}</Link>}
    </Row>
  );
}

/** Selects another queue, an inbox that can send e-mail, or none. */
function ReferenceField({ of: key, name }: { of: Key; name: string }) {
  const { config } = useEditorState();
  const others =
    name === 'invitation_inbox'
      ? (config?.inboxes ?? []).filter((i) => config?.mail?.[i.id]?.from || i.id === config?.settings.invitation_inbox)
      : (config?.queues ?? []).filter((q) => q.id !== idOf(key));
  return <SelectField of={key} name={name} options={[{ id: '', name: t('noneOption') }, ...others]} />;
}
