import '../kit/inter.css';
import '../kit/base.css';
import '../kit/parts.css';
import './shop.css';

/**
 * The page of a fictional shop. It installs the chat as any site would, with one script for the chat and one for the
 * proactive message. Only the key is special: it comes from the demo, or from ?key= to try another inbox.
 */
async function key(): Promise<string> {
  const given = new URLSearchParams(location.search).get('key');
  if (given) return given;
  // Requested only once for each tab, because each request creates sign-in links, which this page does not need.
  const kept = sessionStorage.getItem('inbox');
  if (kept) return kept;
  const state = (await (await fetch('../demo/state')).json()) as { inbox: string; history?: boolean };
  if (!state.history) sessionStorage.setItem('no-articles', 'true');
  sessionStorage.setItem('inbox', state.inbox);
  return state.inbox;
}

const dark = matchMedia('(prefers-color-scheme: dark)');
const paint = () => (document.documentElement.dataset.theme = dark.matches ? 'dark' : 'light');
dark.addEventListener('change', paint);
paint();

// Side by side, the agent is online already.
if (window !== top) document.getElementById('promo')!.textContent = 'Free returns within 60 days';

document.getElementById('buy')!.addEventListener('click', () => {
  const cart = document.getElementById('cart')!;
  cart.textContent = String(Number(cart.textContent) + 1);
});

key().then(
  (inbox) => {
    const help = document.getElementById('help')!;
    help.setAttribute('href', `../articles/${encodeURIComponent(inbox)}`);
    if (sessionStorage.getItem('no-articles')) help.remove();
    const script = document.createElement('script');
    script.async = true;
    script.src = new URL('../widget.js', location.href).href;
    script.dataset.key = inbox;
    const first = document.createElement('script');
    first.async = true;
    first.src = new URL(`../proactive.js?key=${inbox}`, location.href).href;
    document.head.append(script, first);
  },
  (error: unknown) => console.error('The demo did not say which inbox this is', error),
);
