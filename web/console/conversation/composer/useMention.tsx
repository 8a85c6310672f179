import type { Named } from '@parley/client';
import type { RefObject } from 'react';
import { t } from '../../i18n';
import { useLive, useLiveState } from '../../session/context';
import { useAgents } from '../../session/useAgents';
import { useTeams } from '../../session/useTeams';
import { Avatar } from '../../ui/Avatar';
import { agentsFor, atWord } from '../mentions';
import type { Draft } from './useDraft';
import { useSuggestions } from './useSuggestions';

/** At most this many colleagues are suggested; more letters find the others. */
const SHOWN = 8;

/** Suggests colleagues and teams after an "@" in a note, until a name is complete. */
export function useMention(
  box: RefObject<HTMLTextAreaElement | null>,
  draft: Pick<Draft, 'text' | 'change'>,
  note: boolean,
) {
  const self = useLive().session.agent.id;
  const agents = useLiveState((s) => s.centre?.agents) ?? [];
  const teams = useTeams();
  const find = (word: string) => {
    const found = agentsFor<Named>([...agents, ...teams], word)
      .filter((a) => a.id !== self)
      .slice(0, SHOWN);
    // Enter sends a note that ends with a whole name, unless the name is all that has been written.
    const complete = found.length === 1 && found[0]!.name === word;
    return complete && box.current?.value.trim() !== `@${word}` ? [] : found;
  };
  const suggestions = useSuggestions(box, draft, { word: atWord, find, text: (a) => a.name, before: 0 }, note);
  useAgents(suggestions.word ? { text: suggestions.word } : null);
  return suggestions;
}

export function Colleagues({ id, list, at, pick }: Pick<ReturnType<typeof useMention>, 'id' | 'list' | 'at' | 'pick'>) {
  return (
    <ul className="pop emolist" role="listbox" id={id} aria-label={t('agents')}>
      {list.map((a, i) => (
        // Prevents the press from taking the focus from the text field.
        <li
          key={a.id}
          role="option"
          id={`${id}-${i}`}
          aria-selected={i === at}
          onPointerDown={(p) => (p.preventDefault(), pick(a))}
        >
          <Avatar id={a.id} name={a.name} size={24} />
          <bdi className="cut">{a.name}</bdi>
          {a.id.startsWith('tem_') && <span className="meta">{t('team')}</span>}
        </li>
      ))}
    </ul>
  );
}
