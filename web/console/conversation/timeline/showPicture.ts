import type { FileRef } from '@parley/client';
import { openGallery } from '../../../kit/gallery';
import { locale } from '../../i18n';
import type { Live } from '../../session/live';
import { fetchBlob } from './blobs';

/** Shows a picture large, and leads to the others of the conversation. */
export function showPicture(live: Live, conv: string, first: FileRef): void {
  void openGallery({
    language: locale(),
    first,
    conv,
    connection: live.connection,
    unsent: () => [...live.outbox.of(conv), ...live.notes.of(conv)],
    load: (file) => fetchBlob(live.access, conv, file),
  });
}
