import type { ReactNode } from 'react';

/** The links from the list of articles to the other pages of the knowledge base. */
export function ArticleLinks({ children }: { children?: ReactNode }) {
  return <div className="article-links">{children}</div>;
}
