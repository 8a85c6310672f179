import { t } from '../settings/locales';
import { ARTICLES_PATH } from './article';

/** Returns the parents of a page below the list of articles. `list` may include its filters. */
export function crumbs(list: string = ARTICLES_PATH): [string, string][] {
  return [
    [t('settings'), '/settings'],
    [t('articles'), list],
  ];
}
