import { useEffect, useRef, useState } from 'react';
import { number } from '../i18n';
import { useLive, useZone } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { type Source, tableOf } from './conversationTables';
import { csv, saveCsv } from './csv';
import { exportName } from './exportName';
import { grouped, MOST_ROWS, readPages } from './exportPages';
import { t } from './locales';

/** Saves a whole list of conversations as a CSV file. Meanwhile it shows the progress, and a click stops it. */
export function ExportButton({ of, label = t('exportList') }: { of: Source; label?: string }) {
  const live = useLive();
  const zone = useZone();
  const phone = usePhone();
  const [progress, setProgress] = useState<{ done: number; total: number } | null>(null);
  const running = useRef<AbortController>(null);
  useEffect(() => () => running.current?.abort(), []);
  const run = async () => {
    const { signal } = (running.current = new AbortController());
    const table = tableOf(of, live, zone);
    setProgress({ done: 0, total: 0 });
    try {
      const rows = await readPages(table.load, (done, total) => setProgress({ done, total }), signal);
      if (rows === 'partial') live.toast(t('exportPartial'), { bad: true });
      else if (rows === 'tooLong')
        live.toast(t('exportTooLong', { most: number(MOST_ROWS), command: 'parley tables' }), { bad: true });
      else if (rows !== 'stopped')
        saveCsv(
          live,
          exportName(of, live.store.state, live.now(), zone),
          csv([table.head, ...grouped(rows, table.groupBy)]),
        );
    } catch (error) {
      if (!signal.aborted) live.toast(errorText(error), { bad: true });
    }
    if (!signal.aborted) setProgress(null);
  };
  const stop = () => (running.current?.abort(), setProgress(null));
  return (
    <button type="button" className="btn sm" onClick={progress ? stop : () => void run()}>
      <Icon name={progress ? 'x' : 'down'} className="sm" />
      <span className={phone ? 'vh' : undefined}>{progress ? t('exportStop') : label}</span>
      {progress?.total ? (
        <span className="num">{t('ofMost', { n: number(progress.done), most: number(progress.total) })}</span>
      ) : null}
    </button>
  );
}
