import { useCallback } from 'react';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { byId, type Key, kindOf, type Member, type Thing, thing } from './model/config';
import { field } from './model/fields';
import { fieldNames } from './model/form';
import { stepsText } from './model/overflow';

/** Returns a function that formats the value of a field, with names in place of identifiers. */
export function useValueText(): (key: Key, name: string, value: unknown) => string {
  const { config, edits } = useEditorState();
  return useCallback(
    (key, name, value) => {
      if (!config) return '';
      const queue = (id: string) =>
        (edits.of(config, `queue ${id}`) as { name?: string } | undefined)?.name ?? t('none');
      if (name === 'queue' || name === 'fallback') return queue(String(value));
      if (name === 'overflow') return stepsText(value, queue);
      if (name === 'proactive_agent') return config.agents.find((a) => a.id === value)?.name ?? t('theCentreWord');
      if (name === 'invitation_inbox') return config.inboxes.find((i) => i.id === value)?.name ?? t('none');
      if (name === 'pool') return config.pools.find((pool) => pool.id === value)?.name ?? t('none');
      if (name === 'custom_role') return config.roles?.find((role) => role.id === value)?.name ?? t('none');
      if (name === 'bot') return config.bots?.find((bot) => bot.id === value)?.name ?? t('noBot');
      if (name === 'queues')
        return (
          ((value as Member[] | undefined) ?? []).map((m) => `${queue(m.queue)} ${m.rank || 1}`).join(', ') || t('none')
        );
      if (/^(form|ticket)(_form|_required)?$/.test(name)) {
        // An empty list is the edited value, or else the one that the edit replaces.
        const edited = edits.of(config, key);
        const inbox = (edited?.[name] as string[] | undefined)?.length ? thing(config, key) : edited;
        return fieldNames(name, value as string[] | undefined, inbox ?? {}, config.attributes).join(', ') || t('none');
      }
      if (name === 'required_attributes')
        return (
          ((value as string[] | undefined) ?? [])
            .map((k) => config.attributes.find((a) => a.key === k)?.name ?? k)
            .join(', ') || t('none')
        );
      if (kindOf(key) === 'team' && Array.isArray(value))
        return value.map((id: string) => byId(config.agents).get(id)?.name ?? id).join(', ') || t('none');
      if (name === 'logo' && value) return t('newLogo');
      return field(kindOf(key), name).words(value, (edits.of(config, key) ?? {}) as Thing);
    },
    [config, edits],
  );
}
