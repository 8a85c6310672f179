package centre

import (
	"cmp"
	"strings"

	"parley/engine/id"
)

// Agents lists the settings of an agent.
var Agents = Object{Kind: "agent", ID: id.Agent, Type: "AgentConfig", Doc: "AgentConfig is a person of the centre as an administrator sees it.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: maxName, Label: "Name", Doc: "Shown to colleagues, and to customers unless the agent has an alias.", TakesEffect: atOnce},
	{Name: "alias", Type: Text, Since: 5, Max: maxName, Valid: notBlank, None: "the agent’s name",
		Label: "Public alias", Doc: "Shown to customers instead of the agent’s name.", TakesEffect: atOnce},
	{Name: "login", Type: Text, Must: true, Min: 1, Max: maxName, Valid: login,
		Label: "Username", Doc: "Used to sign in, in lower case. Must be unique.", TakesEffect: atOnce},
	{Name: "email", Type: Text, Since: 3, Max: 254, Valid: Address, None: "none",
		Label: "E-mail address", Doc: "Where the agent gets invitations, password links and transcripts.", TakesEffect: atOnce},
	{Name: "role", Type: Choice, Must: true, Words: []Word{
		{"agent", "Agent", "Serves customers"},
		{"supervisor", "Supervisor", "Also sees and assigns the work of others"},
		{"administrator", "Administrator", "Also changes the settings"},
	}, Label: "Role", Doc: "What the person can do. Each role includes the previous one.", TakesEffect: atOnce},
	{Name: "custom_role", Type: Reference, Refers: id.Role, Since: 4, None: "none",
		Label: "Custom role", Hint: "Replaces the permissions of the built-in role.", Doc: "Replaces the permissions and the access of the built-in role, on which it must be based.", TakesEffect: atOnce},
	{Name: "queues", Type: Members, Max: MaxQueues,
		Label: "Queues", Hint: "The queues that the agent serves. Rank 1 gets offers first.", Doc: "The queues that the agent serves, each with a rank from 1 to 100. Rank 1 gets offers first.", TakesEffect: atOnce},
	{Name: "skills", Type: Skills, Since: 4, Max: maxSkills, None: "none",
		Label: "Skills", Hint: "Languages or products that the agent knows, each with a level from 1 to 5.", Doc: "What the agent can do, such as a language or a product, each with a level from 1 to 5. A conversation that requires skills is only offered to agents who have them.", TakesEffect: atOnce},
	{Name: "limit", Type: Number, Max: maxHeld, Unset: -1, None: "the centre’s capacity",
		Label: "Capacity", Hint: "The most chats that this agent handles at once.", Doc: "The most chats that this agent handles at once, up to the centre’s capacity; 0 = none, -1 = the centre’s capacity.", TakesEffect: atOnce},
	{Name: "ticket_limit", Type: Number, Since: 3, Min: 1, Max: maxTickets, None: "the centre’s capacity",
		Label: "Ticket capacity", Hint: "The most open tickets that this agent handles in addition to chats.", Doc: "The most open tickets that this agent handles in addition to chats, up to the centre’s ticket capacity. An agent with a chat capacity of 0 gets no tickets either.", TakesEffect: atOnce},
	{Name: "access", Type: Choice, Since: 3, Words: []Word{
		{allQueues, "All queues", "Sees and manages the conversations of every queue"},
		{ownQueues, "Own queues", "Sees and manages only those of the queues that the person serves"},
	}, None: allQueues, Section: "access", Label: "Conversation access",
		Hint: "Which queues a supervisor or administrator can see.", Doc: "Which conversations a supervisor or an administrator sees. Agents see those of their own queues, whatever is set here.", TakesEffect: atOnce},
	{Name: "deactivated", Type: Flag,
		Label: "Account", Doc: "A deactivated agent is signed out and cannot sign in. Past conversations stay.", TakesEffect: atOnce},
}}

// MaxRank is the highest rank of an agent in a queue, MaxQueues the number of queues that one agent can serve.
const (
	MaxRank   = 100
	MaxQueues = 1_000
)

// login reports whether s is in the normal form of a login name, so that administrators see the same name that agents type.
func login(s string) bool { return strings.ToLower(strings.TrimSpace(s)) == s }

// Limit returns how many conversations an agent may hold at once. It is the lower of the centre's limit and the agent's own
// limit.
func (c *Config) Limit(agent id.ID) int {
	centre := defaultLimit
	if c.Settings != nil && c.Settings.Limit > 0 {
		centre = int(c.Settings.Limit)
	}
	a := c.Agents[agent]
	switch {
	case a == nil || a.Deactivated || !c.CustomRoleOf(a).Replies():
		return 0
	case a.Limit < 0:
		return centre
	default:
		return min(centre, int(a.Limit))
	}
}

// TicketLimit returns how many open tickets an agent may hold beside live conversations. An agent who may hold no conversations gets no
// tickets.
func (c *Config) TicketLimit(agent id.ID) int {
	if c.Limit(agent) == 0 {
		return 0
	}
	centre := cmp.Or(int(c.Settings.GetTicketLimit()), defaultTicketLimit)
	return min(centre, cmp.Or(int(c.Agents[agent].TicketLimit), centre))
}
