import './refused.css';
import { NEW, type WireError } from '@parley/client';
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

/**
 * Stands in place of the form of an archived inbox, or of the text field of one of its closed conversations. A visitor
 * who was already writing can copy the text.
 */
export function Archived({ session }: { session: Session }) {
  const { conv } = session;
  const draft = session.drafts.get(conv?.conv ?? NEW);
  return (
    <div class={conv ? 'foot refused' : 'pad refused'}>
      {!conv && (
        <>
          <span class="av anon" aria-hidden="true">
            <Icon of={ban} />
          </span>
          <h2>{refusedText('archivedTitle')}</h2>
        </>
      )}
      <p role="status">{refusedText('archivedText')}</p>
      {draft && (
        <label>
          <span class="lbl">{refusedText('unsent')}</span>
          <textarea class="in" dir="auto" rows={3} readOnly value={draft} />
        </label>
      )}
    </div>
  );
}
