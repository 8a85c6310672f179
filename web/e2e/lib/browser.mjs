import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { keepUnfolded } from './folds.mjs';
import { PATIENCE_MS } from './listen.mjs';

/** Features that Playwright turns off. Chromium reads only the last --disable-features, so they are repeated here. */
const PLAYWRIGHT_OFF = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
];
/** Each window would start a process for the menus of its address bar, which takes a second of CPU time, and one in reserve. */
const UNUSED = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'];

/** The switches Chromium needs on a machine without a network. */
const args = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--autoplay-policy=no-user-gesture-required',
  `--disable-features=${[...PLAYWRIGHT_OFF, ...UNUSED]}`,
];

/** These save a tenth of the CPU time or more: fewer processes, and no optimizing compilers for short-lived pages. */
const FRUGAL = [
  '--in-process-gpu',
  '--disable-software-rasterizer',
  '--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface', // the second one is Playwright's
  '--js-flags=--max-lazy --max-optimized-bytecode-size=0 --no-maglev',
];

const launchOptions = () => ({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: process.env.FRUGAL_BROWSER ? [...args, ...FRUGAL] : args,
  headless: true,
});

const start = () => chromium.launch(launchOptions());

/**
 * Stands for a browser that blocks third-party cookies, as a private window does, and so gives the frames of other
 * sites no storage. That is a setting of the profile, so each context is a Chromium of its own, which ends with it.
 */
export const privateBrowser = {
  async newContext(options) {
    const profile = mkdtempSync(join(tmpdir(), 'parley-profile-'));
    mkdirSync(join(profile, 'Default'));
    writeFileSync(join(profile, 'Default', 'Preferences'), JSON.stringify({ profile: { cookie_controls_mode: 1 } }));
    const context = await chromium.launchPersistentContext(profile, { ...launchOptions(), ...options });
    const close = context.close.bind(context);
    context.close = () => close().finally(() => rmSync(profile, { recursive: true, force: true, maxRetries: 3 }));
    return context;
  },
};

let shared;

/** Returns a browser without windows, which the caller closes. */
export const launch = () => (shared ?? start)();

/** Makes `launch` return the same browser each time, whose `close` closes only its windows. Returns the function that ends it. */
export function shareBrowser() {
  let browser;
  let end;
  shared = async () => {
    if (browser?.isConnected() && browser.contexts().length > 0) return start(); // it is in use
    if (browser?.isConnected()) return browser;
    browser = await start();
    end = browser.close.bind(browser);
    browser.close = () => Promise.all(browser.contexts().map((context) => context.close()));
    return browser;
  };
  return () => end?.();
}

/**
 * A person with a browser of their own: context, page, and everything the page complained about. The groups of the settings are
 * unfolded for them, unless folded is set.
 */
export async function person(browser, { folded = false, ...options } = {}) {
  const context = await browser.newContext({
    viewport: { width: 1360, height: 860 },
    locale: 'en-GB',
    reducedMotion: 'reduce', // without a graphics card, animations cost CPU time, and clicks wait for their end
    ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  if (!folded) await keepUnfolded(context);
  const page = await context.newPage();
  const complaints = [];
  const strangers = [];
  page.on('console', (m) => m.type() === 'error' && complaints.push(m.text()));
  page.on('pageerror', (e) => complaints.push(String(e)));
  page.on('request', (r) => {
    const host = new URL(r.url()).hostname;
    if (!['127.0.0.1', 'localhost', ''].includes(host)) strangers.push(r.url());
  });
  return { context, page, complaints, strangers };
}
