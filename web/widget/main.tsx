import '../kit/tokens.css';
import '../kit/base.css';
import './widget.css';
import { render } from 'preact';
import { respectInputMethods } from '../kit/keys';
import { pick } from '../kit/locale';
import { retryStyles } from '../kit/styles';
import { allowTranslation } from '../kit/translation';
import { App } from './app';
import { baseURL, Host } from './host';
import { keptView, local } from './local';
import { Session } from './session';
import { direction, loadLocale, i18n, CATALOGUES } from './i18n';

/** The server refuses a conversation whose language is longer. */
const MAX_TAG = 35;

const query = new URLSearchParams(location.search);
const key = query.get('key') ?? '';
const host = new Host(window, parent === window || query.has('full'), query.get('lang')?.slice(0, MAX_TAG));
// E-mails lead back to the hosted page if the chat began there. The window of popout() has the visitor of a site.
if (parent === window && !query.has('popout')) host.mode.page = `${baseURL()}/chat/${key}`;

/** How long to wait before trying again to load a language. */
const AGAIN_MS = 5_000;

respectInputMethods();
retryStyles();

/**
 * Starts the chat. This module must not wait for others at its top level: the preview and others use code of this one,
 * so neither would ever run.
 */
async function start(): Promise<void> {
  const shown = query.get('preview');
  const stage = shown === null ? null : (await import('./preview')).stage(shown, window);
  const kept =
    stage ??
    (query.has('popout') && parent === window ? await (await import('./takeover')).takeOver(window, key) : local());
  const page = kept.lasting || stage || host.hosted ? null : new (await import('./pageStore')).PageStore(window, key);
  const store = (page ?? kept).store;
  // Only visitors whom a page remembers wait for this script.
  const remembered = query.has('resume') || store.get(`parley:${key}:shared`);
  const remember =
    remembered && !query.has('popout') ? await (await import('./remember')).resume(window, key, store) : undefined;
  const session = new Session({
    key,
    origin: baseURL(),
    host,
    ...kept,
    store,
    tab: page?.tab ?? (stage ?? local(() => sessionStorage)).store,
    reload: () => location.reload(),
    view: stage ? undefined : keptView(window, key),
  });
  remember?.(session);
  page?.follow(session);
  host.on('mode', () => void language(session));
  void import('./background').then(
    (m) => m.work(session, host, key, store, !remember),
    () => {
      session.defaultGreeting = true;
      session.emit('change', null);
    },
  );
  session.followOtherTabs(window);
  stage?.direct(session);
  await language(session);
  render(<App session={session} host={host} />, document.getElementById('root')!);
  host.ready();
  session.start();
}

/**
 * Selects the language: the one set by the page, which the address contains before the loader has sent a message, or
 * else the visitor's.
 */
async function language(session: Session): Promise<void> {
  const there = await loadLocale(pick(CATALOGUES, [host.mode.locale, ...navigator.languages]));
  if (!there) setTimeout(() => void language(session), AGAIN_MS);
  document.documentElement.lang = i18n.locale;
  document.documentElement.dir = direction();
  session.publish();
}

allowTranslation(document);
void start();
