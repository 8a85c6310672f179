import { Fragment, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { number } from '../i18n';
import { useLoaded } from '../integrations/useLoaded';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { MAX_NAME, skillKey } from '../skills/skills';
import { Avatar } from '../ui/Avatar';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { LevelSelect, NameBox } from './BulkGroups';
import { useEditor, useEditorState } from './editorContext';
import { Find } from './Find';
import { count, t } from './locales';
import { PAGE } from './model/agentPage';
import { type Agent, keyOf } from './model/config';
import { agentsWith } from './model/members';
import { levelOf, type SkillUse, skillUses, USUAL_LEVEL, withLevel } from './model/skills';
import { Page } from './Page';
import { pathOf, RULE_PAGES } from './paths';
import { Searchable } from './Searchable';
import { Section } from './Section';
import { useAgentPage } from './useAgentPage';
import { FaultLine, useField } from './useField';
import { useLoadAgents } from './useShownAgents';
import './agents.css';

const query = (skill: string) => `?${new URLSearchParams({ skill })}`;

/** The list of skills, or the one that the address names. A skill is only a name, which exists while it is used. */
export function SkillsPage() {
  const { connection } = useLive();
  const { config, edits } = useEditorState();
  const [params, setParams] = useSearchParams();
  const name = params.get('skill')?.trim().slice(0, MAX_NAME);
  const { value } = useLoaded(async () => (allows('report.read') ? connection.call('rules', {}) : undefined), '');
  const uses = config ? skillUses(config, edits, value?.rules) : [];
  if (name) {
    const use = uses.find((one) => skillKey(one.name) === skillKey(name));
    return <SkillPage key={name} use={use ?? { name, agents: 0, topics: [], rules: [], queues: [] }} />;
  }
  return (
    <Page crumbs={[[t('settings'), '/settings']]} title={t('skillsPage')} full>
      <div className="agent-tools">
        <div className="agent-filters">
          <span className="meta grow">{t('whatIsSkill')}</span>
          <NameBox label={t('newSkill')} most={MAX_NAME} add={(skill) => setParams({ skill })} />
        </div>
      </div>
      {uses.length === 0 ? (
        <Empty icon="tag" title={t('noSkillsYet')}>
          {t('skillNeedsAgent')}
        </Empty>
      ) : (
        <Searchable list={uses} label={t('skillsPage')}>
          {(shown) => (
            <div className="tblwrap" tabIndex={0} role="region" aria-label={t('skillsPage')}>
              <table className="tbl blocks skill-table">
                <thead>
                  <tr>
                    <th scope="col">{t('name')}</th>
                    <th scope="col">{t('agents')}</th>
                    <th scope="col">{t('skillRequiredBy')}</th>
                  </tr>
                </thead>
                <tbody>
                  {shown.map((use) => (
                    <tr key={use.name}>
                      <td>
                        <Link className="q-name" to={query(use.name)}>
                          <span className="cut" dir="auto">
                            {use.name}
                          </span>
                        </Link>
                      </td>
                      <td className="num" data-of={t('agents')}>
                        {use.agents > 0 ? number(use.agents) : <span className="t-warn">{t('nobodyHasSkill')}</span>}
                      </td>
                      <td data-of={t('skillRequiredBy')}>
                        <RequiredBy use={use} />
                      </td>
                    </tr>
                  ))}
                </tbody>
              </table>
            </div>
          )}
        </Searchable>
      )}
    </Page>
  );
}

function RequiredBy({ use: { topics, rules, queues } }: { use: SkillUse }) {
  const links = [
    ...topics.map(({ inbox, topic }) => ({
      to: pathOf(keyOf('inbox', inbox.id), 'topics'),
      text: t('requiredByTopic', { topic, inbox: inbox.name }),
    })),
    ...rules.map(({ id, name }) => ({
      to: `${RULE_PAGES.rule}/${id}`,
      text: t('requiredByRule', { name: name ?? '' }),
    })),
    ...queues.map(({ id, name }) => ({ to: pathOf(keyOf('queue', id)), text: t('requiredByQueue', { name }) })),
  ];
  if (links.length === 0) return <span className="meta">{t('requiredByNothing')}</span>;
  return (
    <span className="required-by">
      {links.map(({ to, text }, i) => (
        <Fragment key={i}>
          <Link to={to} dir="auto">
            {text}
          </Link>{' '}
        </Fragment>
      ))}
    </span>
  );
}

/** What requires one skill, and the agents who have it. */
function SkillPage({ use }: { use: SkillUse }) {
  const editor = useEditor();
  const load = useLoadAgents();
  const { config, edits } = useEditorState();
  const [text, setText] = useState('');
  const { shown, pager, total, loading } = useAgentPage({ text, skill: use.name }, t('agents'));
  const give = async (id: string) => {
    if (!(await load({ agents: [id] }))) return;
    editor.each([keyOf('agent', id)], 'skills', (a) =>
      withLevel((a as Agent).skills, use.name, levelOf(a, use.name) ?? USUAL_LEVEL),
    );
  };
  const finder = useAgentSearch('', (id) => void give(id));
  const others = config ? agentsWith(config, edits).filter((a) => !a.deactivated && !levelOf(a, use.name)) : [];
  const required = use.topics.length + use.rules.length + use.queues.length > 0;
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('skillsPage'), '/settings/skills'],
      ]}
      title={use.name}
      loading={loading}
    >
      <Section id="required" title={t('skillRequiredBy')} means={t('requireSkillWhere')}>
        <div>
          <RequiredBy use={use} />
          <p className="hint t-warn" role="status">
            {required && use.agents === 0 && t('requiredWithoutAgents')}
          </p>
        </div>
      </Section>
      <Section
        id="holders"
        title={t('agents')}
        means={use.agents > 0 ? count('nAgents', use.agents) : t('skillNeedsAgent')}
      >
        <div>
          {(total > PAGE || text !== '') && (
            <div className="list-tools">
              <Find label={t('findAgent')} text={text} set={setText} />
              {pager}
            </div>
          )}
          <ul className="mems">
            {shown.map((a) => (
              <Holder key={a.id} agent={a} skill={use.name} />
            ))}
          </ul>
          {finder.sheet}
          <div className="addmems">
            <select
              className="in addmem"
              aria-label={t('giveSkill')}
              value=""
              onChange={(e) => finder.change(e.target.value)}
            >
              <option value="">{t('giveSkill')}…</option>
              {(finder.search.length > 0 ? finder.search : others).map((a) => (
                <option key={a.id} value={a.id} dir="auto">
                  {a.name}
                </option>
              ))}
            </select>
            <Link className="many" to={`/settings/agents${use.agents > 0 ? query(use.name) : ''}`}>
              {t('changeManyAgents')}
            </Link>
          </div>
        </div>
      </Section>
    </Page>
  );
}

/** An agent who has the skill. One who loses it stays in the list until the change is saved. */
function Holder({ agent, skill }: { agent: Agent; skill: string }) {
  const b = useField(keyOf('agent', agent.id), 'skills');
  const level = levelOf(agent, skill);
  const [first] = useState(level ?? USUAL_LEVEL);
  const put = (to: number | null) => b.set(withLevel(agent.skills, skill, to));
  const { name } = agent;
  return (
    <li className={`mem of-skill ${level ? '' : 'out'}`}>
      <Avatar id={agent.id} name={name} size={24} />
      <Link className="cut" dir="auto" title={name} to={`/settings/agents/${agent.id}`}>
        {name}
      </Link>
      <div>
        {b.changed && <span className="was">{t('notSaved')}</span>}
        <FaultLine b={b} />
      </div>
      {level ? <LevelSelect label={t('levelOfAgent', { name })} level={level} set={put} /> : <span />}
      <button
        type="button"
        className="ib sm"
        aria-label={level ? t('takeOutName', { name }) : t('keepName', { name })}
        title={t(level ? 'remove' : 'keep')}
        onClick={() => put(level ? null : first)}
      >
        <Icon name={level ? 'x' : 'refresh'} className="sm" />
      </button>
    </li>
  );
}
