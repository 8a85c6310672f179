import { useState } from 'react';
import { agentsFor } from '../conversation/mentions';
import { t as main } from '../i18n';
import { allows } from '../session/role';
import { useTeams } from '../session/useTeams';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Action, Sheet, SheetTitle } from '../ui/Sheet';
import { DisplayLinks } from './DisplayLinks';
import { t } from './locales';
import type { Scope } from './useScope';

/** More teams have pages, and a search. */
const PAGE = 8;

interface Props {
  scope: Scope | undefined;
  /** null: all queues. */
  show: (team: string | null) => void;
}

/** Says whose figures the wall shows, and chooses a team. */
export function ScopeButton({ scope, show }: Props) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="btn sm" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <bdi className="cut">{scope?.name ?? main('allQueues')}</bdi>
        <Icon name="cdown" className="sm" />
      </button>
      {open && <ScopeSheet scope={scope} show={(team) => (setOpen(false), show(team))} close={() => setOpen(false)} />}
    </>
  );
}

function ScopeSheet({ scope, show, close }: Props & { close: () => void }) {
  const teams = useTeams();
  const [text, setText] = useState('');
  const { shown, pager } = usePaged(agentsFor(teams, text.trim()), PAGE, t('teamWall'), { reset: text });
  return (
    <Sheet label={t('teamWall')} close={close}>
      <SheetTitle text={t('teamWall')} close={close} />
      <p className="meta">{t(teams.length > 0 ? 'teamWallMeans' : 'noTeams')}</p>
      <div className="wteams">
        {teams.length > PAGE && (
          <input
            type="search"
            className="in"
            aria-label={t('searchTeams')}
            placeholder={t('searchTeams')}
            value={text}
            onChange={(e) => setText(e.target.value)}
          />
        )}
        <ul className="actions">
          <Action icon="wall" on={!scope} run={() => show(null)}>
            {main('allQueues')}
          </Action>
          {shown.map(({ id, name, supervised }) => (
            <Action key={id} icon="user" on={scope?.team === id} run={() => show(id)}>
              <bdi>{name}</bdi> {supervised && <span className="meta">{t('yourTeam')}</span>}
            </Action>
          ))}
        </ul>
        {pager}
      </div>
      {allows('display.manage') && <DisplayLinks scope={scope} />}
    </Sheet>
  );
}
