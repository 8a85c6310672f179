import { useEffect } from 'react';
import { useHold } from '../shell/Upgrade';
import { useNavigationGuard } from '../ui/NavigationGuards';
import { Sheet } from '../ui/Sheet';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { useSave } from './SaveBar';

/**
 * Asks for confirmation when somebody leaves the settings with unsaved changes. Changes are kept when moving between
 * pages of the settings.
 */
export function ConfirmLeave() {
  const editor = useEditor();
  const [save, question] = useSave();
  const { edits } = useEditorState();
  useHold(edits.count > 0 ? t('whenSavedOrDiscarded') : '');
  return (
    <>
      <Unsaved
        changes={edits.count}
        save={save}
        discard={() => editor.discard()}
        stops={(to) => !to.startsWith('/settings')}
      />
      {question}
    </>
  );
}

/** Asks before the address changes to a path that it stops, or the page is closed, while there are changes. */
export function Unsaved({
  changes,
  save,
  discard,
  stops,
}: {
  changes: number;
  save: () => Promise<boolean>;
  discard?: () => void;
  stops: (to: string) => boolean;
}) {
  const dirty = changes > 0;
  const blocker = useNavigationGuard(({ nextLocation }) => dirty && stops(nextLocation.pathname));
  useEffect(() => {
    if (!dirty) return;
    const hold = (e: BeforeUnloadEvent) => e.preventDefault();
    window.addEventListener('beforeunload', hold);
    return () => window.removeEventListener('beforeunload', hold);
  }, [dirty]);
  if (!blocker) return null;
  const go = () => (discard?.(), blocker.proceed());
  const keep = async () => ((await save()) ? blocker.proceed() : blocker.reset());
  return (
    <Sheet label={t('leaveWithout')} close={() => blocker.reset()}>
      <h2>{t('leaveWithout')}</h2>
      <p className="meta" style={{ margin: '6px 0 16px' }}>
        {count('wouldBeLost', changes)}
      </p>
      <div className="row" style={{ flexWrap: 'wrap' }}>
        <button type="button" className="btn pri" onClick={() => void keep()}>
          {t('saveAndLeave')}
        </button>
        <button type="button" className="btn" onClick={() => blocker.reset()}>
          {t('stay')}
        </button>
        <button type="button" className="btn ghost" onClick={go}>
          {t('leaveNow')}
        </button>
      </div>
    </Sheet>
  );
}
