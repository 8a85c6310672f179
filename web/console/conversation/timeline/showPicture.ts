import { type FileRef, Thread } from '@parley/client';
import { filesOf } from '../../../kit/files';
import { openGallery } from '../../../kit/gallery';
import { isPicture } from '../../../kit/picture';
import { locale } from '../../i18n';
import type { Live } from '../../session/live';
import { fetchBlob } from './blobs';

/** Shows a picture large, and leads to the others of the conversation. */
export function showPicture(live: Live, conv: string, first: FileRef): void {
  const all = new Thread(live.connection, conv).whole().then((events) => filesOf(events).filter(isPicture));
  void openGallery({ language: locale(), first, all, load: (file) => fetchBlob(live.access, conv, file) });
}
