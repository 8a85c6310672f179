import { useState } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Empty } from '../ui/Placeholders';
import { useEditor, useEditorState } from './editorContext';
import { TextField } from './Fields';
import { Find, named } from './Find';
import { Group } from './Group';
import { t } from './locales';
import { idOf, keyOf } from './model/config';
import { field } from './model/fields';
import { teamsWith } from './model/teams';
import { Gone, Page } from './Page';
import { nameFirst } from './reveal';
import { Section } from './Section';
import { TeamAgents } from './TeamAgents';
import { Unsaved } from './Unsaved';
import { useMentionedAgents } from './useShownAgents';
import { useValueText } from './useValueText';

/** Rows of a page. */
const PAGE = 50;

/** The list of teams. */
export function TeamsPage() {
  const editor = useEditor();
  const navigate = useNavigate();
  const words = useValueText();
  const { config, edits } = useEditorState();
  const [text, setText] = useState('');
  const teams = config ? teamsWith(config, edits) : [];
  const { shown, pager } = usePaged(named(teams, text), PAGE, t('teams'), { reset: text });
  useMentionedAgents(shown.map((team) => team.supervisors));
  const label = (name: string) => (name === 'archived' ? t('archivedColumn') : field('team', name).label);
  const add = () => {
    const key = editor.begin('team', { name: '' });
    nameFirst(key);
    void navigate(`/settings/teams/${idOf(key)}`);
  };
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('teams')}
      full
      actions={
        <button type="button" className="btn sm" onClick={add}>
          <Icon name="plus" className="sm" />
          {t('newTeam')}
        </button>
      }
    >
      {teams.length > PAGE && (
        <div className="row">
          <Find label={t('findTeam')} text={text} set={setText} />
          {pager}
        </div>
      )}
      {teams.length === 0 ? (
        <Empty icon="user" title={t('noTeamsYet')}>
          {t('whatIsTeam')}
        </Empty>
      ) : (
        <div className="tblwrap" tabIndex={0} role="region" aria-label={t('teams')}>
          <table className="tbl blocks">
            <thead>
              <tr>
                {['name', 'members', 'supervisors', 'archived'].map((name) => (
                  <th key={name} scope="col">
                    {label(name)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map((team) => {
                const key = keyOf('team', team.id);
                return (
                  <tr key={key}>
                    <td>
                      <Link className="q-name" to={`/settings/teams/${team.id}`}>
                        <span className="cut" dir="auto">
                          {team.name || t('newTeam')}
                        </span>
                      </Link>
                      <Unsaved of={key} />
                    </td>
                    <td className="num" data-of={label('members')}>
                      {number(team.members?.length ?? 0)}
                    </td>
                    {(['supervisors', 'archived'] as const).map((name) => (
                      <td key={name} data-of={label(name)}>
                        <bdi>{words(key, name, team[name])}</bdi>
                      </td>
                    ))}
                  </tr>
                );
              })}
            </tbody>
          </table>
        </div>
      )}
    </Page>
  );
}

/** The page of one team. */
export function TeamPage() {
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const key = keyOf('team', useParams().id);
  const of = config && edits.of(config, key);
  if (config && !of) return <Gone what={t('aTeam')} to="/settings/teams" icon="user" />;
  const drop = () => (editor.forget(key), void navigate('/settings/teams'));
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('teams'), '/settings/teams'],
      ]}
      title={String(of?.name || t('newTeam'))}
      of={key}
      actions={
        edits.fresh.has(key) && (
          <button type="button" className="btn sm ghost" onClick={drop}>
            {t('discardNew')}
          </button>
        )
      }
    >
      <Section id="basics" title={t('basics')}>
        <TextField of={key} name="name" />
      </Section>
      <TeamAgents key={key} of={key} />
      {!edits.fresh.has(key) && (
        <Group of={key} id="archive" title={field('team', 'archived').label} names={['archived']} />
      )}
    </Page>
  );
}
