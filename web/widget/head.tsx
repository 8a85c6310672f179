import { useEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren } from 'preact';
import { arrow, cdown, dots, logo } from '../kit/icons';
import { Avatar, Icon } from './icon';
import { count, number, t } from './i18n';

interface Props {
  title: string;
  sub?: string;
  person?: { id: string; name: string };
  /** The logo of the inbox, which is shown while there is no person. */
  picture?: string;
  /** Undefined where there is nothing to close. */
  close?: () => void;
  back?: () => void;
  /** The number of unread messages in the other conversations, which is shown on the button to go back. */
  unread?: number;
  menu?: ComponentChildren;
}

/** The bar at the top: the agent or the title, and buttons to go back and to close the chat. */
export function Head({ title, sub, person, picture, close, back, unread, menu }: Props) {
  return (
    <div class="wh">
      {back && (
        <button
          type="button"
          class="ib back"
          aria-label={t('allConversations') + (unread ? `, ${count('newMessages', unread)}` : '')}
          onClick={back}
        >
          <Icon of={arrow} />
          {!!unread && <span class="unread">{number(unread)}</span>}
        </button>
      )}
      {person ? (
        <Avatar id={person.id} name={person.name} />
      ) : (
        <span class={picture ? 'mark own' : 'mark'}>{picture ? <img src={picture} alt="" /> : <Icon of={logo} />}</span>
      )}
      <div class="grow">
        <h1 class="cut" title={title}>
          <bdi>{title}</bdi>
        </h1>
        {sub && <p class="cut">{sub}</p>}
      </div>
      {menu && <Menu>{menu}</Menu>}
      {close && (
        <button type="button" class="ib" aria-label={t('closeWindow')} onClick={close}>
          <Icon of={cdown} />
        </button>
      )}
    </div>
  );
}

/** A menu of less common actions. It closes on Escape, on a choice and when it loses the focus. */
function Menu({ children }: { children: ComponentChildren }) {
  const [open, setOpen] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (open) box.current?.querySelector<HTMLElement>('[role=menuitem]')?.focus();
  }, [open]);
  return (
    <div
      class="more"
      // Safari does not focus a button that is clicked, and would remove the focus from the menu before the click.
      onMouseDown={(e) => e.preventDefault()}
      onFocusOut={(e) => !e.currentTarget.contains(e.relatedTarget as Node | null) && setOpen(false)}
      onKeyDown={(e) => {
        if (!open) return;
        const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
        if (step) {
          const all = [...box.current!.querySelectorAll<HTMLElement>('[role=menuitem]')];
          all.at((all.indexOf(document.activeElement as HTMLElement) + step) % all.length)!.focus();
          return e.preventDefault();
        }
        if (e.key !== 'Escape') return;
        e.stopPropagation();
        setOpen(false);
        button.current?.focus();
      }}
    >
      <button
        ref={button}
        type="button"
        class="ib"
        aria-label={t('more')}
        aria-haspopup="menu"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <Icon of={dots} />
      </button>
      {open && (
        <div ref={box} class="pop menu" role="menu" onClick={() => setOpen(false)}>
          {children}
        </div>
      )}
    </div>
  );
}
