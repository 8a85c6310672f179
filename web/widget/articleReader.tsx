import type { ArticleCard, PublicArticle, Refusal } from '@parley/client';
import { useEffect, useState } from 'preact/hooks';
import { languageAttributes } from '../kit/document';
import { articleText } from './articleTexts';
import { DocumentView } from './documentView';
import { HelpLayer, LoadFailed } from './helpLayer';
import type { Session } from './session';
import { PATIENCE_MS } from './useArticleList';

interface Props {
  session: Session;
  /** What a list or a card says about the article. */
  summary: Pick<PublicArticle, 'article' | 'title'> & Partial<PublicArticle>;
  back: () => void;
}

/** Loads and shows one article. */
export function ArticleReader({ session, summary, back }: Props) {
  const [article, setArticle] = useState<PublicArticle>();
  const [error, setError] = useState<Refusal>();
  const [linked, setLinked] = useState<ArticleCard>();
  useEffect(() => {
    if (error) return;
    session.connection.call('read_article', { article: summary.article }, PATIENCE_MS).then(setArticle, setError);
  }, [session, summary.article, error]);
  const shown = article ?? summary;
  const gone = error?.code === 'not_found';
  return (
    <>
      {linked && <ArticleReader session={session} summary={linked} back={() => setLinked(undefined)} />}
      <HelpLayer session={session} back={back}>
        <h2 class="help-title" {...languageAttributes(shown)}>
          {shown.title}
        </h2>
        {article && <DocumentView article={article} inbox={session.inbox?.id} read={setLinked} />}
        {!article && !error && (
          <p class="meta" role="status">
            {articleText('loading')}
          </p>
        )}
        {gone && <p role="alert">{articleText('gone')}</p>}
        {error && !gone && <LoadFailed retry={() => setError(undefined)} />}
      </HelpLayer>
    </>
  );
}
