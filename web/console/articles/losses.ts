// What the conversion of pasted text could not keep.
import type { AnswerOf } from '@parley/client';

type Converted = AnswerOf<'convert_article'>;
type Reported = NonNullable<Converted['losses']>[number];

export interface Loss extends Omit<Reported, 'kind'> {
  kind: Reported['kind'] | 'picture';
}

/** Adds the losses of a conversion to those of earlier ones. Each kind keeps its first example. */
export function addLosses(earlier: Loss[], { left_out, losses = [] }: Converted): Loss[] {
  const pictures: Loss[] = left_out ? [{ kind: 'picture', count: left_out, example: '' }] : [];
  const all = new Map<Loss['kind'], Loss>();
  for (const loss of [...earlier, ...pictures, ...losses]) {
    const known = all.get(loss.kind);
    all.set(loss.kind, known ? { ...known, count: known.count + loss.count } : loss);
  }
  return [...all.values()];
}
