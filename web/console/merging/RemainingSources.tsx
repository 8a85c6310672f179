import type { Row } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive } from '../session/context';
import type { Live } from '../session/live';
import { t } from './locales';

/** Each conversation costs a request, because rows of lists do not name their sources. */
const MOST_READS = 50;

/** Returns the numbers of the sources, also along chains, that are not selected themselves. */
async function sourcesOf(live: Live, selected: readonly string[]) {
  const seen = new Set(selected);
  const numbers: number[] = [];
  let complete = true;
  let reads = 0;
  for (const conv of seen) {
    if (++reads > MOST_READS) return { numbers, complete: false };
    const view = await live.command('view', { conv }).catch(() => undefined);
    complete &&= view !== undefined;
    for (const source of view?.row.merged ?? []) {
      if (!seen.has(source.conv)) numbers.push(source.number);
      seen.add(source.conv);
    }
  }
  return { numbers, complete };
}

/** Warns that deleting or erasing conversations leaves those that were merged into them. */
export function RemainingSources({ rows }: { rows: readonly Pick<Row, 'conv'>[] }) {
  const live = useLive();
  const [selected] = useState(() => rows.map(({ conv }) => conv));
  const [{ numbers, complete }, setFound] = useState({ numbers: [] as number[], complete: true });
  useEffect(() => void sourcesOf(live, selected).then(setFound), [live, selected]);
  if (complete && numbers.length === 0) return null;
  const names = numbers.map((number) => `#${number}`).concat(complete ? [] : ['…']);
  return (
    <p className="t-warn" role="status">
      {numbers.length > 0 ? t('mergedRemain', { numbers: names.join(', ') }) : t('mergedMayRemain')}
    </p>
  );
}
