import { useNavigate } from 'react-router';
import { moment } from '../format/clock';
import { HistoryButton } from '../history/HistoryButton';
import { idsIn, restoredFields, type Version } from '../history/versions';
import { useLive } from '../session/context';
import { Duplicate } from './Duplicate';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { idOf, type Key, kindOf, thing } from './model/config';
import { pathOf } from './paths';
import { useLoadAgents } from './useShownAgents';

/** The buttons beside the title of a saved object: Duplicate and History. */
export function ObjectActions({ of: key }: { of: Key }) {
  const { config } = useEditorState();
  const restore = useRestore(key);
  if (!config || !thing(config, key)) return null;
  const kind = kindOf(key);
  return (
    <>
      {(kind === 'queue' || kind === 'inbox') && <Duplicate of={key} />}
      <HistoryButton of={idOf(key) || kind} restore={(version: Version) => void restore(version)} />
    </>
  );
}

/** Returns a function that makes a version the unsaved changes of an object, and goes to the first value with a fault. */
function useRestore(key: Key): (version: Version) => Promise<void> {
  const live = useLive();
  const editor = useEditor();
  const navigate = useNavigate();
  const loadAgents = useLoadAgents();
  return async ({ at, value, secrets }) => {
    if (!(await loadAgents({ agents: idsIn(value).filter((id) => id.startsWith('agt_')) }))) return;
    const fields = restoredFields(editor.state.config!, key, value);
    editor.restore(key, fields);
    const wrong = fields.find(({ fault }) => fault !== '');
    const said = fields.length > 0 ? t('versionRestored', { time: moment(at) }) : t('versionIsSame');
    live.toast(secrets.length > 0 ? `${said} ${t('accountsNotRestored')}` : said);
    if (wrong) void navigate(`${pathOf(key, wrong.name)}#${wrong.name}`, { replace: true });
  };
}
