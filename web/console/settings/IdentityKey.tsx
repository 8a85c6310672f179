import { useState } from 'react';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useEditor, useEditorState } from './editorContext';
import { Copy } from './Install';
import { t } from './locales';

const SHORTEST = 32;
const WHY = {
  no_key: 'tokenNoKey',
  malformed: 'tokenMalformed',
  algorithm: 'tokenAlgorithm',
  key: 'tokenKey',
  signature: 'tokenSignature',
  audience: 'tokenAudience',
  issuer: 'tokenIssuer',
  expired: 'tokenExpired',
  not_yet: 'tokenNotYet',
  too_long: 'tokenTooLong',
  claims: 'tokenClaims',
} as const;

interface Said {
  bad: boolean;
  words: string;
}

/**
 * The key with which the site signs who its visitor is: it can be set and tested, but the server never sends it. It is
 * saved at once.
 */
export function IdentityKey({ inbox }: { inbox: string }) {
  const live = useLive();
  const editor = useEditor();
  const { config } = useEditorState();
  const [key, setKey] = useState('');
  const [made, setMade] = useState(false);
  const [said, setSaid] = useState<Said | null>(null);
  const [busy, setBusy] = useState(false);
  const kind = config?.identities?.[inbox];

  const save = async (value: string) => {
    const set = value.trim().startsWith('{');
    if (value && !set && new TextEncoder().encode(value.trim()).length < SHORTEST)
      return setSaid({ bad: true, words: t('identityKeyWrong') });
    setBusy(true);
    try {
      await live.connection.call('put_identity_key', {
        inbox,
        ...(value && { [set ? 'keys' : 'secret']: value.trim() }),
      });
      setKey('');
      setMade(false);
      setSaid({ bad: false, words: t(value ? 'identityKeySaved' : 'identityKeyRemoved') });
      void editor.load();
    } catch (error) {
      setSaid({
        bad: true,
        words: (error as { code?: string }).code === 'invalid' ? t('identityKeyWrong') : errorText(error),
      });
    }
    setBusy(false);
  };
  const make = () => {
    setKey(btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(SHORTEST)))));
    setMade(true);
    setSaid(null);
  };

  return (
    <>
      <div className="wide">
        <label className="lbl" htmlFor="identity-key">
          {t('identityKey')}
        </label>
        <p className="hint">
          {t(kind === 'secret' ? 'identityHasSecret' : kind === 'keys' ? 'identityHasKeys' : 'identityHasNone')}
        </p>
        <textarea
          id="identity-key"
          className="in area"
          rows={2}
          dir="ltr"
          spellCheck={false}
          autoComplete="off"
          value={key}
          aria-invalid={said?.bad ? true : undefined}
          aria-describedby="identity-said"
          onChange={(e) => (setKey(e.target.value), setMade(false), setSaid(null))}
        />
        <p id="identity-said" className={said?.bad ? 'fault' : 'hint'} role="status">
          {said?.words ?? t(made ? 'identityCopyIt' : 'identityKeyHint')}
        </p>
        <div className="row">
          <button type="button" className="btn sm" disabled={busy || key.trim() === ''} onClick={() => void save(key)}>
            {t('identitySave')}
          </button>
          {made ? (
            <Copy text={key} what={t('identityTheKey')} />
          ) : (
            <button type="button" className="btn sm" onClick={make}>
              {t('identityMake')}
            </button>
          )}
          {kind && (
            <button type="button" className="btn sm bad" disabled={busy} onClick={() => void save('')}>
              {t('identityRemove')}
            </button>
          )}
        </div>
      </div>
      <TestToken inbox={inbox} />
    </>
  );
}

function TestToken({ inbox }: { inbox: string }) {
  const live = useLive();
  const [token, setToken] = useState('');
  const [said, setSaid] = useState<Said | null>(null);
  const test = async () => {
    try {
      const { accepted, why, id = '', name } = await live.connection.call('test_identity', { inbox, token });
      setSaid({
        bad: !accepted,
        words: accepted ? t('tokenAccepted', { who: name ? `${name} (${id})` : id }) : t(WHY[why!] ?? 'tokenClaims'),
      });
    } catch (error) {
      setSaid({ bad: true, words: errorText(error) });
    }
  };
  return (
    <div className="wide">
      <label className="lbl" htmlFor="identity-token">
        {t('tokenTest')}
      </label>
      <div className="row">
        <input
          id="identity-token"
          className="in"
          dir="ltr"
          spellCheck={false}
          autoComplete="off"
          value={token}
          aria-describedby="token-said"
          onChange={(e) => (setToken(e.target.value), setSaid(null))}
          onKeyDown={(e) => e.key === 'Enter' && (e.preventDefault(), void test())}
        />
        <button type="button" className="btn sm" disabled={token.trim() === ''} onClick={() => void test()}>
          {t('tokenTry')}
        </button>
      </div>
      <p id="token-said" className={said?.bad ? 'fault' : 'hint'} role="status">
        {said?.words ?? t('tokenHint')}
      </p>
    </div>
  );
}
