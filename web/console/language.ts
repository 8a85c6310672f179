import { applyLocale, loadLocale, preferredLocale } from './i18n';

/**
 * The first script of the page. It requests the texts while the browser still loads the other scripts (build.mjs puts
 * it before them). If a language cannot be loaded, English replaces it. If no texts can be loaded, the page reloads.
 */
export const ready: Promise<void> = loadLocale(preferredLocale())
  .catch(() => loadLocale('en'))
  .then(applyLocale);
