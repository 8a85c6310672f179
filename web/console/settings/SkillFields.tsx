import { Suspense } from 'react';
import { RequirementList, SkillList } from '../skills/lazySkills';
import { levelsText, type Requirement, type Skill, skillNames, unmet } from '../skills/skills';
import { rich } from '../ui/rich';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { type Agent, type Key, keyOf, kindOf, type Topic } from './model/config';
import { rankOf } from './model/members';
import { FaultLine, useField } from './useField';

/** Returns all agents, also new ones, with the unsaved changes applied. */
function useAgents(): Agent[] {
  const { config, edits } = useEditorState();
  if (!config) return [];
  const changed = new Set(edits.keys.filter((key) => kindOf(key) === 'agent'));
  return [
    ...config.agents.filter((a) => !changed.has(keyOf('agent', a.id))),
    ...[...changed].map((key) => edits.of(config, key) as unknown as Agent),
  ];
}

/** The skills of an agent. */
export function SkillsField({ of: key }: { of: Key }) {
  const b = useField(key, 'skills');
  const names = skillNames(useAgents());
  return (
    <fieldset id={b.id} tabIndex={-1}>
      <legend className="lbl">
        {b.f.label}
        {b.changed && <span className="was"> {t('notSaved')}</span>}
      </legend>
      <Suspense>
        <SkillList value={(b.value as Skill[] | undefined) ?? []} names={names} set={b.set} />
      </Suspense>
      <FaultLine b={b} />
      <p className="hint">{b.f.doc}</p>
    </fieldset>
  );
}

/**
 * The skills that a topic requires. Only saved skills can be chosen: inboxes are saved before agents, so the server
 * would refuse the others.
 */
export function TopicSkills({ topic, set }: { topic: Topic; set: (skills: Requirement[] | undefined) => void }) {
  const { config } = useEditorState();
  const agents = useAgents();
  const names = skillNames(config?.agents ?? []);
  const required = topic.skills ?? [];
  if (names.length + required.length === 0) return null;
  const missing = unmet(
    required,
    agents.filter((a) => rankOf(a, topic.queue) !== undefined),
  );
  const queue = config?.queues.find((q) => q.id === topic.queue);
  return (
    <div className="topic-skills" role="group" aria-label={t('skillsOfTopic', { name: topic.name })}>
      <Suspense>
        <RequirementList value={required} names={names} set={(next) => set(next.length > 0 ? next : undefined)} />
      </Suspense>
      <div role="status">
        {queue && missing.length > 0 && (
          <p className="hint">
            {rich(t('noMemberHasSkills'), { queue: <bdi>{queue.name}</bdi>, skills: <bdi>{levelsText(missing)}</bdi> })}
          </p>
        )}
      </div>
    </div>
  );
}
