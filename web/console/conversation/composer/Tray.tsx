import { useEffect, useState } from 'react';
import { size } from '../../format/clock';
import { t } from '../../i18n';
import { FileName } from '../../ui/FileName';
import { Icon } from '../../ui/Icon';
import type { Entry } from './trays';
import type { useTray } from './useTray';

/** The files attached to the message being written; this module is loaded with the first file. */
export function Tray({ tray }: { tray: ReturnType<typeof useTray> }) {
  return (
    <ul className="tray" aria-label={t('filesToSend')}>
      {tray.entries.map((e) => (
        <li key={e.id} className={`fl ${e.state === 'failed' ? 'bad' : ''}`}>
          <Face entry={e} />
          <span>
            <FileName name={e.name} className="nmx" />
            <span className="meta" role={e.state === 'failed' ? 'alert' : undefined}>
              {e.state === 'going' ? t('uploading') : e.state === 'failed' ? e.words : size(e.size)}
            </span>
          </span>
          {e.state === 'going' && <progress value={e.progress ?? 0} aria-label={e.name} />}
          {e.state === 'failed' && !e.final && (
            <button
              type="button"
              className="ib sm"
              aria-label={t('tryFileAgain', { name: e.name })}
              title={t('tryAgain')}
              onClick={() => tray.again(e)}
            >
              <Icon name="refresh" className="sm" />
            </button>
          )}
          <button
            type="button"
            className="ib sm"
            aria-label={t('removeFile', { name: e.name })}
            title={t('remove')}
            onClick={() => tray.remove(e)}
          >
            <Icon name="x" className="sm" />
          </button>
        </li>
      ))}
    </ul>
  );
}

/** A preview of an image from the local file. Files that cannot be displayed have an icon. */
function Face({ entry }: { entry: Entry }) {
  const [url, setUrl] = useState('');
  const picture = /^image\/(png|jpeg|gif|webp|avif)$/.test(entry.source?.type ?? '');
  useEffect(() => {
    if (!picture || !entry.source) return;
    const made = URL.createObjectURL(entry.source);
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [entry.source, picture]);
  if (entry.state === 'failed')
    return (
      <span className="ic">
        <Icon name="oct" />
      </span>
    );
  if (picture && url !== '') return <img src={url} alt="" onError={() => setUrl('')} />;
  return (
    <span className="ic">
      <Icon name="file" />
    </span>
  );
}
