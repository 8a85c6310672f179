import type { AnswerOf, Refusal } from '@parley/client';
import { useCallback, useEffect, useState } from 'react';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { t } from './locales';

export type Category = AnswerOf<'article_categories'>['categories'][number];

/** Says why a category was not changed. */
export function categoryError(failure: unknown): string {
  const forbidden = (failure as Refusal).code === 'forbidden';
  return forbidden ? t('categoryOfOtherQueues') : refusal(failure).said;
}

/** Returns the categories in their order. They are undefined until they have been read. */
export function useCategories() {
  const { connection } = useLive();
  const [categories, setCategories] = useState<Category[]>();
  const [error, setError] = useState('');
  const reload = useCallback(async () => {
    try {
      setCategories((await connection.call('article_categories', {})).categories);
      setError('');
    } catch (failure) {
      setError(refusal(failure).said);
    }
  }, [connection]);
  useEffect(() => void reload(), [reload]);
  return { categories, error, reload };
}
