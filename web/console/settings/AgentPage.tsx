import { useEffect, useState } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { firstName } from '../conversation/firstName';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { SetState } from '../supervise/lazyState';
import { rich } from '../ui/rich';
import { AccountState } from './AccountStatus';
import { QueuesMenu, RoleSelect, useRole } from './AgentRow';
import { AgentSignIn, PlainRow } from './AgentSignIn';
import { useEditor, useEditorState } from './editorContext';
import { Controls, TextField } from './Fields';
import { Group } from './Group';
import { t } from './locales';
import { type Agent, idOf, type Key, keyOf, kindOf, type Team } from './model/config';
import { field, takes } from './model/fields';
import { rankOf } from './model/members';
import { teamsWith, withIds } from './model/teams';
import { Gone, Page } from './Page';
import { Row } from './Row';
import { CHOICES, Searchable } from './Searchable';
import { Section } from './Section';
import { LostSkills, SkillsField } from './SkillFields';
import { useField } from './useField';
import './agents.css';

const AGENT_ID = /^agt_[0-9a-f]{32}$/;

/** The profile of one agent. */
export function AgentPage() {
  const { id = '' } = useParams();
  const editor = useEditor();
  const navigate = useNavigate();
  const { config, edits } = useEditorState();
  const key = keyOf('agent', id);
  const agent = config ? (edits.of(config, key) as Agent | undefined) : undefined;
  const [asked, setAsked] = useState('');
  useEffect(() => void editor.want({ agents: AGENT_ID.test(id) ? [id] : [] }).then(() => setAsked(id)), [editor, id]);
  if (config && !agent && asked === id) return <Gone what={t('anAgent')} to="/settings/agents" icon="user" />;
  const drop = () => {
    const teams = edits.keys.filter((k) => kindOf(k) === 'team');
    editor.each(teams, 'members', (team) => withIds((team as Team).members, new Set([id]), []));
    editor.forget(key);
    void navigate('/settings/agents');
  };
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('agents'), '/settings/agents'],
      ]}
      title={agent ? agent.name || t('newAgent') : t('agents')}
      of={key}
      loading={!agent}
      actions={
        edits.fresh.has(key) && (
          <button type="button" className="btn sm ghost" onClick={drop}>
            {t('discardNew')}
          </button>
        )
      }
    >
      {agent && <Profile key={id} of={key} agent={agent} />}
    </Page>
  );
}

function Profile({ of: key, agent }: { of: Key; agent: Agent }) {
  const { config, edits } = useEditorState();
  const self = agent.id === useLive().session.agent.id;
  const fresh = edits.fresh.has(key);
  // The next step after saving a new agent is the invitation.
  const [wasFresh] = useState(fresh);
  const role = useRole(key);
  const queues = useField(key, 'queues');
  const served = config!.queues.filter((q) => rankOf(agent, q.id) !== undefined).map((q) => q.name);
  const offers = agent.deactivated
    ? t('deactivatedNoOffers')
    : served.length === 0
      ? t('noQueueNoOffers')
      : rich(t('wouldBeOffered'), { queues: <bdi>{served.join(', ')}</bdi> });
  return (
    <>
      <Section id="profile" title={t('agentProfile')} means={fresh && t('newAgentHint')}>
        <TextField of={key} name="name" />
        <TextField of={key} name="alias" placeholder={agent.name || undefined} />
        <Controls of={key} names={['login', 'email']} />
        <Row b={role}>
          <RoleSelect of={key} />
        </Row>
        {agent.role !== 'agent' && !agent.custom_role && <Controls of={key} names={['access']} />}
        <Row b={queues} hint={offers}>
          <QueuesMenu of={key} agent={agent} who={agent.name || t('theNewAgent')} />
        </Row>
        {!fresh && !self && !agent.deactivated && allows('agent.supervise') && (
          <PlainRow label={t('agentStatus')} hint={t('agentStatusMeans')}>
            <SetState of={agent} />
          </PlainRow>
        )}
      </Section>
      {!fresh && <AgentSignIn agent={agent} open={wasFresh} />}
      <Teams of={key} />
      <Group of={key} id="agent-skills" title={field('agent', 'skills').label} names={['skills']}>
        <SkillsField of={key} />
      </Group>
      <Group
        of={key}
        id="capacity"
        title={t('limitShort')}
        names={['limit', 'ticket_limit']}
        summary={takes(agent.limit, config!.settings.limit)}
      />
      {!fresh && <Account agent={agent} self={self} />}
    </>
  );
}

/** The teams of which the agent is a member. A check box changes the team, which is saved after the agent. */
function Teams({ of: key }: { of: Key }) {
  const editor = useEditor();
  const { config, edits } = useEditorState();
  const id = idOf(key);
  const teams = teamsWith(config!, edits).filter((team) => !team.archived);
  const own = teams.filter((team) => team.members?.includes(id));
  const set = (team: Team, on: boolean) =>
    editor.set(keyOf('team', team.id), 'members', withIds(team.members, new Set([id]), on ? [id] : []));
  return (
    <Section id="teams" title={t('teams')} summary={<bdi>{own.map((team) => team.name).join(', ') || t('none')}</bdi>}>
      <div>
        <Searchable list={teams} label={t('teams')} size={CHOICES}>
          {(shown) =>
            shown.map((team) => (
              <label key={team.id} className="tick">
                <input type="checkbox" checked={own.includes(team)} onChange={(e) => set(team, e.target.checked)} />
                <bdi>{team.name}</bdi>
              </label>
            ))
          }
        </Searchable>
        {teams.length === 0 && <Link to="/settings/teams">{t('noTeamsYet')}</Link>}
      </div>
    </Section>
  );
}

/** Deactivates or activates the account. This is a change like any other and takes effect when it is saved. */
function Account({ agent, self }: { agent: Agent; self: boolean }) {
  const b = useField(keyOf('agent', agent.id), 'deactivated');
  const off = b.changed !== (b.value === true);
  const name = firstName(agent.name) || t('thisAgent');
  const means = off ? t('offMeans', { name }) : t('onMeans', { name });
  return (
    <Section
      id="account"
      title={t('accountOf')}
      open={off}
      summary={b.changed || off ? <AccountState agent={agent} /> : b.f.words(false, {})}
    >
      <PlainRow label={t(off ? 'activate' : 'deactivate')} hint={self ? `${means} ${t('yourOwnAccount')}` : means}>
        <button
          type="button"
          id={b.id}
          className={`btn sm ${off || b.changed ? '' : 'bad'}`}
          onClick={() => b.set(b.value !== true)}
        >
          {t(b.changed ? 'undo' : off ? 'activate' : 'deactivate')}
        </button>
        <p className={b.fault ? 'fault' : 'hint'} role="status">
          {b.changed && (b.fault || t(off ? 'stillOff' : 'stillOn', { name }))}
        </p>
        {agent.deactivated && <LostSkills of={keyOf('agent', agent.id)} />}
      </PlainRow>
    </Section>
  );
}
