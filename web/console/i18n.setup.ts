import { part, type Part, speak } from './i18n';

const PARTS: readonly Part[] = ['canned', 'lists', 'me', 'wall', 'reports', 'settings'];

// Tests use the English texts of the console unless they choose another language.
await speak('en');
await Promise.all(PARTS.map((name) => part(name)));
