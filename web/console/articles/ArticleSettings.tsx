import { useId, useState } from 'react';
import { Link } from 'react-router';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { LanguageInput } from '../settings/LanguageInput';
import { Icon } from '../ui/Icon';
import { type Form, MAX_QUESTION, MAX_QUESTIONS, questionsFit, STATE_TEXTS, STATES } from './article';
import { CategorySheet } from './CategorySheet';
import { t } from './locales';
import { useCategories } from './useCategories';

interface Props {
  form: Form;
  change: (fields: Partial<Form>) => void;
}

/** The fields of an article that decide who finds it, and where. */
export function ArticleSettings({ form, disabled, change }: Props & { disabled: boolean }) {
  const { config } = useEditorState();
  return (
    <div className="form-rows" inert={disabled}>
      <fieldset>
        <legend className="lbl">{t('articleState')}</legend>
        <div className="modes">
          {STATES.map((state) => (
            <label key={state}>
              <input type="radio" name="state" checked={form.state === state} onChange={() => change({ state })} />
              <b>{t(STATE_TEXTS[state].name)}</b>
              <span>{t(STATE_TEXTS[state].means)}</span>
            </label>
          ))}
        </div>
      </fieldset>
      <label>
        <span className="lbl">{t('articleInbox')}</span>
        <select className="in" value={form.inbox} onChange={(e) => change({ inbox: e.target.value })}>
          <option value="">{t('allInboxes')}</option>
          {activeInboxes(config, form.inbox).map((one) => (
            <option key={one.id} value={one.id} dir="auto">
              {one.name}
            </option>
          ))}
        </select>
      </label>
      <CategoryField form={form} change={change} />
      <label>
        <span className="lbl">{t('articleLanguage')}</span>
        <LanguageInput value={form.language} placeholder={t('anyLanguage')} set={(language) => change({ language })} />
      </label>
      <QuestionsField form={form} change={change} />
    </div>
  );
}

function CategoryField({ form, change }: Props) {
  const id = useId();
  const { categories, reload } = useCategories();
  const [adding, setAdding] = useState(false);
  const known = form.category === '' || categories?.some((one) => one.category === form.category);
  const choose = (category: string) => reload().then(() => change({ category }));
  return (
    <div className="frow">
      <label className="lbl" htmlFor={id}>
        {t('articleCategory')}
      </label>
      <div>
        <div className="row">
          <select id={id} className="in" value={form.category} onChange={(e) => change({ category: e.target.value })}>
            <option value="">{t('noCategory')}</option>
            {!known && <option value={form.category}>{categories && t('unknownCategory')}</option>}
            {categories?.map((one) => (
              <option key={one.category} value={one.category} dir="auto">
                {one.name}
              </option>
            ))}
          </select>

          <button
            type="button"
            className="ib"
            aria-label={t('newCategory')}
            title={t('newCategory')}
            onClick={() => setAdding(true)}
          >
            <Icon name="plus" />
          </button>
        </div>
        {categories && !known && <p className="t-bad">{t('categoryWasDeleted')}</p>}
      </div>
      {adding && <CategorySheet onSaved={choose} close={() => setAdding(false)} />}
    </div>
  );
}

function QuestionsField({ form, change }: Props) {
  const id = useId();
  return (
    <div className="article-examples">
      <label className="lbl" htmlFor={id}>
        {t('exampleQuestions')}
      </label>
      <p className="hint" id={`${id}-hint`}>
        {t('exampleQuestionsMean')}
      </p>
      <textarea
        id={id}
        className="in"
        rows={4}
        dir="auto"
        aria-describedby={`${id}-hint`}
        value={form.questions}
        onChange={(e) => change({ questions: e.target.value })}
      />
      {!questionsFit(form) && (
        <p className="t-bad" role="alert">
          {t('exampleQuestionsLimit', { n: MAX_QUESTIONS, length: MAX_QUESTION })}
        </p>
      )}
      {form.article && (
        <Link to={`/settings/articles/questions?article=${form.article}`}>{t('seeProposedQuestions')}</Link>
      )}
    </div>
  );
}
