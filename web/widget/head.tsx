import type { ComponentChildren } from 'preact';
import { arrow, cdown, logo } from '../kit/icons';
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
  backLabel?: string;
  /** The number of unread messages in the other conversations, which is shown on the button to go back. */
  unread?: number;
  menu?: ComponentChildren;
}

/** The bar at the top: the agent or the title, and buttons to go back and to close the chat. */
export function Head({
  title,
  sub,
  person,
  picture,
  close,
  back,
  backLabel = t('allConversations'),
  unread,
  menu,
}: Props) {
  return (
    <div class="wh">
      {back && (
        <button
          type="button"
          class="ib back"
          aria-label={backLabel + (unread ? `, ${count('newMessages', unread)}` : '')}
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
      {menu}
      {close && (
        <button type="button" class="ib" aria-label={t('closeWindow')} onClick={close}>
          <Icon of={cdown} />
        </button>
      )}
    </div>
  );
}
