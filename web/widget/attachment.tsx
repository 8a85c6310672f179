import { download, type FileRef } from '@parley/client';
import { useEffect, useState } from 'preact/hooks';
import { clip } from '../kit/conversationIcons';
import { oct } from '../kit/icons';
import { isPicture } from '../kit/picture';
import { save } from '../kit/save';
import { bytes } from './amounts';
import { useEffectEvent } from './hooks';
import { t } from './i18n';
import { FileName } from './filename';
import { Icon } from './icon';
import type { Session } from './session';

const WIDEST = 220;
const HIGHEST = 200;

interface Props {
  session: Session;
  file: FileRef;
}

export function Attachment(props: Props) {
  return isPicture(props.file) ? <Picture {...props} /> : <Row {...props} />;
}

/** Reserves the space of an image before it is loaded, so that nothing moves when it appears. */
function Picture({ session, file }: Props) {
  const conv = session.current;
  const [src, setSrc] = useState('');
  const [failed, setFailed] = useState(false);
  const load = useEffectEvent(() => {
    if (!conv) return;
    const abort = new AbortController();
    let url = '';
    download(session.access, conv, file, abort.signal).then(
      (blob) => setSrc((url = URL.createObjectURL(new Blob([blob], { type: file.type })))),
      () => abort.signal.aborted || setFailed(true),
    );
    return () => {
      abort.abort();
      if (url) URL.revokeObjectURL(url);
    };
  });
  useEffect(() => load(), [conv, file.hash]);
  if (failed) return <Row session={session} file={file} />;
  const { width, height } = fitted(file);
  function open(event: MouseEvent): void {
    if (!conv || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    void import('./pictures').then(
      (m) => m.showPicture(session, conv, file),
      () => window.open(src, '_blank', 'noopener'),
    );
  }
  return (
    <a
      class="pic"
      href={src || undefined}
      target="_blank"
      rel="noopener"
      onClick={open}
      style={{ width: `${width}px`, height: `${height}px` }}
    >
      {src ? (
        <img src={src} alt={file.name} width={width} height={height} onError={() => setFailed(true)} />
      ) : (
        <span class="vh">{t('picture', { name: file.name })}</span>
      )}
    </a>
  );
}

function fitted({ width = 160, height = 120 }: FileRef): { width: number; height: number } {
  const scale = Math.min(1, WIDEST / width, HIGHEST / height);
  return { width: Math.max(48, Math.round(width * scale)), height: Math.max(36, Math.round(height * scale)) };
}

function Row({ session, file }: Props) {
  const [state, setState] = useState<'ready' | 'loading' | 'failed'>('ready');
  async function load(): Promise<void> {
    if (!session.current) return;
    setState('loading');
    try {
      const blob = await download(session.access, session.current, file);
      save(file.name, new Blob([blob], { type: 'application/octet-stream' }));
      setState('ready');
    } catch {
      setState('failed');
    }
  }
  const detail = state === 'failed' ? t('notLoaded') : state === 'loading' ? t('loading') : bytes(file.size);
  return (
    <button
      type="button"
      class="filerow"
      onClick={() => void load()}
      aria-label={t('download', { name: file.name, size: detail })}
    >
      <span class="tile">{state === 'failed' ? <Icon of={oct} /> : <Icon of={clip} />}</span>
      <FileName name={file.name} />
      <span class="meta">{detail}</span>
    </button>
  );
}
