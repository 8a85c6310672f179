import { t as assistant } from '../../assistant/locales';
import { t as bots } from '../../bots/locales';
import { durationText } from '../../format/units';
import { t as panels } from '../../panels/locales';
import { t as signIn } from '../../signin/locales';
import { t as webhooks } from '../../webhooks/locales';
import { t } from '../locales';

const ofIntegrations = () => ({
  name: t('name'),
  url: webhooks('webhookUrl'),
  disabled: webhooks('webhookDisabled'),
  events: webhooks('webhookEvents'),
  notes: webhooks('webhookNotes'),
  timeout_ms: bots('botTimeout'),
  'model.url': assistant('modelUrl'),
  'model.key': assistant('modelKey'),
  'assistant.model': assistant('modelName'),
  'assistant.instructions': assistant('assistantInstructions'),
  'assistant.max_turns': assistant('maxTurns'),
  'assistant.daily_tokens': assistant('dailyTokens'),
  'assistant.max_tokens': assistant('maxTokens'),
  'assistant.extra_body': assistant('extraBody'),
  'assistant.helps_agents': assistant('helpsAgents'),
  tools: assistant('assistantTools'),
});

const LABELS: Record<string, () => Record<string, string>> = {
  webhook: ofIntegrations,
  bot: ofIntegrations,
  panel: () => ({ ...ofIntegrations(), name: panels('panelName') }),
  sign_in: () => ({
    second_factor_roles: signIn('secondFactorRoles'),
    issuer: signIn('ssoIssuer'),
    client_id: signIn('ssoClientId'),
    client_secret: signIn('ssoClientSecret'),
    scopes: signIn('ssoScopes'),
    domain: signIn('ssoDomain'),
    max_session_ms: signIn('ssoMaxSession'),
    enabled: signIn('ssoEnabled'),
    create_accounts: signIn('ssoCreates'),
    link_by_user_name: signIn('ssoLinksByName'),
    required: signIn('ssoRequired'),
    emergency_administrator: signIn('emergencyAdministrator'),
    groups_claim: signIn('groupsClaim'),
    mappings: signIn('providerGroups'),
  }),
};

const TOOL_FIELDS = {
  description: 'toolDescription',
  url: 'toolUrl',
  parameters: 'toolParameters',
  public: 'toolPublic',
  changes: 'toolChanges',
  approval: 'toolApproval',
} as const;

/** Labels a field such as `tools.refund.approval`. */
function toolLabel(path: string): string | undefined {
  const [list, name = '', field = ''] = path.split('.');
  if (list !== 'tools' || !(field in TOOL_FIELDS)) return undefined;
  return assistant('fieldOfTool', { name, field: assistant(TOOL_FIELDS[field as keyof typeof TOOL_FIELDS]) });
}

/** Returns the label that a field of an integration or of the sign-in has in its form. */
export const integrationLabel = (kind: string | undefined, name: string): string | undefined =>
  LABELS[kind ?? '']?.()[name] ?? toolLabel(name);

/** Formats a value of such a field. `other` is the other side of its change, because a switch that is off has no value. */
export function integrationValue(name: string, value: unknown, other: unknown): string {
  if (typeof (value ?? other) === 'boolean') return t(value ? 'yes' : 'no');
  if (value === undefined) return t('none');
  if (name === 'events' && value === '*') return webhooks('allEvents');
  return name.endsWith('_ms') ? durationText(Number(value)) : String(value);
}
