import './list.css';
import { type Conv, ended, NEW } from '@parley/client';
import { check, plus } from '../kit/icons';
import { unmarked } from '../kit/markup';
import { when } from './format';
import { Avatar, Icon } from './icon';
import type { Session } from './session';
import { count, number, t } from './i18n';

/** The list of the visitor's conversations, newest first. */
export function List({ session }: { session: Session }) {
  const now = session.connection.now();
  return (
    <>
      <nav class="wl grow" aria-label={t('yourConversations')}>
        {session.convs.map((conv) => (
          <Entry key={conv.conv} conv={conv} now={now} show={() => session.show(conv.conv)} />
        ))}
      </nav>
      {session.mayBegin && (
        <div class="foot">
          <button type="button" class="btn pri" onClick={() => session.show(NEW)}>
            <Icon of={plus} small />
            {t('newConversation')}
          </button>
        </div>
      )}
    </>
  );
}

function Entry({ conv, now, show }: { conv: Conv; now: number; show: () => void }) {
  const { last, agent, unread } = conv;
  const name =
    conv.subject || agent?.name || t(conv.kind === 'ticket' ? 'messageN' : 'conversationN', { n: number(conv.number) });
  const mine = last?.from === 'customer';
  return (
    <button type="button" onClick={show}>
      <Avatar id={agent?.id ?? conv.conv} name={name} />
      <span class={unread ? 'cut strong' : 'cut'}>
        <bdi>{name}</bdi>
      </span>
      <time dateTime={new Date(last?.at ?? conv.started_at).toISOString()}>
        {when(last?.at ?? conv.started_at, now)}
      </time>
      <span class="sn cut">
        <bdi>{snippet(last?.text, mine)}</bdi>
      </span>
      {unread ? (
        <span class="unread">
          <span aria-hidden="true">{number(unread)}</span>
          <span class="vh">{count('newMessages', unread)}</span>
        </span>
      ) : (
        <span class="t-ok">
          {ended(conv) && (
            <>
              <Icon of={check} small />
              <span class="vh">{t('solved')}</span>
            </>
          )}
        </span>
      )}
    </button>
  );
}

/** Returns the last message on one line. A message that contains only files has no text. */
function snippet(text: string | undefined, mine: boolean): string {
  const line = text === undefined ? t('noMessage') : unmarked(text).replace(/\s+/gu, ' ');
  return text !== undefined && mine ? t('you', { text: line }) : line;
}
