import { Suspense } from 'react';
import { WhatIf } from '../planning/lazyWhatIf';
import { useEditor, useEditorState } from './editorContext';

/** What the unsaved changes of all settings would have done in the past. The result is first shown for queue. */
export function ReplayChanges({ queue }: { queue?: string }) {
  const editor = useEditor();
  const { config, edits } = useEditorState();
  if (!config) return null;
  return (
    <Suspense>
      <WhatIf changes={editor.commands()} queue={queue} invalid={edits.faults(config).length > 0} />
    </Suspense>
  );
}
