import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { Popover } from './Popover';

interface Props {
  open: boolean;
  setOpen: (open: boolean) => void;
  /** Name of the menu for a screen reader. */
  label: string;
  /** The button that opens the menu. */
  target: ReactElement;
  /** Content above the items. */
  header?: ReactNode;
  width?: number;
  end?: boolean;
  /** Handles additional keys of the menu, such as 1 to 9. */
  onKey?: (e: KeyboardEvent) => void;
  children: ReactNode;
}

/** A floating menu. The arrow keys move through it, Escape and Tab close it, and the focus returns to its button. */
export function PopMenu({ open, setOpen, label, target, header, width = 260, end = false, onKey, children }: Props) {
  const close = () => setOpen(false);
  return (
    <Popover open={open} close={close} target={target} end={end} width={width} className="pmenu">
      {header}
      <Items label={label} close={close} onKey={onKey}>
        {children}
      </Items>
    </Popover>
  );
}

function Items({
  label,
  close,
  onKey,
  children,
}: {
  label: string;
  close: () => void;
  onKey?: (e: KeyboardEvent) => void;
  children: ReactNode;
}) {
  const box = useRef<HTMLDivElement>(null);
  const items = () => [...(box.current?.querySelectorAll<HTMLElement>('[role^=menuitem]:not(:disabled)') ?? [])];
  useEffect(() => {
    const before = document.activeElement as HTMLElement | null;
    const timer = requestAnimationFrame(() => (items().find((i) => i.ariaChecked === 'true') ?? items()[0])?.focus());
    return () => {
      cancelAnimationFrame(timer);
      // A sheet that the menu has opened may be loading.
      if (!document.activeElement?.matches('input.ahead')) before?.focus();
    };
  }, []);
  const keys = (e: KeyboardEvent) => {
    const all = items();
    const at = all.indexOf(document.activeElement as HTMLElement);
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[e.key];
    if (to !== undefined) void (e.preventDefault(), all[(to + all.length) % all.length]?.focus());
    else if (e.key === 'Tab') close();
    else onKey?.(e);
  };
  return (
    <div role="menu" aria-label={label} ref={box} onKeyDown={keys}>
      {children}
    </div>
  );
}

interface ItemProps {
  left?: ReactNode;
  right?: ReactNode;
  /** If set, the item is one option of a choice. */
  checked?: boolean;
  disabled?: boolean;
  onClick: () => void;
  children: ReactNode;
}

export function PopItem({ left, right, checked, disabled, onClick, children }: ItemProps) {
  return (
    <button
      type="button"
      className="pmenu-item"
      role={checked === undefined ? 'menuitem' : 'menuitemradio'}
      aria-checked={checked}
      disabled={disabled}
      tabIndex={-1}
      onClick={() => onClick()}
    >
      {left}
      <span className="grow cut">{children}</span>
      {right}
    </button>
  );
}

export function PopLine() {
  return <hr className="pmenu-div" />;
}
