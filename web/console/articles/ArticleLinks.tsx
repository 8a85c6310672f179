import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { t } from '../settings/locales';
import { mayOpen } from '../settings/paths';

/** The links from the list of articles to the other pages of the knowledge base. */
export function ArticleLinks({ children }: { children?: ReactNode }) {
  return (
    <div className="article-links">
      {children}
      <Link className="btn sm" to="/settings/articles/questions">
        {t('customerQuestions')}
      </Link>
      {mayOpen('/settings/articles/meaning') && (
        <Link className="btn sm" to="/settings/articles/meaning">
          {t('searchByMeaning')}
        </Link>
      )}
    </div>
  );
}
