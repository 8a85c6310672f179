import { useState } from 'react';
import { Link } from 'react-router';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { t as s } from '../settings/locales';
import { Page } from '../settings/Page';
import { Confirm } from '../ui/Confirm';
import { Icon, type IconName } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { ARTICLES_PATH } from './article';
import { CategorySheet } from './CategorySheet';
import { crumbs } from './crumbs';
import { t } from './locales';
import { type Category, categoryError, useCategories } from './useCategories';

/** The categories of the help centre, in their order. Each change is saved at once. */
export function CategoriesPage() {
  const live = useLive();
  const { categories, error, reload } = useCategories();
  const [sheet, setSheet] = useState<{ edited?: Category }>();
  const [deleted, setDeleted] = useState<Category>();

  async function apply(change: Promise<unknown>) {
    await change.catch((failure: unknown) => live.toast(categoryError(failure), { bad: true }));
    await reload();
  }

  /** The command also writes name and description, so they are read again first. */
  async function move(category: string, position: number) {
    const current = await live.connection.call('article_categories', {});
    const found = current.categories.find((one) => one.category === category);
    if (!found) return;
    const { name, description } = found;
    await live.connection.call('put_article_category', { category, name, description, position });
  }

  /** Returns the action that moves a category to an index, if there is such an index. */
  function mover({ category }: Category, index: number) {
    if (!categories?.[index]) return undefined;
    return () => void apply(move(category, index + 1));
  }

  const remove = ({ category }: Category) => apply(live.connection.call('delete_article_category', { category }));

  return (
    <Page
      crumbs={crumbs()}
      title={t('articleCategories')}
      loading={!categories && !error}
      actions={
        <button type="button" className="btn sm" onClick={() => setSheet({})}>
          <Icon name="plus" className="sm" />
          {t('newCategory')}
        </button>
      }
    >
      <p className="hint">
        {t('categoriesMean')} {t('categoriesByLanguage')}
      </p>
      {error && (
        <p className="t-bad" role="alert">
          {error}
        </p>
      )}
      {categories?.length === 0 && <Empty icon="list" title={t('noCategories')} />}
      <ol className="article-categories">
        {categories?.map((one, index) => (
          <li key={one.category}>
            <div className="grow">
              <b dir="auto">{one.name}</b>
              <p className="meta" dir="auto">
                {one.description}
              </p>
            </div>
            <Link className="num" to={`${ARTICLES_PATH}?category=${one.category}`}>
              {t('categoryArticles', { n: number(one.articles) })}
            </Link>

            <span className="row">
              <RowButton icon="up" label={s('moveOneUp', { name: one.name })} run={mover(one, index - 1)} />
              <RowButton icon="up" flip label={s('moveOneDown', { name: one.name })} run={mover(one, index + 1)} />
              <RowButton
                icon="pencil"
                label={t('editCategory', { name: one.name })}
                run={() => setSheet({ edited: one })}
              />
              <RowButton
                icon="trash"
                label={t('deleteNamedCategory', { name: one.name })}
                run={() => setDeleted(one)}
              />
            </span>
          </li>
        ))}
      </ol>
      {sheet && <CategorySheet edited={sheet.edited} onSaved={reload} close={() => setSheet(undefined)} />}
      {deleted && (
        <Confirm
          title={t('deleteNamedCategory', { name: deleted.name })}
          action={t('deleteCategory')}
          run={() => void remove(deleted)}
          close={() => setDeleted(undefined)}
        >
          <p className="hint">{t('deleteCategoryMeans')}</p>
        </Confirm>
      )}
    </Page>
  );
}

interface ButtonProps {
  icon: IconName;
  flip?: boolean;
  label: string;
  run: (() => void) | undefined;
}

/** Without an action the button is only marked as disabled, so that it keeps the focus. */
function RowButton({ icon, flip = false, label, run }: ButtonProps) {
  return (
    <button type="button" className="ib" aria-label={label} title={label} aria-disabled={!run} onClick={run}>
      <Icon name={icon} className={flip ? 'flip' : ''} />
    </button>
  );
}
