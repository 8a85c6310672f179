import { useMemo } from 'react';
import { ruleValueText } from '../rules/auditText';
import { Vocabulary } from '../rules/vocabulary';
import { presenceWord } from '../session/me';
import { t } from '../supervise/locales';
import { Icon } from '../ui/Icon';
import { useEditorState } from './editorContext';
import { t as s } from './locales';
import { changesOf, type Entry, fieldName, INBOX, RULE, showsBefore, valueOf, type Words } from './model/audit';
import { useValueText } from './useValueText';
import './audit.css';

/** Returns the function that formats the values of settings, rules and policies. */
export function useWords(): Words {
  const { config } = useEditorState();
  const ofSettings = useValueText();
  const vocabulary = useMemo(() => config && new Vocabulary(config, []), [config]);
  return (key, name, value) => {
    if (key === INBOX) return config?.inboxes.find((one) => one.id === value)?.name ?? '';
    return key === RULE ? ruleValueText(name, value, vocabulary!) : ofSettings(key, name, value);
  };
}

/** The fields that an entry of the audit log has changed, each with its values before and after. */
export function AuditChanges({ entry }: { entry: Entry }) {
  const words = useWords();
  return (
    <ul className="audit-changes">
      {entry.state && (
        <li>
          <span className="k">{t('auditState')}</span>{' '}
          <b dir="auto">{presenceWord(entry.state.state, entry.state.reason)}</b>
        </li>
      )}
      {changesOf(entry).map((change) => (
        <li key={change.field}>
          <span className="k">{fieldName(entry, change)}</span>{' '}
          {change.secret ? (
            <span className="meta">{t('secretChanged')}</span>
          ) : (
            <span dir="auto">
              {showsBefore(entry, change) && (
                <>
                  <s>{valueOf(entry, change, change.from, words)}</s> <Icon name="arrow" className="sm" />
                  <span className="vh"> {s('becomes')} </span>{' '}
                </>
              )}
              <b>{valueOf(entry, change, change.to, words)}</b>
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
