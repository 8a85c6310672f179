/** The groups of the page of a queue with their settings. The pool is chosen only for a new queue. */
export const QUEUE_GROUPS = {
  basics: ['name'],
  hours: ['hours'],
  overflow: ['overflow'],
  serviceLevel: ['service_level_goal', 'service_level_ms'],
  assignment: [
    'pull_only',
    'strategy',
    'order',
    'priority',
    'raise_after_ms',
    'auto_accept',
    'offer_ms',
    'misses',
    'exclude_ms',
    'last_agent_ms',
    'rank_wait_ms',
    'language_skill_ms',
  ],
  replies: ['reply_ms', 'first_reply_ms', 'next_reply_ms', 'resolve_ms'],
  limits: ['max_waiting', 'max_wait_ms', 'nobody', 'limit', 'pull_beyond_limit'],
  greeting: ['greeting'],
  gone: ['agent_lost', 'break_return_ms'],
  silent: ['inactive_ms', 'reminder'],
  alerts: ['alert_waiting', 'alert_wait_ms', 'alert_accepting', 'alert_service_level', 'alert_abandoned'],
  advanced: ['wrap_up_ms', 'required_attributes', 'fallback', 'archived'],
} as const;

/** The groups of the page of the centre with their settings. */
export const CENTRE_GROUPS = {
  basics: ['name', 'zone'],
  limits: ['limit', 'ticket_limit'],
  breaks: ['break_reasons', 'call_wrap_up_ms'],
  access: ['open_conversations', 'invitation_inbox'],
  graces: ['agent_grace_ms', 'customer_grace_ms'],
} as const;
