import type { Refusal } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { local } from '../session/storage';
import { changedFields, type Form, formOf, merge, questionsOf } from './article';
import { t } from './locales';

interface Edits {
  /** The article as it is saved, as far as this page knows. */
  saved: Form;
  form: Form;
}

const storage = local('sessionStorage');

const keyOf = (agent: string, name: string) => `parley.article.${agent}.${name}`;

/** Reports whether this tab has unsaved changes of an article. */
export const hasUnsaved = (agent: string, article: string) => Boolean(storage.get(keyOf(agent, article)));

const codeOf = (error: unknown) => (error as Refusal).code;

/**
 * Holds the form of an article, and saves it. Unsaved changes are stored in the tab, so that they
 * survive a reload and the end of the session. `prefilled` has the first changes. The changes of a
 * `deleted` article become a new one.
 */
export function useArticleForm(opened: Form, prefilled: Partial<Form>, deleted: boolean) {
  const { connection, session } = useLive();
  // A new article for a customer's question is stored apart from other new ones.
  const key = keyOf(session.agent.id, opened.article ?? ['new', prefilled.inbox, prefilled.title].join('.'));
  const [stored] = useState(() => JSON.parse(storage.get(key) ?? 'null') as Edits | null);
  const [edits, setEdits] = useState<Edits>({
    saved: deleted ? formOf({}) : (stored?.saved ?? opened),
    form: stored?.form ?? { ...opened, ...prefilled },
  });
  const [error, setError] = useState(deleted ? t('articleDeletedMeanwhile') : '');
  const [busy, setBusy] = useState(false);
  const { saved, form } = edits;
  const changes = changedFields(saved, form).length;

  useEffect(() => {
    if (changes > 0) storage.set(key, JSON.stringify(edits));
    else storage.remove(key);
  }, [key, edits, changes]);

  const discard = () => storage.remove(key);

  function change(fields: Partial<Form>) {
    setEdits((before) => ({ ...before, form: { ...before.form, ...fields } }));
    setError('');
  }

  async function run(action: () => Promise<boolean>): Promise<boolean> {
    setBusy(true);
    try {
      const done = await action();
      if (done) discard();
      return done;
    } catch (failure) {
      setError(refusal(failure).said);
      return false;
    } finally {
      setBusy(false);
    }
  }

  /** After a conflict, only a second Save replaces what somebody else has saved. */
  async function saveOver(theirs: Form): Promise<boolean> {
    const { merged, conflict } = merge(saved, form, theirs);
    if (conflict) {
      setEdits({ saved: theirs, form: merged });
      setError(t('articleChanged'));
      return false;
    }
    const { version, category, questions, ...fields } = merged;
    try {
      await connection.call('put_article', {
        ...fields,
        expect: version,
        // Nodes of the previous release do not know these fields.
        ...(category !== theirs.category && { category }),
        ...(questions !== theirs.questions && { questions: questionsOf(merged) }),
      });
      return true;
    } catch (failure) {
      if (codeOf(failure) === 'not_found' && theirs.article) {
        setEdits({ saved: formOf({}), form });
        setError(t('articleDeletedMeanwhile'));
        return false;
      }
      if (codeOf(failure) !== 'article_changed') throw failure;
      const { articles } = await connection.call('articles', { article: theirs.article });
      return saveOver(formOf(articles[0]!));
    }
  }

  const save = () => run(() => saveOver(saved));
  const remove = () =>
    run(async () => {
      await connection.call('delete_article', { article: saved.article! });
      return true;
    });
  const recovered = stored !== null;
  return { saved, form, changes, recovered, error, busy, change, save, remove, discard };
}
