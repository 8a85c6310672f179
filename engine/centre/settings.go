package centre

import (
	"slices"
	"time"

	"parley/engine/id"
)

// Defaults of the centre's settings.
const (
	defaultLimit         = 4
	defaultTicketLimit   = 5
	defaultAgentGrace    = 30 * second
	defaultCustomerGrace = 60 * second
)

// Centre lists the settings of the whole centre.
var Centre = Object{Kind: "settings", Type: "Settings", Doc: "Settings hold for the whole centre.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Max: maxName, None: "no name",
		Section: "basics", Label: "Centre name", Doc: "The name that customers and agents see.", TakesEffect: atOnce},
	{Name: "zone", Type: Text, Since: 3, Max: 64, None: "UTC",
		Section: "basics", Label: "Time zone", Hint: "Used for times such as “snooze until tomorrow”.", Doc: "The centre’s time zone, such as Europe/Berlin. Conversations that are snoozed until a day come back at 9:00 in this zone.", TakesEffect: atOnce},
	{Name: "limit", Type: Number, Min: 1, Max: maxHeld, Default: defaultLimit,
		Section: "limits", Label: "Default chat capacity", Unit: "per agent", Doc: "The most chats that an agent handles at once.", TakesEffect: atOnce},
	{Name: "ticket_limit", Type: Number, Since: 3, Min: 1, Max: maxTickets, Default: defaultTicketLimit,
		Section: "limits", Label: "Default ticket capacity", Unit: "per agent", Doc: "The most open tickets that an agent handles in addition to chats.", TakesEffect: atOnce},
	{Name: "agent_grace_ms", Type: Length, Min: second, Max: hour, Default: defaultAgentGrace,
		Section: "graces", Label: "Agent reconnect time", Unit: "s", Doc: "How long a disconnected agent still counts as connected.", TakesEffect: nextLost},
	{Name: "customer_grace_ms", Type: Length, Min: second, Max: hour, Default: defaultCustomerGrace,
		Section: "graces", Label: "Customer reconnect time", Unit: "s", Doc: "How long a disconnected customer keeps their place in the queue.", TakesEffect: nextLost},
	{Name: "break_reasons", Type: List, Max: 50, Each: 100, Unique: true, None: "any reason",
		Section: "breaks", Label: "Break reasons", Doc: "Agents choose one of these when they take a break.", TakesEffect: "with the next break"},
	{Name: "call_wrap_up_ms", Type: Length, Since: 3, Min: second, Max: hour, None: "none",
		Section: "breaks", Label: "Wrap-up time after calls", Unit: "s", Doc: "How long an agent gets no new chats after a phone call.", TakesEffect: "with the next call that ends"},
	{Name: "open_conversations", Type: Flag, Since: 3,
		Section: "access", Label: "Agents can see all conversations", Hint: "When off, agents see their own queues and the customers they serve.", Doc: "Every agent can read the conversations of all queues. When off, agents read those of their own queues, those in which they took part, and all of a customer whom they are serving.", TakesEffect: atOnce},
	{Name: "invitation_inbox", Type: Reference, Since: 4, Refers: id.Inbox, None: "none",
		Section: "access", Label: "Send invitations from", Doc: "The inbox whose e-mail account sends invitations and sign-in links.", TakesEffect: nextMail},
}}

// Pools lists the settings of a pool.
var Pools = Object{Kind: "pool", ID: id.Pool, Type: "Pool", Doc: "Pool is a set of queues that share agents.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Label: "Pool name", Doc: "The name of the pool.", TakesEffect: atOnce},
}}

// AgentGrace returns how long an agent whose connection is lost still counts as connected.
func (c *Config) AgentGrace() time.Duration {
	return or(c.Settings.GetAgentGraceMs(), defaultAgentGrace)
}

// CustomerGrace returns how long a customer whose connection is lost still counts as connected.
func (c *Config) CustomerGrace() time.Duration {
	return or(c.Settings.GetCustomerGraceMs(), defaultCustomerGrace)
}

// CallWrapUp returns how long an agent gets no new work after a phone call.
func (c *Config) CallWrapUp() time.Duration { return or(c.Settings.GetCallWrapUpMs(), 0) }

// BreakReason reports whether the reason is allowed for a break: it must be one of the centre's reasons, unless the centre has
// none.
func (c *Config) BreakReason(reason string) bool {
	reasons := c.Settings.GetBreakReasons()
	return len(reasons) == 0 || slices.Contains(reasons, reason)
}
