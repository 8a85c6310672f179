import { loadLocale, loadNamespace, type Namespace } from './i18n';

const PARTS: readonly Namespace[] = ['canned', 'lists', 'me', 'wall', 'reports', 'settings'];

// Tests use the English texts of the console unless they choose another language.
await loadLocale('en');
await Promise.all(PARTS.map((name) => loadNamespace(name)));
