import { type ReactNode, useId } from 'react';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { list, t } from './locales';
import type { RowFault } from './readCsv';
import type { Source } from './source';
import './files.css';

/** Rows of a page. */
const PAGE = 100;

/** The text for a row that cannot be divided into the columns. */
export const rowFaultText = ({ row, what, name }: RowFault) =>
  what === 'cells' ? t('rowTooManyCells', { row, name }) : t('rowOpenQuote', { row });

interface Props<T> {
  source: Source;
  /** Why nothing of the file can be used. The encoding may be the cause, so it can still be changed. */
  problem?: string | undefined;
  summary: ReactNode;
  /** What is left out, one text for each row or event. */
  faults: readonly string[];
  columns: readonly string[];
  rows: readonly T[];
  cells: (row: T) => readonly ReactNode[];
}

/** What an import has read, before anything is saved: the encoding, what is left out, and the rows. */
export function ImportPreview<T>({ source, problem, summary, faults, columns, rows, cells }: Props<T>) {
  const id = useId();
  const { shown, pager } = usePaged(rows, PAGE, t('pages'));
  return (
    <div className="import">
      <div className="encoding">
        <label htmlFor={id}>{t('encoding')}</label>
        <select id={id} className="in" value={source.encoding} onChange={(e) => source.setEncoding(e.target.value)}>
          {Object.entries(list('encodingNames')).map(([encoding, label]) => (
            <option key={encoding} value={encoding}>
              {label}
            </option>
          ))}
        </select>
        {!source.certain && <p className="t-warn">{t('encodingAssumed')}</p>}
      </div>
      {problem ? (
        <p className="t-bad" role="alert">
          {problem}
        </p>
      ) : (
        <p>{summary}</p>
      )}
      {faults.length > 0 && (
        <div className="left-out t-bad" tabIndex={0} role="group" aria-labelledby={`${id}-faults`}>
          <b id={`${id}-faults`}>{t('notImported', { n: number(faults.length) })}</b>
          <FaultList faults={faults} />
        </div>
      )}
      {rows.length > 0 && (
        <div
          key={rows.indexOf(shown[0]!)}
          className="read"
          tabIndex={0}
          role="region"
          aria-label={t('previewOf', { name: source.name })}
        >
          <table>
            <thead>
              <tr>
                {columns.map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map((row, i) => (
                <tr key={i}>
                  {cells(row).map((cell, n) => (
                    <td key={n}>{typeof cell === 'string' ? <bdi>{cell}</bdi> : cell}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {pager}
    </div>
  );
}

/** Marks a change that gives somebody more rights. */
export function GainMark({ children }: { children: ReactNode }) {
  return (
    <span className="gain t-warn">
      <Icon name="warn" className="sm" />
      <span>{children}</span>
    </span>
  );
}

/** Why rows were left out. */
export function FaultList({ faults }: { faults: readonly string[] }) {
  const { shown, pager } = usePaged(faults, PAGE, t('pages'));
  return (
    <>
      {pager}
      <ul>
        {shown.map((fault, i) => (
          <li key={i}>{fault}</li>
        ))}
      </ul>
    </>
  );
}
