import { Link, useNavigate, useSearchParams } from 'react-router';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { t as s } from '../settings/locales';
import { Page } from '../settings/Page';
import { Icon } from '../ui/Icon';
import { useChange, useTyped } from '../ui/useTyped';
import { ARTICLES_PATH, STATE_TEXTS, STATES } from './article';
import { DeletedArticles } from './ArticleHistory';
import { ArticleLinks } from './ArticleLinks';
import { ArticleList } from './ArticleList';
import { HelpCentreAddress } from './HelpCentreAddress';
import { t } from './locales';
import { useCategories } from './useCategories';

/** The knowledge base: the list of articles, whose filters are in the address. */
export function ArticlesPage() {
  const navigate = useNavigate();
  const [search] = useSearchParams();
  const change = useChange();
  const [typed, setTyped] = useTyped('q');
  const { categories = [] } = useCategories();
  const state = STATES.find((one) => one === search.get('state'));
  const inboxes = activeInboxes(useEditorState().config);
  const inbox = search.get('inbox') ?? '';
  const category = search.get('category') ?? '';
  const deleted = !['', 'none', ...categories.map((one) => one.category)].includes(category);
  return (
    <Page
      crumbs={[[s('settings'), '/settings']]}
      title={s('articles')}
      actions={
        <>
          <DeletedArticles />
          <button type="button" className="btn sm" onClick={() => void navigate(`${ARTICLES_PATH}/new`)}>
            <Icon name="plus" className="sm" />
            {t('newArticle')}
          </button>
        </>
      }
    >
      <HelpCentreAddress />
      <ArticleLinks>
        <Link className="btn sm" to={`${ARTICLES_PATH}/categories`}>
          {t('articleCategories')}
        </Link>
      </ArticleLinks>
      <div className="article-tools">
        <input
          className="in"
          type="search"
          aria-label={t('findArticle')}
          placeholder={t('findArticle')}
          value={typed}
          onChange={(e) => setTyped(e.target.value)}
        />
        {(inboxes.length > 1 || inbox !== '') && (
          <select
            className="in"
            aria-label={t('articleInbox')}
            value={inbox}
            onChange={(e) => change({ inbox: e.target.value })}
          >
            <option value="">{t('allInboxes')}</option>
            {inboxes.map((one) => (
              <option key={one.id} value={one.id} dir="auto">
                {one.name}
              </option>
            ))}
          </select>
        )}
        {(categories.length > 0 || category !== '') && (
          <select
            className="in"
            aria-label={t('articleCategory')}
            value={category}
            onChange={(e) => change({ category: e.target.value })}
          >
            <option value="">{t('allCategories')}</option>
            {deleted && <option value={category}>{t('unknownCategory')}</option>}
            {categories.map((one) => (
              <option key={one.category} value={one.category} dir="auto">
                {one.name}
              </option>
            ))}
            <option value="none">{t('noCategory')}</option>
          </select>
        )}
        <div className="seg" role="group" aria-label={t('articleState')}>
          {[undefined, ...STATES].map((one) => (
            <button
              key={one ?? ''}
              type="button"
              aria-pressed={state === one}
              onClick={() => change({ state: one ?? '' })}
            >
              {t(one ? STATE_TEXTS[one].name : 'allArticles')}
            </button>
          ))}
        </div>
      </div>
      <ArticleList query={search.get('q') ?? ''} {...{ state, inbox, category, categories }} />
    </Page>
  );
}
