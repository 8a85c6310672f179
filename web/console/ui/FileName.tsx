import { splitFileName } from '../../kit/filename';

/** The name of a file, shortened in the middle if it does not fit. */
export function FileName({ name, className = '' }: { name: string; className?: string }) {
  const [start, end] = splitFileName(name);
  return (
    <span className={`ends ${className}`} dir="auto" title={name}>
      <span className="cut">{start}</span>
      {end !== '' && <span>{end}</span>}
    </span>
  );
}
