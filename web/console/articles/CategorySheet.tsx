import { useState } from 'react';
import { blank } from '../../kit/blank';
import { useLive } from '../session/context';
import { t as s } from '../settings/locales';
import { Sheet } from '../ui/Sheet';
import { codePoints } from './article';
import { LengthHint } from './LengthHint';
import { t } from './locales';
import { onEnter } from './onEnter';
import { type Category, categoryError } from './useCategories';

const MAX_NAME = 100;
const MAX_DESCRIPTION = 300;

interface Props {
  /** Undefined for a new category. */
  edited?: Category | undefined;
  onSaved: (category: string) => Promise<void>;
  close: () => void;
}

/** Adds a category, or changes its name and description. */
export function CategorySheet({ edited, onSaved, close }: Props) {
  const { connection } = useLive();
  const [name, setName] = useState(edited?.name ?? '');
  const [description, setDescription] = useState(edited?.description ?? '');
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const fits = codePoints(name) <= MAX_NAME && codePoints(description) <= MAX_DESCRIPTION;
  const ready = fits && !blank(name) && !busy;

  async function save() {
    if (!ready) return;
    setBusy(true);
    try {
      const body = { category: edited?.category, name, description };
      await onSaved((await connection.call('put_article_category', body)).category);
      close();
    } catch (failure) {
      setError(categoryError(failure));
      setBusy(false);
    }
  }

  const title = edited ? t('editCategory', { name: edited.name }) : t('newCategory');
  return (
    <Sheet label={title} close={close} className="article-sheet">
      <h2 dir="auto">{title}</h2>
      <label>
        <span className="lbl">{t('categoryName')}</span>
        <input
          className="in"
          data-first
          dir="auto"
          value={name}
          onChange={(e) => setName(e.target.value)}
          onKeyDown={onEnter(save)}
        />
      </label>
      <LengthHint text={name} limit={MAX_NAME} />
      <label>
        <span className="lbl">{t('articleDescription')}</span>
        <input
          className="in"
          dir="auto"
          value={description}
          onChange={(e) => setDescription(e.target.value)}
          onKeyDown={onEnter(save)}
        />
      </label>
      <LengthHint text={description} limit={MAX_DESCRIPTION} />
      {error && (
        <p className="t-bad" role="alert">
          {error}
        </p>
      )}
      <div className="row">
        <button type="button" className="btn pri" disabled={!ready} onClick={() => void save()}>
          {s('save')}
        </button>
        <button type="button" className="btn" onClick={close}>
          {t('cancelArticle')}
        </button>
      </div>
    </Sheet>
  );
}
