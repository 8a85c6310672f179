import type { FileRef } from '@parley/client';
import { useEffect, useState } from 'react';
import { isPicture } from '../../../kit/picture';
import { size } from '../../format/clock';
import { t } from '../../i18n';
import { useLive } from '../../session/context';
import { errorText } from '../../session/errorText';
import { FileName } from '../../ui/FileName';
import { Icon } from '../../ui/Icon';
import { loadWithRetry } from '../../ui/loadWithRetry';
import { blobOf, fetchBlob } from './blobs';

/** The files of a message: images as thumbnails, others as rows. */
export function Files({ conv, files }: { conv: string; files: FileRef[] }) {
  return (
    <div className="pics">
      {files.map((f) =>
        isPicture(f) ? <Picture key={f.hash} conv={conv} file={f} /> : <FileRow key={f.hash} conv={conv} file={f} />,
      )}
    </div>
  );
}

/**
 * Returns the size of a thumbnail, which is known before the image is loaded: 72 to 160 pixels wide and 72 to 120
 * pixels high.
 */
export function reserve({ width, height }: FileRef): { width: number; height: number } {
  const w = width && width > 0 ? width : 4;
  const h = height && height > 0 ? height : 3;
  const scale = Math.min(160 / w, 120 / h);
  return {
    width: Math.round(Math.min(160, Math.max(72, w * scale))),
    height: Math.round(Math.min(120, Math.max(72, h * scale))),
  };
}

function useBlob(conv: string, file: FileRef) {
  const live = useLive();
  const [url, setUrl] = useState(() => blobOf(conv, file));
  const [problem, setProblem] = useState('');
  useEffect(() => {
    if (url) return;
    let gone = false;
    fetchBlob(live.access, conv, file).then(
      (u) => gone || setUrl(u),
      (e: unknown) => gone || setProblem(errorText(e)),
    );
    return () => {
      gone = true;
    };
  }, [conv, file, url, live]);
  return { url, problem };
}

function Picture({ conv, file }: { conv: string; file: FileRef }) {
  const live = useLive();
  const { url, problem } = useBlob(conv, file);
  const [broken, setBroken] = useState(false);
  if (problem || broken) return <FileRow conv={conv} file={file} problem={problem} />;
  const open = () =>
    void loadWithRetry(() => import('./showPicture')).then(
      (m) => m.showPicture(live, conv, file),
      () => {},
    );
  return (
    <button
      type="button"
      className="pic"
      style={reserve(file)}
      aria-label={t('picture', { name: file.name })}
      title={file.name}
      onClick={open}
    >
      {url ? <img src={url} alt="" onError={() => setBroken(true)} /> : <Icon name="file" className="lg" />}
    </button>
  );
}

function kind(file: FileRef): string {
  const ext = /\.([a-z0-9]{1,5})$/i.exec(file.name)?.[1] ?? file.type.split('/')[1] ?? t('file');
  return `${ext.toLocaleUpperCase()}, ${size(file.size)}`;
}

export function FileRow({ conv, file, problem = '' }: { conv: string; file: FileRef; problem?: string }) {
  return (
    <span className={`fl ${problem ? 'bad' : ''}`}>
      <span className="ic">
        <Icon name="file" />
      </span>
      <span className="grow">
        <FileName name={file.name} className="nmx" />
        <span className="meta">{problem || kind(file)}</span>
      </span>
      <Save conv={conv} file={file} />
    </span>
  );
}

/**
 * Downloads a file. The access token must not appear in an address, so the content is fetched first and saved through
 * a local link.
 */
function Save({ conv, file }: { conv: string; file: FileRef }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    try {
      const a = document.createElement('a');
      a.href = await fetchBlob(live.access, conv, file);
      a.download = file.name;
      a.click();
    } catch (error) {
      live.toast(`${file.name}: ${errorText(error)}`, { bad: true });
    } finally {
      setBusy(false);
    }
  };
  return (
    <button
      type="button"
      className="ib sm"
      aria-label={t('downloadFile', { name: file.name })}
      title={t('download')}
      disabled={busy}
      onClick={() => void save()}
    >
      <Icon name="down" />
    </button>
  );
}
