import { useEffect, useEffectEvent, useRef } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { compareNames } from '../format/names';
import { fold } from '../format/text';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { useEditor, useEditorState } from './editorContext';
import { AreaField, CardsField, SwitchField, TextField } from './Fields';
import { t } from './locales';
import { type Attribute, idOf, type Key, keyOf, type Label, type Thing } from './model/config';
import { field } from './model/fields';
import { Gone, Page } from './Page';
import { nameFirst } from './reveal';
import { Searchable } from './Searchable';
import { Section } from './Section';
import { Unsaved } from './Unsaved';
import { FaultLine, useField } from './useField';
import '../conversation/properties/labels.css';

/** The labels and attributes with which agents describe conversations and customers. */
export function LabelsPage() {
  const editor = useEditor();
  const navigate = useNavigate();
  const labels = useAll<Label>('label').sort((a, b) => compareNames(a.group ?? '', b.group ?? ''));
  const attributes = useAll<Attribute>('attribute');
  const add = (kind: 'label' | 'attribute', value: Thing) => {
    const key = editor.begin(kind, { name: '', ...value });
    nameFirst(key);
    void navigate(`/settings/labels/${idOf(key)}`);
  };
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('labelsAndAttributes')}
      full
      actions={
        <>
          <button type="button" className="btn sm" onClick={() => add('label', {})}>
            <Icon name="plus" className="sm" />
            {t('newLabel')}
          </button>
          <button
            type="button"
            className="btn sm"
            onClick={() => add('attribute', { key: '', type: 'text', subject: 'conversation' })}
          >
            <Icon name="plus" className="sm" />
            {t('newAttribute')}
          </button>
        </>
      }
    >
      {labels.length === 0 ? (
        <Empty icon="tag" title={t('noLabelsMade')}>
          {t('whatIsLabel')}
        </Empty>
      ) : (
        <Table
          kind="label"
          name={t('labelsWord')}
          columns={['group', 'website', 'archived']}
          list={labels}
          face={(l) => (
            <span className={`chip lb ${l.color ?? ''}`} dir="auto">
              {l.name || t('newLabel')}
            </span>
          )}
        />
      )}
      {attributes.length === 0 ? (
        <Empty icon="list" title={t('noAttributesMade')}>
          {t('whatIsAttribute')}
        </Empty>
      ) : (
        <Table
          kind="attribute"
          name={t('attributesWord')}
          columns={['key', 'type', 'subject', 'website', 'archived']}
          list={attributes}
          face={(a) => (
            <span className="cut" dir="auto">
              {a.name || t('newAttribute')}
            </span>
          )}
        />
      )}
    </Page>
  );
}

/** Returns all objects of a kind with unsaved changes applied, new ones first. */
function useAll<T>(kind: 'label' | 'attribute'): T[] {
  const { config, edits } = useEditorState();
  if (!config) return [];
  const fresh = [...edits.fresh.keys()].filter((k) => k.startsWith(`${kind} `));
  const saved = config[`${kind}s`].map((one) => {
    const key = keyOf(kind, one.id);
    return edits.objects.has(key) ? edits.of(config, key) : one;
  });
  return [...fresh.map((key) => edits.of(config, key)), ...saved] as T[];
}

function Table<T extends Label | Attribute>({
  kind,
  name,
  columns,
  list,
  face,
}: {
  kind: 'label' | 'attribute';
  name: string;
  columns: string[];
  list: T[];
  face: (one: T) => React.ReactNode;
}) {
  const heads = columns.map((c) => field(kind, c));
  return (
    <Searchable list={list} label={name} size={20}>
      {(shown) => (
        <div className="tblwrap" tabIndex={0} role="region" aria-label={name}>
          <table className="tbl blocks">
            <thead>
              <tr>
                <th scope="col">{name}</th>
                {heads.map((f) => (
                  <th key={f.name} scope="col">
                    {f.label}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map((one) => (
                <tr key={one.id}>
                  <td>
                    <Link className="q-name" to={`/settings/labels/${one.id}`}>
                      {face(one)}
                    </Link>
                    <Unsaved of={keyOf(kind, one.id)} />
                  </td>
                  {heads.map((f) => (
                    <td key={f.name} data-of={f.label}>
                      <span className="cut" dir="auto">
                        {f.type === 'text'
                          ? f.write((one as Thing)[f.name])
                          : f.words((one as Thing)[f.name], one as Thing)}
                      </span>
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </Searchable>
  );
}

/** The page of one label or attribute; the prefix of the identifier tells which. */
export function PropertyPage() {
  const { id = '' } = useParams();
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const kind = id.startsWith('lbl_') ? 'label' : 'attribute';
  const key = keyOf(kind, id);
  const of = config && edits.of(config, key);
  if (config && !of)
    return <Gone what={t(kind === 'label' ? 'aLabel' : 'anAttribute')} to="/settings/labels" icon="tag" />;
  const drop = () => (editor.forget(key), void navigate('/settings/labels'));
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('labelsAndAttributes'), '/settings/labels'],
      ]}
      title={String(of?.name || t(kind === 'label' ? 'newLabel' : 'newAttribute'))}
      of={key}
      actions={
        edits.fresh.has(key) ? (
          <button type="button" className="btn sm ghost" onClick={drop}>
            {t('discardNew')}
          </button>
        ) : undefined
      }
    >
      {of && (
        <Section id="basics" title={t('basics')}>
          <TextField of={key} name="name" />
          {kind === 'label' ? <LabelFields of={key} /> : <AttributeFields key={key} of={key} />}
          <SwitchField of={key} name="website" />
          <SwitchField of={key} name="archived" />
        </Section>
      )}
    </Page>
  );
}

function LabelFields({ of: key }: { of: Key }) {
  const b = useField(key, 'color');
  const name = String(b.of.name || t('newLabel'));
  return (
    <>
      <fieldset className="wide colours" id={b.id} tabIndex={-1}>
        <legend className="lbl">{b.f.label}</legend>
        {Object.entries(b.f.options ?? {}).map(([value, o]) => (
          <label key={value} title={o.name}>
            <input
              type="radio"
              name={b.id}
              aria-label={o.name}
              checked={b.text === value}
              onChange={() => b.set(value)}
            />
            <span className={`chip lb ${value}`} dir="auto">
              {name}
            </span>
          </label>
        ))}
        <FaultLine b={b} />
      </fieldset>
      <TextField of={key} name="group" />
    </>
  );
}

/** Derives a key from a name: `Order number` becomes order_number. */
const keyFor = (name: unknown) =>
  fold(String(name ?? ''))
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^[^a-z]+|_$/g, '')
    .slice(0, 40);

function AttributeFields({ of: key }: { of: Key }) {
  const editor = useEditor();
  const { edits } = useEditorState();
  const { of } = useField(key, 'key');
  const fresh = edits.fresh.has(key);
  const before = useRef(of.name);
  const followName = useEffectEvent(() => {
    // The key follows the name until somebody enters a different key.
    if (fresh && of.name !== before.current && String(of.key ?? '') === keyFor(before.current))
      editor.set(key, 'key', keyFor(of.name));
    before.current = of.name;
  });
  useEffect(() => followName(), [of.name]);
  const fixed = ['key', 'type', 'subject'].map((name) => field('attribute', name));
  return (
    <>
      {fresh ? (
        <>
          <TextField of={key} name="key" />
          <CardsField of={key} name="type" />
          <CardsField of={key} name="subject" />
        </>
      ) : (
        <dl className="facts wide">
          {fixed.map((f) => (
            <div key={f.name}>
              <dt>{f.label}</dt>
              <dd>{f.type === 'text' ? f.write(of[f.name]) : f.words(of[f.name], of)}</dd>
            </div>
          ))}
        </dl>
      )}
      {of.type === 'choice' && <AreaField of={key} name="choices" rows={6} />}
    </>
  );
}
