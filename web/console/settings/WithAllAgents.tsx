import type { ReactNode } from 'react';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { Page } from './Page';
import { useShownAgents } from './useShownAgents';

/** Shows a page when all agents are loaded. */
export function WithAllAgents({ children }: { children: ReactNode }) {
  const { config, membersOf } = useEditorState();
  useShownAgents('all');
  if (!config || !membersOf) return children;
  return (
    <Page crumbs={[]} title={t('settings')} full loading>
      {null}
    </Page>
  );
}
