import { list, t } from './locales';
import type { Condition, Policy, Rule } from './rule';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

const is = (field: string, value: string): Condition => ({ field, op: 'is', value });

/** Tickets have the style messaging, but these templates are not meant for them. */
const closeAfter = (after_ms?: number, ...also: Condition[]): Omit<Rule, 'name'> => ({
  on: 'status',
  after_ms,
  all: [is('status', 'resolved'), is('kind', 'live'), ...also],
  actions: [{ do: 'set_status', value: 'closed' }],
});

/** Returns the most common rules by their names in addresses. Values that depend on the centre are left empty. */
export function templates(): Map<string, Rule> {
  const rules: Record<string, Omit<Rule, 'name'>> = {
    key_account: {
      on: 'started',
      any: [{ field: 'email', op: 'contains', value: '' }],
      actions: [{ do: 'set_priority', value: 'high' }],
    },
    vip_label: {
      on: 'started',
      all: [is('customer_label', '')],
      actions: [{ do: 'set_priority', value: 'high' }],
    },
    auto_close: {
      on: 'status',
      after_ms: 72 * HOUR,
      all: [is('status', 'pending')],
      actions: [{ do: 'set_status', value: 'resolved' }],
    },
    proactive: {
      on: 'visit',
      after_ms: 30_000,
      all: [is('open_hours', 'true')],
      actions: [{ do: 'reply', value: t('templatePageText') }],
    },
    close_at_once: closeAfter(undefined, is('channel', 'web')),
    close_after_hours: closeAfter(2 * HOUR, is('channel', 'web')),
    close_after_days: closeAfter(96 * HOUR),
    keyword: {
      on: 'customer_message',
      any: [{ field: 'text', op: 'contains', value: '' }],
      actions: [{ do: 'add_label', value: '' }],
    },
    out_of_hours: {
      on: 'started',
      all: [is('open_hours', 'false'), { field: 'status', op: 'is_not', value: 'bot' }],
      actions: [{ do: 'reply', value: t('templateClosedText') }],
    },
    handover_out_of_hours: {
      on: 'status',
      all: [is('open_hours', 'false'), is('status', 'new')],
      actions: [{ do: 'reply', value: t('templateClosedText') }],
    },
    proactive_page: {
      on: 'visit',
      after_ms: 20_000,
      all: [{ field: 'page', op: 'contains', value: '' }, is('open_hours', 'true')],
      actions: [{ do: 'reply', value: t('templatePageText') }],
    },
    proactive_closed: {
      on: 'visit',
      after_ms: 60_000,
      all: [is('open_hours', 'false')],
      actions: [{ do: 'reply', value: t('templateLeaveMessageText') }],
    },
    language: { on: 'started', all: [is('language', '')], actions: [{ do: 'transfer', value: '' }] },
    reminder: {
      on: 'status',
      after_ms: 24 * HOUR,
      all: [is('status', 'pending')],
      actions: [{ do: 'reply', value: t('templateReminderText') }],
    },
    bad_rating: { on: 'rated', all: [is('score', 'bad')], actions: [{ do: 'notify', value: 'supervisors' }] },
    escalate: {
      on: 'target_missed',
      actions: [
        { do: 'set_priority', value: 'urgent' },
        { do: 'notify', value: 'supervisors' },
      ],
    },
  };
  return new Map(Object.entries(rules).map(([id, rule]) => [id, { name: list('ruleTemplates')[id]!, ...rule }]));
}

/** Returns the most common policies by their names in addresses. Each can be saved as it is. */
export function policyTemplates(): Map<string, Policy> {
  const policies: Record<string, Omit<Policy, 'name'>> = {
    vip: {
      any: [is('priority', 'high'), is('priority', 'urgent')],
      first_reply_ms: MINUTE,
      next_reply_ms: 2 * MINUTE,
      resolve_ms: 4 * HOUR,
    },
    chats: { all: [is('kind', 'live')], first_reply_ms: 2 * MINUTE, next_reply_ms: 5 * MINUTE },
    tickets: { all: [is('kind', 'ticket')], first_reply_ms: 4 * HOUR, next_reply_ms: 8 * HOUR, resolve_ms: 24 * HOUR },
  };
  return new Map(
    Object.entries(policies).map(([id, policy]) => [id, { name: list('policyTemplates')[id]!, ...policy }]),
  );
}
