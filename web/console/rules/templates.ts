import { list, t } from './locales';
import type { Condition, Rule } from './rule';

const HOUR = 3_600_000;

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
    key_account: {
      on: 'started',
      any: [{ field: 'email', op: 'contains', value: '' }],
      actions: [{ do: 'set_priority', value: 'high' }],
    },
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
