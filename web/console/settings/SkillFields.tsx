import { Suspense, useMemo } from 'react';
import { useLiveState } from '../session/context';
import { RequirementList, SkillList } from '../skills/lazySkills';
import { skillsText, type Requirement, type Skill, skillNames, unmet } from '../skills/skills';
import { rich } from '../ui/rich';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { type Agent, idOf, type Key, kindOf, type Queue, type Topic } from './model/config';
import { rankOf } from './model/members';
import { Row } from './Row';
import { useField } from './useField';
import { useShownAgents } from './useShownAgents';

/** The agents who have skills, with the unsaved changes applied, and the names of the saved skills. */
interface SkillHolders {
  agents: readonly Agent[];
  savedNames: readonly string[];
}

/** Returns the same object until an agent changes, so that typing in another field does not search all agents. */
export function useSkillHolders(): SkillHolders {
  const { config, edits, membersOf } = useEditorState();
  const saved = config?.agents;
  const ofCentre = useLiveState((s) => (membersOf ? s.properties?.skills : undefined));
  const edited = JSON.stringify(
    edits.keys.flatMap((key) => (config && kindOf(key) === 'agent' && edits.of(config, key)) || []),
  );
  return useMemo(() => {
    const changed = JSON.parse(edited) as Agent[];
    const ids = new Set(changed.map((a) => a.id));
    const all = [...(saved ?? []).filter((a) => !ids.has(a.id)), ...changed];
    return { agents: all.filter((a) => a.skills?.length), savedNames: ofCentre ?? skillNames(saved ?? []) };
  }, [saved, edited, ofCentre]);
}

/** Returns the required skills that no member of a queue has. */
const lacking = (required: readonly Requirement[] | undefined, queue: string, agents: readonly Agent[]) =>
  required?.length
    ? unmet(
        required,
        agents.filter((a) => rankOf(a, queue) !== undefined),
      )
    : [];

const lackText = (queue: Queue, missing: readonly Requirement[]) =>
  rich(t('noMemberHasSkills'), { queue: <bdi>{queue.name}</bdi>, skills: <bdi>{skillsText(missing)}</bdi> });

/** Warns about the topics that an agent could take as saved, and that nobody can take after the changes. */
export function LostSkills({ of: key }: { of: Key }) {
  const { agents } = useSkillHolders();
  const { config, edits, membersOf } = useEditorState();
  const saved = edits.objects.has(key) && config?.agents.find((a) => a.id === idOf(key));
  const takes = (agent: Agent, { skills, queue }: Topic) => lacking(skills, queue, [agent]).length === 0;
  const lost =
    config && saved
      ? config.inboxes
          .flatMap((inbox) => inbox.topics ?? [])
          .filter((topic) => takes(saved, topic) && !takes(edits.of(config, key) as Agent, topic))
      : [];
  useShownAgents({ membersOf: lost.map((topic) => topic.queue) });
  const warnings = lost.flatMap(({ skills, queue: id }) => {
    const missing = (membersOf?.includes(id) ?? true) ? lacking(skills, id, agents) : [];
    const queue = config?.queues.find((q) => q.id === id);
    return queue && missing.length > 0 ? [[`${id} ${skillsText(missing)}`, lackText(queue, missing)] as const] : [];
  });
  return [...new Map(warnings)].map(([name, text]) => (
    <p key={name} className="t-warn">
      {text}
    </p>
  ));
}

/** The skills of an agent. */
export function SkillsField({ of: key }: { of: Key }) {
  const b = useField(key, 'skills');
  const { agents, savedNames } = useSkillHolders();
  const large = useEditorState().membersOf !== undefined;
  const names = useMemo(
    () => [...new Set([...(large ? savedNames : []), ...skillNames(agents)])],
    [large, savedNames, agents],
  );
  return (
    <Row b={b} group below titled>
      <Suspense>
        <SkillList value={(b.value as Skill[] | undefined) ?? []} names={names} set={b.set} />
      </Suspense>
      <div role="status">{!b.of.deactivated && <LostSkills of={key} />}</div>
    </Row>
  );
}

/**
 * The skills that a topic requires. Only saved skills can be chosen: inboxes are saved before agents, so the server
 * would refuse the others.
 */
export function TopicSkills({
  topic,
  holders: { agents, savedNames: names },
  set,
}: {
  topic: Topic;
  holders: SkillHolders;
  set: (skills: Requirement[] | undefined) => void;
}) {
  const { config, membersOf } = useEditorState();
  const required = topic.skills ?? [];
  useShownAgents({ membersOf: required.length > 0 && topic.queue ? [topic.queue] : [] });
  const loaded = membersOf?.includes(topic.queue) ?? true;
  const missing = useMemo(() => lacking(topic.skills, topic.queue, agents), [topic.skills, topic.queue, agents]);
  if (names.length + required.length === 0) return null;
  const queue = config?.queues.find((q) => q.id === topic.queue);
  return (
    <div className="topic-skills" role="group" aria-label={t('skillsOfTopic', { name: topic.name })}>
      <Suspense>
        <RequirementList value={required} names={names} set={(next) => set(next.length > 0 ? next : undefined)} />
      </Suspense>
      <div role="status">
        {queue && loaded && missing.length > 0 && <p className="hint">{lackText(queue, missing)}</p>}
      </div>
    </div>
  );
}
