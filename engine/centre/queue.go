package centre

import (
	"cmp"
	"time"

	"parley/engine/id"
	"parley/engine/template"
)

// Defaults of a queue's settings.
const (
	defaultPriority    = 50
	defaultOffer       = 30 * second
	defaultMisses      = 2
	defaultExclude     = 60 * second
	defaultBreakReturn = 2 * minute
	defaultReply       = 3 * minute
	defaultNextReply   = 5 * minute
	defaultGoal        = 80
)

// noAlert is the default of the thresholds on the metrics of the live dashboard (F84).
const noAlert = "no alert"

// Queues lists the settings of a queue.
var Queues = Object{Kind: "queue", ID: id.Queue, Type: "Queue", Doc: "Queue is where conversations wait.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Section: "basics", Label: "Queue name", Doc: "Shown to agents and customers. Must be unique.", TakesEffect: atOnce},
	{Name: "pool", Type: Reference, Refers: id.Pool, Must: true,
		Label: "Pool", Doc: "Queues in a pool share agents. The pool cannot be changed later.", TakesEffect: atOnce},
	{Name: "priority", Type: Number, Min: 1, Max: 100, Default: defaultPriority,
		Section: "limits", Label: "Queue priority", Unit: "1 is highest", Doc: "Agents in several queues get conversations from the lowest number first.", TakesEffect: nextWait},
	{Name: "greeting", Type: Text, Max: maxGreeting, None: "the inbox’s greeting",
		Section: "basics", Label: "Queue greeting", Hint: "Sent when a conversation starts, instead of the inbox’s greeting.", Doc: "Sent once when a conversation starts, instead of the inbox’s greeting. It can have variables and a version for each language.", TakesEffect: nextConversation},
	{Name: "strategy", Type: Choice, Since: 4, Words: []Word{
		{LongestIdle, "Longest idle", "The agent who started or ended a conversation longest ago"},
		{LeastLoaded, "Fewest conversations", "The agent with the fewest conversations"},
		{MostRoom, "Most spare capacity", "The agent with the most free slots"},
	}, None: LongestIdle, Section: "assignment", Label: "Assignment method", Doc: "Who gets the offer when several agents of the same rank are available.", TakesEffect: nextOffer},
	{Name: "order", Type: Choice, Since: 4, Words: []Word{
		{"age", "Longest wait", "The conversation that has waited longest"},
		{ByDue, "Next SLA breach", "The conversation that is closest to breaching its SLA"},
	}, None: "age", Section: "assignment", Label: "Queue order", Hint: "Which conversation is offered first among those with the same priority.", Doc: "Which conversation is offered first among those with the same priority. One without an SLA policy is due at the time in “Mark as late after”.", TakesEffect: nextWait},
	{Name: "language_skill_ms", Type: Length, Since: 4, Min: second, Max: maxRequiredFor, None: "off",
		Section: "assignment", Label: "Route by language for", Unit: "s", Hint: "Offer only to agents with the customer’s language as a skill, such as de.", Doc: "For this long, a new conversation is only offered to agents with a skill named after the code of the customer’s language, such as de. It does not apply if no member has that skill.", TakesEffect: nextConversation},
	{Name: "last_agent_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "off",
		Section: "assignment", Label: "Prefer the last agent for", Unit: "s", Hint: "Offer a returning customer’s chat to their previous agent first.", Doc: "For this long, a new chat is only offered to the agent who had the customer’s previous conversation. Others are asked immediately if that agent is not online or declines. 20 seconds is typical.", TakesEffect: nextConversation},
	{Name: "rank_wait_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "off",
		Section: "assignment", Label: "Wait for a higher rank for", Unit: "s", Hint: "Hold a chat while a higher-ranked agent is answering another offer.", Doc: "How long a chat waits for a higher-ranked agent who has capacity but has not answered another offer yet. When off, the next rank is asked immediately.", TakesEffect: nextWait},
	{Name: "offer_ms", Type: Length, Min: 5 * second, Max: 5 * minute, Default: defaultOffer,
		Section: "assignment", Label: "Offer timeout", Unit: "s", Doc: "How long an agent has to accept a conversation.", TakesEffect: nextOffer},
	{Name: "auto_accept", Type: Flag, Since: 4,
		Section: "assignment", Label: "Auto-accept", Hint: "Assign conversations without asking the agent to accept.", Doc: "Conversations are assigned without asking the agent, and the console plays a sound. If the agent does not reply in time, the conversation is still offered to others.", TakesEffect: nextOffer},
	{Name: "wrap_up_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "none",
		Section: "assignment", Label: "Wrap-up time after chats", Unit: "s", Hint: "Time for notes and labels before the agent gets the next chat.", Doc: "How long an ended chat still counts toward the agent’s capacity, to leave time for notes and labels. The agent can finish earlier.", TakesEffect: "with the next chat that ends"},
	{Name: "misses", Type: Number, Min: 1, Max: 100, Default: defaultMisses,
		Section: "assignment", Label: "Missed offers before a break", Unit: "in a row", Doc: "An agent who misses this many offers is put on a break.", TakesEffect: "with the next missed offer"},
	{Name: "max_wait_ms", Type: Length, Min: second, Max: 7 * day, None: "no limit",
		Section: "limits", Label: "Maximum wait time", Unit: "min", Hint: "End the conversation and tell the customer after this long in the queue.", Doc: "After this long in the queue, the conversation ends and the customer is told. The time restarts after a period in which nobody was available.", TakesEffect: nextWait},
	{Name: "raise_after_ms", Type: Length, Since: 4, Min: second, Max: 7 * day, None: "never",
		Section: "limits", Label: "Raise priority after", Unit: "min", Hint: "Move conversations that have waited this long to the front.", Doc: "After this wait, a conversation counts as urgent in a queue of priority 1, so that newer ones no longer pass it.", TakesEffect: nextWait},
	{Name: "service_level_goal", Type: Number, Since: 5, Min: 1, Max: 100, Default: defaultGoal,
		Section: "limits", Label: "Service level goal", Unit: "%", Hint: "The share of chats to accept within the threshold, such as 80%.", Doc: "The share of chats that an agent should accept within the threshold. The live dashboard and reports compare the service level with it.", TakesEffect: atOnce},
	{Name: "service_level_ms", Type: Length, Since: 5, Min: second, Max: 7 * day, None: "same as “Mark as late after”",
		Section: "limits", Label: "Service level threshold", Unit: "s", Hint: "Chats accepted within this time meet the service level. Does not affect routing.", Doc: "A chat counts as answered in time if it has waited at most this long. The threshold has no effect on routing, and a change does not affect past chats.", TakesEffect: atOnce},
	{Name: "reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, Default: defaultReply,
		Section: "limits", Label: "Mark as late after", Unit: "min", Hint: "Flags waiting customers. Also the default for reply times and the service level threshold.", Doc: "How long a customer may wait for an agent or a reply before the live dashboard shows the conversation as late. If set, it is also the default for the first reply time, the next reply time and the service level threshold.", TakesEffect: atOnce},
	{Name: "first_reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, CanBeOff: true, Default: defaultReply,
		Section: "limits", Label: "First reply time before reassignment", Unit: "min", Hint: "If the agent has not replied by then, colleagues are offered the conversation.", Doc: "How long an agent has for the first reply after taking a conversation, in business hours. The agent is warned at half time. When it is breached, the live dashboard shows the conversation, and other agents with capacity are offered it. If it is empty and “Mark as late after” is set, that time applies.", TakesEffect: atOnce},
	{Name: "next_reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, CanBeOff: true, Default: defaultNextReply,
		Section: "limits", Label: "Next reply time before reassignment", Unit: "min", Doc: "Like the first reply time, for every later reply.", TakesEffect: atOnce},
	{Name: "resolve_ms", Type: Length, Since: 3, Min: minute, Max: 28 * day, CanBeOff: true, None: "no limit",
		Section: "limits", Label: "Resolution time", Unit: "h", Hint: "The live dashboard flags conversations that are not resolved within this time.", Doc: "The time from the start of a conversation until it is resolved, in business hours. The live dashboard shows a breach. The time restarts if the customer comes back later.", TakesEffect: atOnce},
	{Name: "limit", Type: Number, Min: 1, Max: maxHeld, None: "no limit",
		Section: "limits", Label: "Agent capacity in this queue", Unit: "per agent", Hint: "The most conversations from this queue that one agent handles at once.", Doc: "The most conversations from this queue that one agent handles at once. The agent’s own capacity still applies.", TakesEffect: atOnce},
	{Name: "exclude_ms", Type: Length, Min: second, Max: hour, Default: defaultExclude,
		Section: "assignment", Label: "Offer again after", Unit: "s", Hint: "How long before an agent is offered a declined conversation again.", Doc: "How long before an agent who declined a conversation is offered it again. After a missed offer, it is at most 10 seconds.", TakesEffect: "with the next offer that is declined or missed"},
	{Name: "break_return_ms", Type: Length, Min: second, Max: day, Default: defaultBreakReturn,
		Section: "gone", Label: "Wait for an agent on a break", Unit: "s", Hint: "How long a returning customer waits for their agent before others are asked.", Doc: "How long a returning customer waits for their agent to end a break before other agents are asked.", TakesEffect: "with the next returning customer"},
	{Name: "inactive_ms", Type: Length, Since: 4, Min: 10 * second, Max: day, None: "never",
		Section: "silent", Label: "Customer inactivity timeout", Unit: "min", Hint: "Set the chat to pending and free the agent’s capacity after this time.", Doc: "If the customer does not answer the agent’s last message within this time, the chat becomes pending and no longer counts toward capacity. It returns to the agent when the customer writes.", TakesEffect: nextReply},
	{Name: "reminder", Type: Text, Since: 4, Max: maxGreeting, None: "none", Valid: func(s string) bool { return template.Unknown(s) == "" },
		Section: "silent", Label: "Inactivity reminder", Hint: "Sent to the customer halfway through the inactivity timeout.", Doc: "Sent to the customer halfway through the inactivity timeout, and never without one. It can have variables and a version for each language.", TakesEffect: nextReply},
	{Name: "agent_lost", Type: Choice, Words: []Word{
		{"requeue", "Return to the queue", "Immediately if the customer needs a reply, otherwise with their next message"},
		{"on_next_message", "Return on the next message", "They stay with the agent until the customer writes"},
		{"keep", "Keep with the agent", "They wait for the agent, however long it takes"},
	}, None: "requeue", Section: "gone", Label: "When an agent disconnects", Doc: "What happens to the conversations of an agent who disconnects or signs out.", TakesEffect: "with the next disconnected agent"},
	{Name: "pull_beyond_limit", Type: Flag,
		Section: "assignment", Label: "Allow picking over capacity", Doc: "Agents at capacity can still pick conversations from the list. Offers never exceed capacity.", TakesEffect: atOnce},
	{Name: "fallback", Type: Reference, Since: 3, Refers: id.Queue, None: "none", Section: "gone", Label: "Fallback queue",
		Hint: "Takes this queue’s conversations while it has no members.", Doc: "Takes this queue’s conversations while it has no members. Choose one when the last member leaves, or when you merge two queues.", TakesEffect: atOnce},
	{Name: "pull_only", Type: Flag, Since: 3,
		Section: "assignment", Label: "Manual assignment", Doc: "Conversations are not offered. Agents pick them from the list.", TakesEffect: "immediately, except for open offers"},
	{Name: "required_attributes", Type: List, Since: 3, Max: 50, Unique: true, None: "none",
		Section: "assignment", Label: "Required to resolve", Hint: "Attributes that agents must fill in before they resolve a conversation.", Doc: "Keys of the attributes that a conversation must have before an agent can resolve it.", TakesEffect: atOnce},
	{Name: "hours", Type: Opening, Since: 3, None: "always open",
		Section: "hours", Label: "Business hours", Hint: "When the queue is open, including holidays.", Doc: "The weekly opening hours of the queue, with holidays and other exceptions. Outside these hours, customers leave a message.", TakesEffect: atOnce},
	{Name: "max_waiting", Type: Number, Since: 3, Min: 1, Max: 100_000, None: "no limit",
		Section: "limits", Label: "Maximum queue size", Hint: "When this many wait, new customers are treated as if nobody were available.", Doc: "While this many conversations wait, the queue is full, and “When nobody is available” applies to new customers.", TakesEffect: atOnce},
	{Name: "overflow", Type: Overflow, Since: 4, Max: maxOverflowSteps, None: "none",
		Section: "overflow", Label: "Overflow", Hint: "Move waiting chats to another queue.", Doc: "Moves waiting chats to another queue, where they keep their waiting time. The first matching step applies. A step is skipped while its queue is closed, full or unstaffed.", TakesEffect: nextWait},
	{Name: "nobody", Type: Choice, Since: 3, Words: []Word{
		{Wait, "Wait in the chat", "The message stays in the chat until an agent replies"},
		{Ticket, "Leave a ticket", "The customer leaves a ticket and gets the reply by e-mail"},
	}, None: Wait, Section: "hours", Label: "When nobody is available", Doc: "What customers can do while the queue is closed, full or unstaffed.", TakesEffect: atOnce},
	{Name: "alert_waiting", Type: Number, Since: 4, Min: 1, Max: 100_000, None: noAlert,
		Section: "alerts", Label: "Queue size alert", Doc: "Alert supervisors when at least this many chats are waiting.", TakesEffect: atOnce},
	{Name: "alert_wait_ms", Type: Length, Since: 4, Min: second, Max: day, None: noAlert,
		Section: "alerts", Label: "Wait time alert", Unit: "min", Doc: "Alert supervisors when a chat has waited this long for an agent.", TakesEffect: atOnce},
	{Name: "alert_accepting", Type: Number, Since: 4, Min: 1, Max: 100_000, None: noAlert,
		Section: "alerts", Label: "Agents online alert", Doc: "Alert supervisors when fewer members are online while the queue is open.", TakesEffect: atOnce},
	{Name: "alert_service_level", Type: Number, Since: 4, Min: 1, Max: 100, None: noAlert,
		Section: "alerts", Label: "Service level alert", Unit: "%", Doc: "Alert supervisors when today’s service level is below this, from the fifth chat on.", TakesEffect: atOnce},
	{Name: "alert_abandoned", Type: Number, Since: 4, Min: 1, Max: 100, None: noAlert,
		Section: "alerts", Label: "Abandonment rate alert", Unit: "%", Doc: "Alert supervisors when today’s abandonment rate reaches this, from the fifth chat on.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Since: 4,
		Section: "basics", Label: "Archive queue", Hint: "Retire the queue and keep its past conversations.", Doc: "Retires the queue and keeps its past conversations. An archived queue can have no members, and no inbox or other queue can route to it.", TakesEffect: atOnce},
}}

// The values of the setting strategy.
const (
	LongestIdle = "longest_idle"
	LeastLoaded = "least_loaded"
	MostRoom    = "most_room"
)

// ByDue is the value of the setting order for the least time left.
const ByDue = "due"

// What customers can do while nobody is available: the values of the setting nobody.
const (
	Wait   = "wait"
	Ticket = "ticket"
)

// OfferLease returns how long an agent has to accept an offer.
func (q *Queue) OfferLease() time.Duration { return or(q.GetOfferMs(), defaultOffer) }

// MissesAllowed returns the number of consecutive lapsed offers after which an agent is put on a break.
func (q *Queue) MissesAllowed() int {
	if q.GetMisses() > 0 {
		return int(q.GetMisses())
	}
	return defaultMisses
}

// MaxWait returns the longest wait, or 0 if there is no limit.
func (q *Queue) MaxWait() time.Duration { return or(q.GetMaxWaitMs(), 0) }

// ReplyLimit returns how long a customer may wait for an agent or an answer before the conversation counts as late.
func (q *Queue) ReplyLimit() time.Duration { return or(q.GetReplyMs(), defaultReply) }

// ServiceLevelThreshold returns the longest wait that counts as in time for the service level.
func (q *Queue) ServiceLevelThreshold() time.Duration {
	return or(cmp.Or(q.GetServiceLevelMs(), q.GetReplyMs()), defaultReply)
}

// ServiceLevelTarget returns the goal of the service level in percent.
func (q *Queue) ServiceLevelTarget() int32 { return cmp.Or(q.GetServiceLevelGoal(), defaultGoal) }

// ReplyTarget returns how long an agent has for the first reply in a conversation, or for a further one (T20); 0 = there is no limit.
func (q *Queue) ReplyTarget(first bool) time.Duration {
	own, byDefault := q.GetNextReplyMs(), defaultNextReply
	if first {
		own, byDefault = q.GetFirstReplyMs(), defaultReply
	}
	if own == Off {
		return 0
	}
	return or(cmp.Or(own, q.GetReplyMs()), byDefault)
}

// ResolveTarget returns how long a conversation may take until it is resolved; 0 = there is no limit.
func (q *Queue) ResolveTarget() time.Duration { return or(q.GetResolveMs(), 0) }

// ExcludeFor returns how long an agent who has declined a conversation or let its offer lapse is not offered that conversation
// again.
func (q *Queue) ExcludeFor() time.Duration { return or(q.GetExcludeMs(), defaultExclude) }

// BreakReturn returns how long a returning conversation waits for an owner who is on a break (T15).
func (q *Queue) BreakReturn() time.Duration { return or(q.GetBreakReturnMs(), defaultBreakReturn) }

// WrapUp returns how long an agent's capacity stays in use after a live conversation has ended; 0 = there is no wrap-up.
func (q *Queue) WrapUp() time.Duration { return or(q.GetWrapUpMs(), 0) }

// InactiveAfter returns how long a customer may be silent before the conversation is parked (T23); 0 = there is no limit.
func (q *Queue) InactiveAfter() time.Duration { return or(q.GetInactiveMs(), 0) }

// Rank returns the queue's priority (1 = first).
func (q *Queue) Rank() int32 {
	if q.GetPriority() > 0 {
		return q.GetPriority()
	}
	return defaultPriority
}
