import { download, type FileRef } from '@parley/client';
import { useState } from 'react';
import { useReplyTarget } from '../conversation/composer/replyTarget';
import { Files } from '../conversation/timeline/Files';
import { perform } from '../keyboard/KeyListener';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import './side.css';

/** The files of a third party's e-mail. An agent who can reply can pass each of them on to the customer. */
export function ThirdPartyFiles({ conv, files }: { conv: string; files: FileRef[] }) {
  const reply = useReplyTarget(useLiveState((s) => s.current));
  return files.map((file) => (
    <div key={file.hash} className="side-attachment">
      <Files conv={conv} files={[file]} />
      {reply && <AttachToReply from={conv} to={reply.conv} file={file} />}
    </div>
  ));
}

/** The file is added as an upload, so the limits of the channel apply, and `from` can be a merged conversation. */
function AttachToReply({ from, to, file }: { from: string; to: string; file: FileRef }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const attach = async () => {
    if (busy) return;
    perform('reply');
    if (live.trays.of(to).some((entry) => entry.mode === 'reply' && entry.file?.hash === file.hash)) return;
    setBusy(true);
    try {
      const content = await download(live.access, from, file);
      live.trays.add(to, 'reply', [new File([content], file.name, { type: file.type })], live.drafts.fileOrigin(to));
    } catch (error) {
      live.toast(`${file.name}: ${errorText(error)}`, { bad: true });
    } finally {
      setBusy(false);
    }
  };
  return (
    <button
      type="button"
      className="btn sm"
      aria-label={`${t('sideAttach')}: ${file.name}`}
      aria-busy={busy}
      onClick={() => void attach()}
    >
      <Icon name="clip" className="sm" />
      {t('sideAttach')}
    </button>
  );
}
