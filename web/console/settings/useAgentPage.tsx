import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Pager } from '../ui/Pager';
import { useEditor, useEditorState } from './editorContext';
import { agentPage, PAGE } from './model/agentPage';
import type { Agent } from './model/config';
import type { PageQuery } from './model/reader';
import { useLoadAgents } from './useShownAgents';

/** A search is sent when nothing was typed for this long. */
const TYPING_MS = 150;

interface AgentPage {
  shown: readonly Agent[];
  pager: ReactNode;
  /** The number of agents on all pages. */
  total: number;
  /** No page has arrived yet. */
  loading: boolean;
  /** The page that was asked for has not arrived yet; the previous one is shown. */
  pending: boolean;
  /** The number of the page that was chosen with the pager. */
  turnedTo?: number | undefined;
}

/**
 * Returns a page of agents with their unsaved changes. In a large centre the server finds it. Only one component at a
 * time can use this.
 */
export function useAgentPage(filter: Omit<PageQuery, 'number' | 'limit'>, label: string): AgentPage {
  const editor = useEditor();
  const load = useLoadAgents();
  const { config, edits, membersOf, page: answered } = useEditorState();
  // Another search or filter begins at the first page. The members of a team change while its page is edited.
  const wanted = JSON.stringify({ ...filter, among: undefined });
  const [chosen, choose] = useState<{ wanted: string; number?: number }>({ wanted });
  if (chosen.wanted !== wanted) choose({ wanted, number: 1 });
  const query = { ...filter, number: chosen.number, limit: PAGE };
  const key = JSON.stringify(query);
  const searched = useRef(filter.text);
  useEffect(() => {
    const page = JSON.parse(key) as PageQuery;
    const send = () => ((searched.current = page.text), void load({ page }));
    if (page.text === searched.current) return send();
    const timer = setTimeout(send, TYPING_MS);
    return () => clearTimeout(timer);
  }, [load, key]);
  useEffect(() => () => void editor.want({ page: null }), [editor]);

  const pending = !config || (membersOf !== undefined && JSON.stringify(answered) !== key);
  const [loading, setLoading] = useState(pending);
  if (loading && !pending) setLoading(false);
  if (!config || loading) return { shown: [], pager: null, total: 0, loading: true, pending };
  const { shown, number, total } = agentPage(config, edits, answered ?? query);
  const turn = (to: number) => choose({ wanted, number: to + 1 });
  return {
    shown,
    pager: <Pager page={((pending && chosen.number) || number) - 1} size={PAGE} {...{ total, label, turn }} />,
    total,
    loading,
    pending,
    turnedTo: chosen.number,
  };
}
