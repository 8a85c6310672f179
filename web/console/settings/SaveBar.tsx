import { type ReactNode, useCallback, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';
import { tag } from '../i18n';
import { CommandKeys, useCommand } from '../keyboard/KeyListener';
import { useLive } from '../session/context';
import { opens } from '../session/role';
import { Icon } from '../ui/Icon';
import { Changes } from './Changes';
import { useEditor, useEditorState } from './editorContext';
import { count, t } from './locales';
import { idOf, kindOf, type Thing } from './model/config';
import type { Edits } from './model/edits';
import { field } from './model/fields';
import { shortened } from './model/retention';
import { fieldId, pathOf } from './paths';
import { ReplayChanges } from './ReplayChanges';
import { RetentionConfirm } from './RetentionConfirm';
import { reveal } from './reveal';
import { SavePanel } from './SavePanel';

/** The kinds of objects whose changes a replay can show. */
const REPLAYED = new Set(['settings', 'queue', 'agent', 'inbox']);

/**
 * Returns a function that saves all changes, and the question that it asks before changes that erase conversations;
 * the caller renders it. If a field is invalid, the first such field gets the focus.
 */
export function useSave(): [save: () => Promise<boolean>, question: ReactNode] {
  const editor = useEditor();
  const live = useLive();
  const jump = useJump();
  const [question, setQuestion] = useState<ReactNode>(null);
  const save = useCallback(async () => {
    const { edits, config: stored } = editor.state;
    if (edits.count === 0) return true;
    const periods = stored ? shortened(stored, edits) : [];
    if (periods.length > 0) {
      const agreed = await new Promise<boolean>((answer) =>
        setQuestion(<RetentionConfirm periods={periods} answer={answer} />),
      );
      setQuestion(null);
      if (!agreed) return false;
    }
    const n = editor.state.edits.count;
    const done = await editor.save();
    live.subscriptions.pollNow('short_config');
    if (done === 'saved') live.toast(count('changesSaved', n));
    const left = editor.state.edits.count;
    if (done === 'refused' && left < n)
      live.toast(t('savedAndNot', { saved: count('changesSaved', n - left), n: left }));
    if (done === 'faults' || done === 'refused') jump();
    if (done === 'clash') requestAnimationFrame(() => document.getElementById('clashes')?.focus());
    return done === 'saved';
  }, [editor, live, jump]);
  return [save, question];
}

/** Returns a function that goes to the first field that cannot be saved, on whichever page it is. */
function useJump(): () => void {
  const editor = useEditor();
  const navigate = useNavigate();
  return useCallback(() => {
    const { config, edits } = editor.state;
    const first = config && edits.faults(config)[0];
    if (!first) return;
    const here = document.getElementById(fieldId(first.key, first.name));
    if (here) reveal(here);
    else void navigate(`${pathOf(first.key, first.name)}#${first.name}`);
  }, [editor, navigate]);
}

/** Returns one sentence that says when the changes take effect, without repetitions. */
function takesEffect(edits: Edits): string {
  const words = new Set<string>();
  for (const [key, fields] of edits.objects)
    if (!edits.fresh.has(key)) for (const name of Object.keys(fields)) words.add(field(kindOf(key), name).takesEffect);
  const all = [...words];
  if (all.length === 0) return t('thereOnceSaved');
  if (all.length > 2) return t('eachAtItsTime');
  return count('takeEffect', edits.count, { when: new Intl.ListFormat(tag(), { type: 'conjunction' }).format(all) });
}

/**
 * Appears with the first change. It shows the number of changes and when they take effect, with buttons to save and
 * to discard them.
 */
export function SaveBar() {
  const editor = useEditor();
  const { edits, config, saving, refused, clashes, theirs, typing, submitted } = useEditorState();
  const [save, question] = useSave();
  const jump = useJump();
  const shown = edits.count > 0;
  // Registered even without changes, because the browser would otherwise offer to save the page.
  useCommand('save', saving ? null : () => void (question || save()));
  const { pathname } = useLocation();
  const navigate = useNavigate();
  const discard = () => {
    // The page of a new object disappears when its changes are discarded.
    const gone = [...edits.fresh.keys()].some((k) => pathname.includes(`/${idOf(k)}`));
    editor.discard();
    if (gone) void navigate(pathname.split('/').slice(0, 3).join('/'), { replace: true });
  };
  const faults = (config && shown ? edits.faults(config) : []).filter(
    ({ key, name }) => typing !== fieldId(key, name) && (submitted || edits.edit(key, name)),
  );
  const [panel, setPanel] = useState<'' | 'changes' | 'replay'>('');
  if (!shown && panel) setPanel('');
  const toggle = (name: typeof panel) => ({
    'aria-expanded': panel === name,
    onClick: () => setPanel(panel === name ? '' : name),
  });
  const replayable = opens('/reports') && edits.keys.some((k) => REPLAYED.has(kindOf(k)) && !edits.fresh.has(k));
  const names = config
    ? [...new Set(edits.keys.map((k) => String((edits.of(config, k) as Thing | undefined)?.name || t('notSaved'))))]
    : [];
  return (
    <>
      <div className="vh" role="status">
        {shown ? count('changesUnsaved', edits.count) : ''}
      </div>
      {question}
      {panel && (
        <SavePanel close={() => setPanel('')}>
          {panel === 'changes' ? (
            <Changes />
          ) : (
            <ReplayChanges queue={/^\/settings\/queues\/([^/]+)/.exec(pathname)?.[1]} />
          )}
        </SavePanel>
      )}
      {shown && (
        <section className="save" aria-label={t('changesNotSaved')}>
          <button type="button" className="chip warn" title={names.join(', ')} {...toggle('changes')}>
            {count('changes', edits.count)}
            <Icon name="cdown" className="sm" />
          </button>
          {refused ? (
            <span className="grow t-bad" role="alert">
              <Icon name="oct" className="sm" /> {refused}
            </span>
          ) : clashes.length > 0 ? (
            <span className="grow t-bad">{t('savedPickBelow', { version: theirs || config?.version || '' })}</span>
          ) : faults.length > 0 ? (
            <button type="button" className="link t-bad grow" onClick={jump}>
              {count('fieldsWrong', faults.length)}
            </button>
          ) : (
            <span className="meta grow">
              {takesEffect(edits)}
              {theirs > 0 ? ` ${t('savedOtherFields', { version: theirs })}` : ''}
            </span>
          )}
          {replayable && (
            <button type="button" className="btn ghost" {...toggle('replay')}>
              {t('openWhatIf')}
            </button>
          )}
          <button type="button" className="btn ghost" disabled={saving} onClick={discard}>
            {t('discard')}
          </button>
          <button type="button" className="btn pri" disabled={saving || clashes.length > 0} onClick={() => void save()}>
            {saving ? t('saving') : t('save')} <CommandKeys id="save" />
          </button>
        </section>
      )}
    </>
  );
}
