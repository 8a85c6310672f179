import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { kindOf, type Thing } from './model/config';
import type { Clash } from './model/edits';
import { field } from './model/fields';
import { useMentionedAgents } from './useShownAgents';
import { useValueText } from './useValueText';

/**
 * Conflicts with changes that somebody else has saved. Both values are shown side by side, and one has to be chosen
 * for each field.
 */
export function Conflicts() {
  const editor = useEditor();
  const { clashes, theirs, config, edits } = useEditorState();
  const words = useValueText();
  const { shown, pager } = usePaged(clashes, 20, t('savedByOther'));
  useMentionedAgents(shown);
  if (clashes.length === 0 || !config) return null;
  const name = (c: Clash) => String((edits.of(config, c.key) as Thing | undefined)?.name ?? '');
  return (
    <section className="clashes" id="clashes" tabIndex={-1} role="alert" aria-labelledby="clashes-h">
      <h2 id="clashes-h">
        <Icon name="warn" />
        {t('savedMeanwhile', { version: theirs || config.version })}
      </h2>
      <p>{count('clashing', clashes.length)}</p>
      {pager}
      <table>
        <thead>
          <tr>
            <th scope="col">{t('field')}</th>
            <th scope="col">{t('savedByOther')}</th>
            <th scope="col">{t('yours')}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((c) => {
            const label = `${name(c)}: ${field(kindOf(c.key), c.name).label}`;
            return (
              <tr key={`${c.key} ${c.name}`}>
                <th scope="row">{label}</th>
                <td data-h={t('savedByOther')}>
                  {words(c.key, c.name, c.theirs)}
                  <button
                    type="button"
                    className="btn sm"
                    aria-label={t('takeTheirsOf', { label })}
                    onClick={() => editor.drop(c.key, c.name)}
                  >
                    {t('takeTheirs')}
                  </button>
                </td>
                <td data-h={t('yours')}>
                  {words(c.key, c.name, c.mine)}
                  <button
                    type="button"
                    className="btn sm"
                    aria-label={t('keepMineOf', { label })}
                    onClick={() => editor.hold(c)}
                  >
                    {t('keepMine')}
                  </button>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
