import { Link } from 'react-router';
import type { components } from '../../client/gen/api';
import { AssistantTrial } from '../assistant/AssistantTrial';
import { t as assistantText } from '../assistant/locales';
import { Attempts } from '../integrations/Attempts';
import { IntegrationsPage } from '../integrations/IntegrationsPage';
import { Manage } from '../integrations/Manage';
import { withoutPassword } from '../integrations/withoutPassword';
import { useSubscription } from '../session/useSubscription';
import { useEditorState } from '../settings/editorContext';
import { t as settingsText } from '../settings/locales';
import { BotForm } from './BotForm';
import { t } from './locales';

type Bot = components['schemas']['Bot'];

/** The bots, and for each its settings, its inboxes, its latest requests and its credentials. */
export function BotsPage() {
  const bots = useSubscription('bots', {});
  return (
    <IntegrationsPage
      path="/settings/bots"
      help="integrate/bots"
      texts={{ title: settingsText('botsPage'), hint: t('botsHint'), create: t('newBot'), none: t('noBots') }}
      subscription={bots}
      entries={(list) => list.bots}
      summary={(bot) => <Summary bot={bot} />}
      form={({ entry, saved }) => <BotForm bot={entry} saved={saved} />}
      details={({ id, name, model, tools = [] }, events) => (
        <>
          {model && <AssistantTrial id={id} hasTools={tools.length > 0} />}
          <Inboxes bot={id} />
          <Manage id={id} name={name} secret={!model || tools.length > 0} token={!model} {...events} />
          {!model && <Attempts id={id} testable />}
        </>
      )}
    />
  );
}

const useInboxes = (bot: string | undefined) =>
  useEditorState().config?.inboxes.filter((inbox) => inbox.bot === bot) ?? [];

function Summary({ bot }: { bot: Bot }) {
  const names = useInboxes(bot.id).map((inbox) => inbox.name);
  return (
    <>
      <bdi className="meta">
        {bot.model ? `${assistantText('assistant')}: ${bot.model.name}` : withoutPassword(bot.url)}
      </bdi>
      <bdi className="meta">{names.join(', ') || t('botWithoutInbox')}</bdi>
      {bot.helps_agents && <span className="chip">{assistantText('helpsAgents')}</span>}
      {bot.disabled && <span className="chip">{t('botDisabled')}</span>}
    </>
  );
}

/** The inboxes in which a bot answers. It is chosen in their settings. */
function Inboxes({ bot }: { bot: string }) {
  const inboxes = useInboxes(bot);
  return (
    <section className="integration-part" aria-label={t('botInboxes')}>
      <h2>{t('botInboxes')}</h2>
      {inboxes.length === 0 && <p className="hint">{t('botWithoutInbox')}</p>}
      <div className="row" style={{ flexWrap: 'wrap' }}>
        {inboxes.map(({ id, name }) => (
          <Link key={id} className="btn sm" to={`/settings/inboxes/${id}/work`} dir="auto">
            {name}
          </Link>
        ))}
        <Link className="btn sm ghost" to="/settings/inboxes">
          {t('chooseBotInbox')}
        </Link>
      </div>
    </section>
  );
}
