import '../../kit/inter.css';
import '../../kit/tokens.css';
import '../../kit/base.css';
import '../../kit/parts.css';
import '../demo.css';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { check, logo } from '../../kit/icons';
import { useEffectEvent } from '../../kit/useEffectEvent';
import { Icon } from '../../widget/icon';
import { followScheme, type Live, useDemo } from '../live';
import { Again, nameOf, words } from '../steps';
import { TOURS } from '../tour';
import { SIGNED_IN, useOnline } from './online';

followScheme();

/** The shop's window. Calls of the page API wait in this list until the chat's script has run. */
type ShopWindow = Window & { $parley?: { push(call: [string]): unknown } };

/**
 * Shop and console in one window. An agent who is already signed in in this browser stays signed in; otherwise the
 * one-time link of the first agent is used. The chat opens as soon as the agent is online.
 */
function Both() {
  const live = useDemo();
  const [desk, setDesk] = useState('');
  const [side, setSide] = useState<'shop' | 'desk'>('shop');
  const agent = live.state?.people.find((p) => p.role === 'agent');
  const openConsole = useEffectEvent(() => {
    if (!agent || desk) return;
    setDesk(localStorage.getItem(SIGNED_IN) ? '../../' : agent.url);
  });
  useEffect(() => openConsole(), [agent?.url]);
  const followSignOut = useEffectEvent(() => {
    // The agent was signed in at a centre that no longer exists: the console has removed that session, and the new link
    // is used.
    const out = ({ key, newValue }: StorageEvent) => key === SIGNED_IN && !newValue && agent && setDesk(agent.url);
    addEventListener('storage', out);
    return () => removeEventListener('storage', out);
  });
  useEffect(() => followSignOut(), [agent?.url]);
  const online = useOnline();
  const [shop, setShop] = useState<ShopWindow | null>(null);
  useEffect(() => {
    if (!online || !shop) return;
    shop.$parley ??= [] as [string][];
    shop.$parley.push(['open']);
  }, [online, shop]);
  const inbox = live.state?.quick_inbox;
  return (
    <div class="both">
      <header>
        <a class="home" href="../">
          <svg class="i" viewBox="0 0 24 24" aria-hidden="true" dangerouslySetInnerHTML={{ __html: logo }} />
          <span class="vh">Back to the start page of the demo</span>
        </a>
        <h1 class="vh">Both sides at once</h1>
        <Next live={live} />
        <div class="seg" role="group" aria-label="Side to show">
          <button type="button" aria-pressed={side === 'shop'} onClick={() => setSide('shop')}>
            Customer
          </button>
          <button type="button" aria-pressed={side === 'desk'} onClick={() => setSide('desk')}>
            Agent
          </button>
        </div>
      </header>
      <main class={side}>
        {inbox ? (
          <iframe
            title="The shop, as a customer sees it"
            src={`../../shop/?key=${inbox}`}
            onLoad={(e) => setShop(e.currentTarget.contentWindow)}
          />
        ) : (
          <div />
        )}
        {desk ? <iframe title={`The console of ${agent?.name ?? 'an agent'}`} src={desk} /> : <div />}
      </main>
    </div>
  );
}

/** The current step and the number of completed ones. */
function Next({ live }: { live: Live }) {
  const { walked, state, away } = live;
  const next = TOURS.managers.find((s) => !walked.done.includes(s));
  if (away)
    return (
      <p class="grow" role="status">
        The server is stopped. <Again state={state} />
      </p>
    );
  if (!state) return <p class="grow" />;
  if (!next) {
    return (
      <p class="grow" role="status">
        <Icon of={check} small /> That was all of it.
      </p>
    );
  }
  const { title, text } = words(next, nameOf(live), state, false);
  return (
    <div class="grow step" role="status">
      <span class="count" aria-hidden="true">
        {TOURS.managers.map((s) => (
          <i key={s} class={walked.done.includes(s) ? 'done' : s === next ? 'next' : ''} />
        ))}
      </span>
      <p>
        <b>{title}.</b> {text}
      </p>
    </div>
  );
}

render(<Both />, document.getElementById('root')!);
