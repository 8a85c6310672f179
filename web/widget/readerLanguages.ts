import type { Session } from './session';

/** The name under which the language that the visitor has chosen for articles is stored. */
export const CHOSEN_LANGUAGE = 'article-language';

/** Returns the languages among which the server chooses for articles, the preferred one first. */
export function readerLanguages(session: Session): string[] {
  const tags = [session.drafts.get(CHOSEN_LANGUAGE), session.host.language, ...navigator.languages];
  return [...new Set(tags.filter(Boolean))];
}

/** The longest value that the command suggest accepts. */
const MAX_LIST = 35;

/** Returns as many of them as suggest accepts. An older node reports no articles, and reads only one. */
export function suggestionLanguages(session: Session): string {
  const tags = readerLanguages(session).slice(0, session.hasArticles ? undefined : 1);
  while (tags.join().length > MAX_LIST) tags.pop();
  return tags.join();
}
