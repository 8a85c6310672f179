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

// noAlert is the default of the thresholds on the figures of the wall (F84).
const noAlert = "no alert"

// Queues lists the settings of a queue.
var Queues = Object{Kind: "queue", ID: id.Queue, Type: "Queue", Doc: "Queue is where conversations wait.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Section: "basics", Label: "Name", Doc: "Name of the queue, as agents and customers read it. No two queues have the same.", TakesEffect: atOnce},
	{Name: "pool", Type: Reference, Refers: id.Pool, Must: true,
		Label: "Pool", Doc: "Queues of one pool share agents. A queue stays in its pool.", TakesEffect: atOnce},
	{Name: "priority", Type: Number, Min: 1, Max: 100, Default: defaultPriority,
		Section: "limits", Label: "Priority", Unit: "1 is first", Doc: "Which queue comes first for agents who serve several: the one with the lowest number.", TakesEffect: nextWait},
	{Name: "greeting", Type: Text, Max: maxGreeting, None: "the inbox’s",
		Section: "basics", Label: "Greeting", Doc: "Sent once, as soon as the conversation begins, in place of the inbox’s greeting. It can have variables and a version for each language.", TakesEffect: nextConversation},
	{Name: "strategy", Type: Choice, Since: 4, Words: []Word{
		{LongestIdle, "Longest idle", "The agent who has gone longest without beginning or ending a conversation"},
		{LeastLoaded, "Fewest conversations", "The agent who holds the fewest conversations"},
		{MostRoom, "Most free slots", "The agent who can take the most further conversations"},
	}, None: LongestIdle, Section: "assignment", Label: "Offer first to", Doc: "Which agent is asked when several of the same rank can take a conversation.", TakesEffect: nextOffer},
	{Name: "order", Type: Choice, Since: 4, Words: []Word{
		{"age", "Longest wait", "The conversation that has waited longest"},
		{ByDue, "Least time left", "The conversation whose reply is due first by its service level policy"},
	}, None: "age", Section: "assignment", Label: "Serve first", Doc: "Which of the waiting conversations with the same priority is offered first. One without a policy is due after “Reply within”.", TakesEffect: nextWait},
	{Name: "language_skill_ms", Type: Length, Since: 4, Min: second, Max: maxRequiredFor, None: "not required",
		Section: "assignment", Label: "Require the customer’s language for", Unit: "s", Doc: "How long a new conversation is only offered to agents with a skill that is named like the code of the customer’s language, such as de. It does not apply if no member has that skill.", TakesEffect: nextConversation},
	{Name: "last_agent_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "off",
		Section: "assignment", Label: "Last agent first for", Unit: "s", Doc: "How long a new chat is only offered to the agent who had the customer’s previous conversation. Others are asked at once if that agent does not accept conversations or declines. 20 seconds are usual.", TakesEffect: nextConversation},
	{Name: "rank_wait_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "off",
		Section: "assignment", Label: "Wait for a better rank for", Unit: "s", Doc: "How long a chat waits for an agent of a better rank who has a free slot but has not answered another offer yet. Without it, the next rank is asked at once.", TakesEffect: nextWait},
	{Name: "offer_ms", Type: Length, Min: 5 * second, Max: 5 * minute, Default: defaultOffer,
		Section: "assignment", Label: "An offer lasts", Unit: "s", Doc: "How long an agent has to accept a conversation.", TakesEffect: nextOffer},
	{Name: "auto_accept", Type: Flag, Since: 4,
		Section: "assignment", Label: "Accept automatically", Doc: "The chosen agent gets the conversation without being asked, and the console plays a sound. A conversation whose agent has not replied in time is still offered to others.", TakesEffect: nextOffer},
	{Name: "wrap_up_ms", Type: Length, Since: 4, Min: second, Max: hour, None: "none",
		Section: "assignment", Label: "Wrap-up after a chat", Unit: "s", Doc: "How long the agent’s slot stays in use after a chat has ended, for notes and labels. The agent can end this time earlier.", TakesEffect: "with the next chat that ends"},
	{Name: "misses", Type: Number, Min: 1, Max: 100, Default: defaultMisses,
		Section: "assignment", Label: "Break after missed offers", Unit: "in a row", Doc: "How many offers in a row an agent may miss before a break begins for them.", TakesEffect: "with the next miss"},
	{Name: "max_wait_ms", Type: Length, Min: second, Max: 7 * day, None: "no limit",
		Section: "limits", Label: "Longest wait", Unit: "min", Doc: "After this time in the queue the conversation ends, and the customer is told so. It begins again after a time in which nobody was available.", TakesEffect: nextWait},
	{Name: "raise_after_ms", Type: Length, Since: 4, Min: second, Max: 7 * day, None: "never",
		Section: "limits", Label: "Raise the priority after", Unit: "min", Doc: "After waiting so long, a conversation counts as urgent in a queue of priority 1, so that newer ones no longer pass it.", TakesEffect: nextWait},
	{Name: "service_level_goal", Type: Number, Since: 5, Min: 1, Max: 100, Default: defaultGoal,
		Section: "limits", Label: "Service level goal", Unit: "%", Doc: "The share of chats that an agent should accept within the threshold. The live dashboard and reports compare the service level with it.", TakesEffect: atOnce},
	{Name: "service_level_ms", Type: Length, Since: 5, Min: second, Max: 7 * day, None: "as “Reply within”",
		Section: "limits", Label: "Service level threshold", Unit: "s", Doc: "A chat counts as answered in time if it has waited at most this long. The threshold has no effect on routing, and a change does not affect past chats.", TakesEffect: nextWait},
	{Name: "reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, Default: defaultReply,
		Section: "limits", Label: "Reply within", Unit: "min", Doc: "How long a customer may wait for an agent or for an answer. After this time the conversation counts as late, and the wall shows it to supervisors.", TakesEffect: atOnce},
	{Name: "first_reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, CanBeOff: true, Default: defaultReply,
		Section: "limits", Label: "First reply within", Unit: "min", Doc: "How long an agent has for the first reply after taking a conversation, in business hours. The agent is warned after half the time. After all of it the wall shows the conversation, and other agents with a free slot are offered it. If it is not set, “Reply within” applies if that is set.", TakesEffect: atOnce},
	{Name: "next_reply_ms", Type: Length, Since: 3, Min: 10 * second, Max: 7 * day, CanBeOff: true, Default: defaultNextReply,
		Section: "limits", Label: "Further replies within", Unit: "min", Doc: "The same for every later reply.", TakesEffect: atOnce},
	{Name: "resolve_ms", Type: Length, Since: 3, Min: minute, Max: 28 * day, CanBeOff: true, None: "no limit",
		Section: "limits", Label: "Resolved within", Unit: "h", Doc: "How long a conversation may take from its beginning until it is resolved, in business hours. After this time the wall shows it. If the customer comes back later, the time begins again.", TakesEffect: atOnce},
	{Name: "limit", Type: Number, Min: 1, Max: maxHeld, None: "no limit",
		Section: "limits", Label: "Limit in this queue", Unit: "per agent", Doc: "How many conversations of this queue an agent holds at once, within the agent’s own limit.", TakesEffect: atOnce},
	{Name: "exclude_ms", Type: Length, Min: second, Max: hour, Default: defaultExclude,
		Section: "assignment", Label: "Do not offer again for", Unit: "s", Doc: "How long an agent who declined a conversation is not offered it again; after a missed offer at most 10 seconds.", TakesEffect: "with the next offer that is declined or missed"},
	{Name: "break_return_ms", Type: Length, Min: second, Max: day, Default: defaultBreakReturn,
		Section: "gone", Label: "Wait for the previous agent", Unit: "s", Doc: "How long a customer who returns waits for their agent to end a break before other agents are asked.", TakesEffect: "with the next return"},
	{Name: "inactive_ms", Type: Length, Since: 4, Min: 10 * second, Max: day, None: "never",
		Section: "silent", Label: "Free the slot after", Unit: "min", Doc: "If the customer does not answer the agent’s last message in this time, the chat becomes pending and uses no slot. It returns to the agent when the customer writes.", TakesEffect: nextReply},
	{Name: "reminder", Type: Text, Since: 4, Max: maxGreeting, None: "none", Valid: func(s string) bool { return template.Unknown(s) == "" },
		Section: "silent", Label: "Reminder", Doc: "Sent automatically after half of the time that frees the slot. Without that time, no reminder is sent. It can have variables and a version for each language.", TakesEffect: nextReply},
	{Name: "agent_lost", Type: Choice, Words: []Word{
		{"requeue", "Back to the queue", "At once if the customer waits for an answer, otherwise with their next message"},
		{"on_next_message", "With their next message", "Stays with the agent until the customer writes"},
		{"keep", "Stays with the agent", "Waits for the agent to come back, however long it takes"},
	}, None: "requeue", Section: "gone", Label: "When an agent disconnects", Doc: "What happens to conversations whose agent has lost the connection or signed out.", TakesEffect: "with the next lost agent"},
	{Name: "pull_beyond_limit", Type: Flag,
		Section: "assignment", Label: "Allow picking beyond the limit", Doc: "An agent who picks a conversation from the list may hold more than the limit. Offers never exceed it.", TakesEffect: atOnce},
	{Name: "fallback", Type: Reference, Since: 3, Refers: id.Queue, None: "none", Section: "gone", Label: "Fallback while it has no members",
		Doc: "The queue that gets the conversations of this one while it has no members. Choose one when the last member leaves, or when two queues are merged.", TakesEffect: atOnce},
	{Name: "pull_only", Type: Flag, Since: 3,
		Section: "assignment", Label: "Only picking by hand", Doc: "Conversations of this queue are offered to nobody: they wait until an agent picks them from the list.", TakesEffect: "at once; offers that are out stay"},
	{Name: "required_attributes", Type: List, Since: 3, Max: 50, Unique: true, None: "none",
		Section: "assignment", Label: "Required to resolve", Doc: "Keys of the attributes that a conversation must have before an agent can resolve it.", TakesEffect: atOnce},
	{Name: "hours", Type: Opening, Since: 3, None: "always open",
		Section: "hours", Label: "Business hours", Doc: "When the queue is open, by day of the week, with holidays and other exceptions. Outside of these hours customers leave a message.", TakesEffect: atOnce},
	{Name: "max_waiting", Type: Number, Since: 3, Min: 1, Max: 100_000, None: "no limit",
		Section: "limits", Label: "Most customers waiting", Doc: "While so many conversations wait, new customers get what is set for times when nobody is available.", TakesEffect: atOnce},
	{Name: "overflow", Type: Overflow, Since: 4, Max: maxOverflowSteps, None: "none",
		Section: "overflow", Label: "Overflow", Doc: "Moves waiting chats to another queue, where they keep their age. The first step that applies is taken. A step is skipped while its queue is closed or full, or no agent serves it.", TakesEffect: nextWait},
	{Name: "nobody", Type: Choice, Since: 3, Words: []Word{
		{Wait, "Wait in the chat", "The message is kept in the chat, and waits for an agent"},
		{Ticket, "Leave a ticket", "The customer leaves a ticket, which is answered by e-mail"},
	}, None: Wait, Section: "hours", Label: "When nobody is available", Doc: "What customers can do while the queue is closed or full, or no agent serves it.", TakesEffect: atOnce},
	{Name: "alert_waiting", Type: Number, Since: 4, Min: 1, Max: 100_000, None: noAlert,
		Section: "alerts", Label: "Waiting chats reach", Doc: "Supervisors are alerted when this many chats wait, or more.", TakesEffect: atOnce},
	{Name: "alert_wait_ms", Type: Length, Since: 4, Min: second, Max: day, None: noAlert,
		Section: "alerts", Label: "Waiting time reaches", Unit: "min", Doc: "Supervisors are alerted when a chat has waited this long for an agent.", TakesEffect: atOnce},
	{Name: "alert_accepting", Type: Number, Since: 4, Min: 1, Max: 100_000, None: noAlert,
		Section: "alerts", Label: "Accepting agents below", Doc: "Supervisors are alerted when fewer members accept conversations while the queue is open.", TakesEffect: atOnce},
	{Name: "alert_service_level", Type: Number, Since: 4, Min: 1, Max: 100, None: noAlert,
		Section: "alerts", Label: "Service level below", Unit: "%", Doc: "Supervisors are alerted when today’s service level is lower, from the fifth chat on.", TakesEffect: atOnce},
	{Name: "alert_abandoned", Type: Number, Since: 4, Min: 1, Max: 100, None: noAlert,
		Section: "alerts", Label: "Abandoned chats reach", Unit: "%", Doc: "Supervisors are alerted when this share of today’s chats was abandoned, from the fifth chat on.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Since: 4,
		Section: "basics", Label: "Archived", Doc: "The queue is no longer used, and its past conversations stay. It can have no members, and no inbox or other queue can lead to it.", TakesEffect: atOnce},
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
