import { useState } from 'react';
import { useNavigate } from 'react-router';
import { useLive } from '../session/context';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { useEditor, useEditorState } from './editorContext';
import { t } from './locales';
import { type Agent, idOf, type Key, keyOf, kindOf } from './model/config';
import { copyOf } from './model/copies';
import { agentsWith, memberCounts, membersOf, rankOf, withRank } from './model/members';
import { pathOf } from './paths';
import { nameFirst } from './reveal';
import { ToolButton } from './ToolButton';
import { useLoadAgents } from './useShownAgents';
import './copies.css';

/** The button that begins a new queue or inbox with the settings of this one. It first says what is left out. */
export function Duplicate({ of: key }: { of: Key }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <ToolButton icon="copy" name={t('duplicate')} run={() => setOpen(true)} />
      {open && <DuplicateSheet of={key} close={() => setOpen(false)} />}
    </>
  );
}

function DuplicateSheet({ of: key, close }: { of: Key; close: () => void }) {
  const live = useLive();
  const editor = useEditor();
  const navigate = useNavigate();
  const loadAgents = useLoadAgents();
  const { config } = useEditorState();
  const [kind, id] = [kindOf(key) as 'queue' | 'inbox', idOf(key)];
  const members = kind === 'queue' ? (memberCounts(config!)[id] ?? 0) : 0;
  const [withMembers, setWithMembers] = useState(members > 0);
  const duplicate = async () => {
    close();
    if (withMembers && !(await loadAgents({ membersOf: [id] }))) return;
    const { config: saved, edits } = editor.state;
    const others = [...saved![kind === 'queue' ? 'queues' : 'inboxes'], ...edits.fresh.values()];
    const copy = editor.begin(kind, copyOf(kind, editor.of(key)!, others));
    const agents = withMembers ? membersOf(agentsWith(saved!, edits), id) : [];
    editor.each(
      agents.map((a) => keyOf('agent', a.id)),
      'queues',
      (a) => withRank((a as Agent).queues, idOf(copy), rankOf(a as Agent, id)!),
    );
    nameFirst(copy);
    live.toast(t('copyNotSaved'));
    void navigate(pathOf(copy, 'name'));
  };
  const title = t('duplicateName', { name: editor.of<{ name: string }>(key)!.name });
  return (
    <Sheet label={title} close={close} className="copying">
      <SheetTitle text={title} close={close} />
      <p className="hint">{t(kind === 'queue' ? 'duplicateQueueMeans' : 'duplicateInboxMeans')}</p>
      {members > 0 && (
        <label className="tick">
          <input type="checkbox" checked={withMembers} onChange={(e) => setWithMembers(e.target.checked)} />
          {t('duplicateMembers', { n: members })}
        </label>
      )}
      <div className="row">
        <button type="button" className="btn pri" data-first onClick={() => void duplicate()}>
          {t('duplicate')}
        </button>
      </div>
    </Sheet>
  );
}
