import './refused.css';
import type { WireError } from '@parley/client';
import { ban, refresh } from '../kit/icons';
import { format } from './format';
import { Icon } from './icon';
import { refusedText } from './refusedTexts';
import type { Session } from './session';

/** Refusals that the visitor is told about. */
const OWN: Record<string, 'banned' | 'signIn'> = { banned: 'banned', identity_required: 'signIn' };

/** Explains why the server refused the connection and what the visitor can do. It shows no error codes. */
export function Refused({ error, session }: { error: WireError; session: Session }) {
  // A server that cannot read our messages has been upgraded since this frame was loaded.
  const kind = error.code === 'broken_frames' ? 'old' : (OWN[error.code] ?? 'gone');
  const end = error.details?.until;
  return (
    <div class="pad refused">
      <span class="av anon" aria-hidden="true">
        <Icon of={kind === 'old' ? refresh : ban} />
      </span>
      <h2>{refusedText(`${kind}Title`)}</h2>
      <p>
        {typeof end === 'number'
          ? refusedText('bannedUntil', { time: format({ dateStyle: 'medium', timeStyle: 'short' }).format(end) })
          : refusedText(`${kind}Text`)}
      </p>
      <button
        class="btn"
        type="button"
        onClick={() => (kind === 'old' ? session.reload() : session.connection.start())}
      >
        {kind === 'old' ? refusedText('loadAgain') : refusedText('lookAgain')}
      </button>
    </div>
  );
}
