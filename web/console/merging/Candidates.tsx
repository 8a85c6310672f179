import type { Refusal, Row } from '@parley/client';
import { type FormEvent, useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { mergeable } from './direction';
import { t } from './locales';
import { Summary } from './Summary';

interface Props {
  row: Row;
  candidates: readonly Row[];
  choose: (other: Row) => void;
}

/** Lets the agent choose the other conversation of a merge, from a list or by its number. */
export function Candidates({ row, candidates, choose }: Props) {
  const live = useLive();
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const find = async (event: FormEvent) => {
    event.preventDefault();
    const number = Number(/^#?(\d{1,15})$/.exec(typed.trim())?.[1]);
    if (!number || number === row.number) return setProblem(t('mergeEnterNumber'));
    try {
      const { row: other } = await live.command('find', { number });
      if (mergeable(other)) choose(other);
      else setProblem(unmergeableText(other));
    } catch (error) {
      setProblem((error as Refusal).code === 'not_found' ? t('mergeNotFound', { number }) : errorText(error));
    }
  };
  return (
    <>
      <p>{t(candidates.length > 0 ? 'mergeChoose' : 'mergeNoCandidates', { number: row.number })}</p>
      {candidates.map((other) => (
        <button key={other.conv} type="button" className="merge-candidate" onClick={() => choose(other)}>
          <Summary row={other} />
        </button>
      ))}
      <form className="row" onSubmit={(event) => void find(event)}>
        <input
          className="in grow"
          inputMode="numeric"
          autoFocus
          aria-label={t('mergeNumber')}
          placeholder={t('mergeNumber')}
          aria-invalid={problem !== ''}
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value);
            setProblem('');
          }}
        />
        <button type="submit" className="btn">
          {t('mergeFind')}
        </button>
      </form>
      {problem && (
        <p role="alert" className="t-bad">
          {problem}
        </p>
      )}
    </>
  );
}

/** Says why a conversation cannot be merged. */
export function unmergeableText({ number, merged_into_number: into }: Row): string {
  return into ? t('mergeAlready', { number, into }) : t('mergeClosed', { number });
}
