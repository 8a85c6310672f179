import { download, type FileRef } from '@parley/client';
import { openGallery } from '../kit/gallery';
import type { Session } from './session';
import { i18n } from './i18n';

/** Shows a picture as large as the chat, and leads to the others of the conversation. */
export async function showPicture(session: Session, conv: string, first: FileRef): Promise<void> {
  const urls = new Map<string, Promise<string>>();
  const load = (file: FileRef) => {
    const url =
      urls.get(file.hash) ??
      download(session.access, conv, file).then((blob) => URL.createObjectURL(new Blob([blob], { type: file.type })));
    urls.set(file.hash, url);
    return url;
  };
  await openGallery({
    language: i18n.locale,
    first,
    conv,
    connection: session.connection,
    unsent: () => session.outbox.of(conv),
    load,
    back: session.host.mode.phone,
  });
  for (const url of urls.values()) void url.then(URL.revokeObjectURL, () => {});
}
