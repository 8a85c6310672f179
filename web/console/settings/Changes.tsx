import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { kindOf, type Thing, thing } from './model/config';
import { field } from './model/fields';
import { sideOfChange } from './model/references';
import { useMentionedAgents } from './useShownAgents';
import { useValueText } from './useValueText';

/** The old and new values of all unsaved changes, and when they take effect. */
export function Changes() {
  const editor = useEditor();
  const { config, edits } = useEditorState();
  const { keys } = edits;
  const words = useValueText();
  const list = keys.flatMap((key) =>
    edits.fresh.has(key) ? [] : Object.entries(edits.objects.get(key) ?? {}).map(([name, e]) => ({ key, name, e })),
  );
  const { shown, pager } = usePaged(list, 50, t('yourChanges'));
  useMentionedAgents(
    shown.map(({ key, name, e }) => {
      const [f, was] = [field(kindOf(key), name), config && thing(config, key)?.[name]];
      return [sideOfChange(f, was, e.now), sideOfChange(f, e.now, was)];
    }),
  );
  if (!config) return null;
  return (
    <section className="changes" aria-labelledby="eff-changes">
      <h2 id="eff-changes">
        {t('yourChanges')}
        {list.length > 0 && <span className="count">{list.length}</span>}
      </h2>
      {list.length === 0 && <p className="hint">{t('createdWhenSaved')}</p>}
      <ul className="ba">
        {shown.map(({ key, name, e }) => {
          const f = field(kindOf(key), name);
          const was = thing(config, key)?.[name];
          const label =
            keys.length === 1 || key === 'settings'
              ? f.label
              : `${String((edits.of(config, key) as Thing | undefined)?.name)}: ${f.label}`;
          return (
            <li key={`${key} ${name}`}>
              <span className="k">{label}</span>
              <button
                type="button"
                className="ib sm"
                aria-label={t('undoLabel', { label })}
                title={t('undoThis')}
                onClick={() => editor.drop(key, name)}
              >
                <Icon name="refresh" className="sm" />
              </button>
              <span className="v" dir="auto">
                <s>{words(key, name, sideOfChange(f, was, e.now))}</s> <Icon name="arrow" className="sm" />
                <span className="vh"> {t('becomes')} </span>{' '}
                {e.raw !== undefined ? (
                  <em>{t('noValueYet')}</em>
                ) : (
                  <b>{words(key, name, sideOfChange(f, e.now, was))}</b>
                )}
              </span>
              <span className="hint">{t('actsWhen', { acts: f.takesEffect })}</span>
            </li>
          );
        })}
      </ul>
      {pager}
    </section>
  );
}
