import { useEditorState } from './editorContext';
import { t } from './locales';
import type { Key } from './model/config';

/** Marks an object that is new or has unsaved changes. */
export function Unsaved({ of: key }: { of: Key }) {
  const { edits } = useEditorState();
  return edits.fresh.has(key) || edits.objects.has(key) ? <span className="was"> {t('notSaved')}</span> : null;
}
