import { type FocusEvent, type ReactNode, type TouchEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import { t } from '../i18n';
import { releaseKeys } from './earlyKeys';
import { restoreFocus } from './focus';
import { Icon, type IconName } from './Icon';
import { useNavigationGuard } from './NavigationGuards';

/** Dragging a sheet down by this many pixels closes it. */
const FAR = 80;

const TEXT = 'textarea, input:is([type=text], [type=email], :not([type]))';

/** The second half of a double click that has closed a sheet must neither reach the page behind it nor move the focus. */
function ignoreSecondClick(e: MouseEvent) {
  if (e.detail < 2) return;
  e.preventDefault();
  e.stopPropagation();
}

/** Types a text into the field of a sheet that has the focus, or else into its first text field. */
function typeInto(sheet: HTMLElement, text: string) {
  const field =
    sheet.querySelector<HTMLElement>(':is(input, textarea):focus') ?? sheet.querySelector<HTMLElement>(TEXT);
  field?.focus();
  // React does not notice a value that is set directly.
  if (field) document.execCommand('insertText', false, text);
}

/** What stood in the text fields of a sheet when they got the focus. */
function useTyped() {
  const first = useRef(new Map<HTMLInputElement | HTMLTextAreaElement, string>());
  return {
    look: ({ target }: FocusEvent) => {
      const field = target as HTMLInputElement;
      if (target.matches(TEXT) && !first.current.has(field)) first.current.set(field, field.value);
    },
    /** Whether something was typed that would be lost with the sheet. */
    changed: () => [...first.current].some(([field, before]) => field.isConnected && field.value !== before),
  };
}

/**
 * A sheet over the page. The browser's dialog element keeps the focus inside and closes on Escape. On a phone the
 * sheet appears from below and can be dragged down to close it. `bare` means that the content has its own padding.
 * If a text was typed, a click beside the sheet, Escape and Back ask before it is lost. `keeps` means that the content
 * keeps it as a draft.
 */
export function Sheet({
  label,
  close,
  wide = false,
  bare = false,
  keeps = bare,
  className = '',
  children,
}: {
  label: string;
  close: () => void;
  wide?: boolean;
  bare?: boolean;
  keeps?: boolean;
  className?: string;
  children: ReactNode;
}) {
  const box = useRef<HTMLDialogElement>(null);
  const typed = useTyped();
  const [asks, setAsks] = useState(false);
  const leave = () => (!keeps && typed.changed() ? setAsks(true) : close());
  /** Vertical position at which the touch began; NaN if the content under it can scroll up. */
  const from = useRef(NaN);
  const begin = (e: TouchEvent) => {
    let at = e.target as Element | null;
    while (at && at !== box.current && at.scrollTop <= 0) at = at.parentElement;
    from.current =
      className.includes('below') && at === box.current && at!.scrollTop <= 0 ? e.touches[0]!.clientY : NaN;
  };
  const drawn = (e: TouchEvent) => Math.max(0, e.changedTouches[0]!.clientY - from.current) || 0;
  // Back closes the sheet and stays on the page, above all on phones.
  const back = useNavigationGuard(({ historyAction }) => historyAction === 'POP');
  const onBack = useEffectEvent(() => {
    if (back) void (back.reset(), leave());
  });
  useEffect(() => onBack(), [back, close]);
  useEffect(() => {
    const early = releaseKeys();
    const before = document.activeElement as HTMLElement | null;
    box.current?.showModal();
    // React's autoFocus has no effect in a dialog that is not open yet.
    box.current?.querySelector<HTMLElement>('[data-first]')?.focus();
    if (early) typeInto(box.current!, early);
    return () => {
      // A dialog that is removed from the page without being closed does not restore the focus.
      if (document.activeElement === null || document.activeElement === document.body) before?.focus();
      restoreFocus();
      for (const type of ['mousedown', 'click'] as const)
        document.addEventListener(type, ignoreSecondClick, { capture: true, once: true });
    };
  }, []);
  return (
    <dialog
      ref={box}
      className={`psheet ${wide ? 'wide' : ''} ${className}`}
      aria-label={label}
      onClose={close}
      onFocus={typed.look}
      onCancel={(e) => e.target === box.current && (e.preventDefault(), leave())}
      // The target of a click on the backdrop is the dialog itself. So is that of a double click that has opened it.
      onClick={(e) => e.target === box.current && e.detail < 2 && leave()}
      onTouchStart={begin}
      onTouchMove={(e) => (box.current!.style.translate = `0 ${drawn(e)}px`)}
      onTouchCancel={() => (box.current!.style.translate = '')}
      onTouchEnd={(e) => {
        if (drawn(e) > FAR) leave();
        if (box.current) box.current.style.translate = '';
      }}
    >
      {bare ? children : <div className="in-sheet">{children}</div>}
      {asks && (
        <div className="asks" role="alertdialog" aria-label={t('discardTyped')}>
          <span className="grow">{t('discardTyped')}</span>
          <button type="button" className="btn sm" onClick={close}>
            {t('discard')}
          </button>
          <button type="button" className="btn sm pri" autoFocus onClick={() => setAsks(false)}>
            {t('goOnWriting')}
          </button>
        </div>
      )}
    </dialog>
  );
}

/** The heading of a sheet that has no Cancel button. The focus starts in the content, not on its button. */
export function SheetTitle({ text, close }: { text: string; close: () => void }) {
  const [shown, setShown] = useState(false);
  useEffect(() => setShown(true), []);
  return (
    <div className="row" style={{ minHeight: 28 }}>
      <h2 className="grow">
        <bdi>{text}</bdi>
      </h2>
      {shown && (
        <button type="button" className="ib sm" aria-label={t('close')} title={t('close')} onClick={close}>
          <Icon name="x" />
        </button>
      )}
    </div>
  );
}

/** One entry in a sheet. */
export function Action({
  icon,
  left,
  on = false,
  disabled = false,
  run,
  children,
}: {
  icon?: IconName;
  left?: ReactNode;
  on?: boolean;
  disabled?: boolean;
  run: () => void;
  children: ReactNode;
}) {
  return (
    <li>
      <button type="button" disabled={disabled} onClick={run}>
        {icon ? <Icon name={icon} className="lg" /> : left}
        <span className="grow">{children}</span>
        {on && (
          <>
            <Icon name="check" />
            <span className="vh">{t('now')}</span>
          </>
        )}
      </button>
    </li>
  );
}
