import { post, type Refusal } from '@parley/client';
import { useEffect, useState } from 'react';
import { size } from '../format/clock';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { t as s } from '../settings/locales';
import { Sheet } from '../ui/Sheet';
import { t } from './locales';
import { picture } from './markdown';
import { onEnter } from './onEnter';

export const PICTURE_TYPES = ['image/png', 'image/jpeg', 'image/gif', 'image/webp'];

const MAX_BYTES = 10 << 20;

interface Props {
  file: File;
  insert: (markdown: string) => void;
  close: () => void;
}

/** Uploads a picture, and asks for its description meanwhile. */
export function PictureSheet({ file, insert, close }: Props) {
  const { url, progress = 0, name, error, retry } = useUpload(file);
  const [description, setDescription] = useState('');
  const submit = () => name && insert(picture(name, description));
  const refused = Boolean(error) && !retry;
  return (
    <Sheet label={t('insertPicture')} close={close} className="article-sheet">
      <h2>{t('insertPicture')}</h2>
      {url && !refused && <img src={url} alt="" />}
      <p className="meta">
        <bdi>{file.name}</bdi> · {size(file.size)}
      </p>
      {error ? (
        <p className="t-bad" role="alert">
          {error}
        </p>
      ) : (
        <progress aria-label={t('pictureUpload')} value={name ? 1 : progress} />
      )}
      {!refused && (
        <label>
          <span className="lbl">{t('articleDescription')}</span>
          <input
            className="in"
            data-first
            dir="auto"
            value={description}
            onChange={(e) => setDescription(e.target.value)}
            onKeyDown={onEnter(submit)}
          />
          <span className="hint">{t('pictureDescriptionMeans')}</span>
        </label>
      )}
      <div className="row">
        {!refused && (
          <button type="button" className="btn pri" disabled={!name && !retry} onClick={retry ?? submit}>
            {retry ? s('tryAgain') : t('insertPicture')}
          </button>
        )}
        <button type="button" className="btn" onClick={close}>
          {t('cancelArticle')}
        </button>
      </div>
    </Sheet>
  );
}

interface Upload {
  /** The picture as a data URL. */
  url?: string;
  /** From 0 to 1. */
  progress?: number;
  /** The name under which the server has stored the picture. */
  name?: string;
  error?: string;
  /** Is set if another attempt can help. */
  retry?: (() => void) | undefined;
}

function useUpload(file: File): Upload {
  const { access, store } = useLive();
  const [upload, setUpload] = useState<Upload>({});
  const limit = Math.min(MAX_BYTES, store.state.limits.file_bytes);
  let unfit = '';
  if (!PICTURE_TYPES.includes(file.type)) unfit = t('pictureRefused');
  else if (file.size > limit) unfit = t('pictureTooLarge', { limit: size(limit) });

  useEffect(() => {
    if (unfit) return undefined;
    const abort = new AbortController();
    async function send() {
      try {
        const url = await dataURL(file);
        if (abort.signal.aborted) return;
        setUpload({ url });
        const body = { content: url.slice(url.indexOf(',') + 1) };
        const report = (progress: number) => setUpload({ url, progress });
        const answer = await post(access, 'upload_article_picture', body, abort.signal, report);
        setUpload({ url, name: answer.picture });
      } catch (failure) {
        if (abort.signal.aborted) return;
        const { said, again } = refusal(failure);
        if ((failure as Refusal).code === 'file_refused') setUpload({ error: t('pictureRefused') });
        else setUpload({ error: said, retry: again ? () => void send() : undefined });
      }
    }
    void send();
    return () => abort.abort();
  }, [access, file, unfit]);
  return unfit ? { error: unfit } : upload;
}

function dataURL(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(reader.result as string));
    reader.addEventListener('error', () => reject(reader.error));
    reader.readAsDataURL(file);
  });
}
