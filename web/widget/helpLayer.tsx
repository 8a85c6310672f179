import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { articleText } from './articleTexts';
import { Head } from './head';
import { count, t } from './i18n';
import type { Session } from './session';
import { Strip } from './strip';

interface Props {
  session: Session;
  back: () => void;
  children: ComponentChildren;
}

/**
 * A screen of the help centre. It covers the screens that follow it in the document. They stay
 * mounted, and so keep their drafts, uploads and scroll positions.
 */
export function HelpLayer({ session, back, children }: Props) {
  const { inbox, unread, host } = session;
  const body = useRef<HTMLDivElement>(null);
  const [opener] = useState(document.activeElement as HTMLElement | null);
  useLayoutEffect(() => {
    if (host.focused) (body.current!.querySelector('input') ?? body.current!).focus();
  }, [host, host.mode.open]);
  // The opener is hidden until the layer has been removed.
  useLayoutEffect(() => () => queueMicrotask(() => host.focused && restoreFocus(opener)), [host, opener]);
  return (
    <div class="help-layer">
      <Head
        title={articleText('title')}
        sub={inbox?.centre || inbox?.name}
        picture={inbox?.logo}
        close={host.shut}
        back={back}
        backLabel={articleText('back')}
      />
      <Strip session={session} />
      <div ref={body} class="pad" role="group" aria-label={articleText('title')} tabIndex={0}>
        {children}
      </div>
      <div class="foot">
        <button type="button" class={unread > 0 ? 'btn pri' : 'btn'} onClick={() => session.showHelp(null)}>
          {unread > 0 ? count('newMessages', unread) : articleText(session.conv ? 'backToChat' : 'contactUs')}
        </button>
      </div>
    </div>
  );
}

function restoreFocus(opener: HTMLElement | null): void {
  opener?.focus({ preventScroll: true });
  // An item of the menu is gone by now, and Safari does not focus a button that is clicked.
  if (document.activeElement === document.body) {
    document.querySelector<HTMLElement>('.help-layer .pad, .help-search, .wb')?.focus();
  }
}

/** Says that a request has failed. */
export function LoadFailed({ retry }: { retry: () => void }) {
  return (
    <>
      <p role="alert">{articleText('failed')}</p>
      <button type="button" class="btn" onClick={retry}>
        {t('tryAgain')}
      </button>
    </>
  );
}
