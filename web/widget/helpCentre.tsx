import './helpCentre.css';
import type { ArticleSummary, ArticleCategory, BrowseOK } from '@parley/client';
import { useMemo, useState } from 'preact/hooks';
import { languageAttributes } from '../kit/document';
import { ArticleReader } from './articleReader';
import { articleText } from './articleTexts';
import { HelpLayer, LoadFailed } from './helpLayer';
import { autoDir, number, t } from './i18n';
import { CHOSEN_LANGUAGE, readerLanguages } from './readerLanguages';
import type { Session } from './session';
import { type ArticleList, useArticleList } from './useArticleList';

// Both are one script, because they share their texts and styles.
export { Articles } from './articles';

interface Props {
  session: Session;
  back: () => void;
}

/** The articles of the inbox, or the one of a card. */
export function HelpCentre({ session }: { session: Session }) {
  const card = session.help?.card;
  const back = () => session.showHelp(null);
  if (card) return <ArticleReader key={card.article} session={session} summary={card} back={back} />;
  return <Home session={session} back={back} />;
}

/** The search, the categories, and the articles without a category. */
function Home({ session, back }: Props) {
  const [typed, setTyped] = useState('');
  const [category, setCategory] = useState<ArticleCategory>();
  const [article, setArticle] = useState<ArticleSummary>();
  const [chosen, setChosen] = useState(session.drafts.get(CHOSEN_LANGUAGE));
  const language = readerLanguages(session).join();
  const query = typed.trim();
  const filter = useMemo(() => (query ? { query, language } : { category: 'none', language }), [query, language]);
  const list = useArticleList(session.connection, filter);
  const { found } = list;
  // A search without matches shows the categories, where the customer can go on.
  const hasMatches = found?.filter.query && found.articles.length > 0;
  function choose(tag: string): void {
    session.drafts.set(CHOSEN_LANGUAGE, tag);
    setChosen(tag);
  }
  function clearOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || typed === '') return;
    event.stopPropagation(); // the chat stays open
    setTyped('');
  }
  return (
    <>
      {article && <ArticleReader session={session} summary={article} back={() => setArticle(undefined)} />}
      {category && (
        <Category
          session={session}
          category={category}
          language={language}
          read={setArticle}
          back={() => setCategory(undefined)}
        />
      )}
      <HelpLayer session={session} back={back}>
        <input
          class="in"
          type="search"
          aria-label={t('searchArticles')}
          placeholder={t('searchArticles')}
          dir={autoDir(typed)}
          maxLength={1000}
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
          onKeyDown={clearOnEscape}
        />
        <Results list={list} read={setArticle} browse={hasMatches ? undefined : setCategory} />
        {found && found.languages.length > 1 && <LanguageSelect found={found} chosen={chosen} choose={choose} />}
      </HelpLayer>
    </>
  );
}

interface CategoryProps extends Props {
  category: ArticleCategory;
  language: string;
  read: (article: ArticleSummary) => void;
}

function Category({ session, category, language, read, back }: CategoryProps) {
  const filter = useMemo(() => ({ category: category.category, language }), [category, language]);
  const list = useArticleList(session.connection, filter);
  return (
    <HelpLayer session={session} back={back}>
      <h2 class="help-title" dir="auto">
        {category.name}
      </h2>
      <Results list={list} read={read} />
    </HelpLayer>
  );
}

interface ResultsProps {
  list: ArticleList;
  read: (article: ArticleSummary) => void;
  /** Opens a category. Without it, none are listed. */
  browse?: (category: ArticleCategory) => void;
}

function Results({ list, read, browse }: ResultsProps) {
  const { found, failed, loadMore } = list;
  const articles = found?.articles ?? [];
  const categories = (browse && found?.categories) ?? [];
  const empty = articles.length === 0 && (categories.length === 0 || Boolean(found?.filter.query));
  let status = '';
  if (empty && !failed) status = articleText(found ? 'noneFound' : 'loading');
  else if (found?.filter.query) status = `${articleText('results')} ${number(articles.length)}`;
  return (
    <>
      <p class={empty ? 'meta' : 'vh'} role="status">
        {status}
      </p>
      <ul class="help-list">
        {categories.map((category) => (
          <li key={category.category}>
            <button type="button" class="category" dir="auto" onClick={() => browse?.(category)}>
              <b>{category.name}</b> <span class="meta count">{number(category.articles)}</span>{' '}
              <span class="meta excerpt">{category.description}</span>
            </button>
          </li>
        ))}
        {articles.map((article) => (
          <li key={article.article}>
            <button type="button" {...languageAttributes(article)} onClick={() => read(article)}>
              <b>{article.title}</b> <span class="meta excerpt">{article.excerpt}</span>
            </button>
          </li>
        ))}
      </ul>
      {failed && <LoadFailed retry={loadMore} />}
      {!failed && found?.more && (
        <button type="button" class="btn" onClick={loadMore}>
          {articleText('showMore')}
        </button>
      )}
    </>
  );
}

interface LanguageProps {
  found: BrowseOK;
  chosen: string;
  choose: (tag: string) => void;
}

function LanguageSelect({ found, chosen, choose }: LanguageProps) {
  return (
    <select
      class="in"
      aria-label={articleText('language')}
      value={found.languages.includes(chosen) ? chosen : found.language}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      {found.languages.map((tag) => (
        <option key={tag} value={tag} lang={tag}>
          {nativeName(tag)}
        </option>
      ))}
    </select>
  );
}

function nativeName(tag: string): string {
  try {
    return new Intl.DisplayNames(tag, { type: 'language' }).of(tag) ?? tag;
  } catch {
    return tag; // older articles can have a tag that is not valid
  }
}
