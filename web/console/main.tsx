import '../kit/inter.css';
import '../kit/tokens.css';
import './ui/sizes.css';
import '../kit/base.css';
import '../kit/parts.css';
import '../kit/frame.css';
import './conversation/conversation.css';
import './lists/list.css';
import './lists/all.css';
import './wall/wall.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { createBrowserRouter, RouterProvider } from 'react-router';
import { respectInputMethods } from '../kit/keys';
import { retryStyles } from '../kit/styles';
import { App } from './app';
import { ready } from './language';
import { loadWithRetry } from './ui/loadWithRetry';
import { ROOT } from './root';
import { followColorScheme } from './ui/colorScheme';
import { Crashed } from './shell/Crashed';
import { guardDoubleClicks } from './ui/guardDoubleClicks';
import { trackFocus } from './ui/focus';

respectInputMethods();
followColorScheme();
trackFocus();
guardDoubleClicks();
retryStyles();
// The page refers to them relative to its first address, but routes have different depths.
for (const link of document.querySelectorAll<HTMLLinkElement>('link:is([rel$=icon], [rel=manifest])'))
  link.setAttribute('href', link.href);
void loadWithRetry(() => import('../kit/translation')).then(({ allowTranslation }) => allowTranslation(document));

// A router that can delay a navigation, because the settings ask before unsaved changes are left.
const router = createBrowserRouter([{ path: '*', element: <App />, errorElement: <Crashed /> }], { basename: ROOT });

// Nothing is drawn before its texts are loaded, so that the page does not change its language while it is visible.
void loadWithRetry(() => ready).then(() =>
  createRoot(document.getElementById('root')!).render(
    <StrictMode>
      <RouterProvider router={router} />
    </StrictMode>,
  ),
);
