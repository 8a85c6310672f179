import { useEffect, useRef } from 'react';
import { t } from '../i18n';
import { UNDO_MS } from '../keyboard/commands';
import { CommandKeys, useCommand } from '../keyboard/KeyListener';
import { useLive, useLiveState } from '../session/context';
import { restoreFocus } from '../ui/focus';
import { Icon } from '../ui/Icon';

/**
 * A message about the result of an action. There is one at a time; it stays while the pointer moves over it or while
 * it has the focus, and errors stay until they are closed.
 */
export function Toast() {
  const live = useLive();
  const toast = useLiveState((s) => s.toast);
  const held = useRef(false);
  useEffect(() => {
    // The pointer may only be there because of the previous message.
    held.current = false;
    if (!toast || toast.bad) return;
    const timer = setInterval(
      () => {
        const isInUse = held.current || document.activeElement?.closest('.toast');
        if (!isInUse && live.store.state.toast === toast) live.store.set({ toast: null });
      },
      toast.action ? UNDO_MS - 500 : 6_000,
    );
    return () => clearInterval(timer);
  }, [toast, live]);
  const close = () => {
    if (document.activeElement?.closest('.toast')) restoreFocus();
    live.store.set({ toast: null });
  };
  const act = () => {
    close();
    toast?.action?.run();
  };
  useCommand('reopen', toast?.action?.command === 'reopen' ? act : null, true);
  if (!toast) return <div role="status" className="vh" />;
  return (
    <div
      data-pane
      className={`toast ${toast.bad ? 'bad' : ''}`}
      role={toast.bad ? 'alert' : 'status'}
      onMouseMove={() => (held.current = true)}
      onMouseLeave={() => (held.current = false)}
    >
      <Icon name={toast.bad ? 'oct' : 'check'} />
      <span className="grow">{toast.words}</span>
      {toast.action && (
        <button type="button" className="btn sm" onClick={act}>
          {toast.action.name}
          {toast.action.command && (
            <>
              {' '}
              <CommandKeys id={toast.action.command} />
            </>
          )}
        </button>
      )}
      <button type="button" className="ib sm" aria-label={t('close')} onClick={close}>
        <Icon name="x" />
      </button>
    </div>
  );
}
