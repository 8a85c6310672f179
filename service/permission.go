package service

import (
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Permission allows a group of commands. A built-in role is a fixed set of permissions, of which a custom role or an API key has some or all.
// The entity decides whether a command is allowed on a particular object, such as a conversation in another queue.
type Permission struct {
	Name    string
	Role    Role // the lowest role that has it
	Summary string
	// Personal is set if the permission concerns the account of a person, so that no program has it.
	Personal bool
	// AllQueues is set if the permission gives access to all conversations, so that no key for some queues has it.
	AllQueues bool
	// Since is the cluster version that brought the permission, if older API keys must not gain it.
	Since uint32
}

// Permissions are all permissions, in the order of the reference pages.
var Permissions []*Permission

func permission(p Permission) *Permission {
	Permissions = append(Permissions, &p)
	return &p
}

// The permissions. Their names are stored in API keys and never change.
var (
	ConversationRead    = permission(Permission{Name: "conversation.read", Role: Agent, Summary: "Read, list and search conversations, and download their files."})
	ConversationCreate  = permission(Permission{Name: "conversation.create", Role: Agent, Summary: "Create tickets."})
	ConversationReply   = permission(Permission{Name: "conversation.reply", Role: Agent, Summary: "Write to customers, and send transcripts."})
	ConversationNote    = permission(Permission{Name: "conversation.note", Role: Agent, Summary: "Write internal notes."})
	ConversationForward = permission(Permission{Name: "conversation.forward", Role: Agent, Since: conversation.SidesSince, Summary: "Write to third parties in side conversations, and add people in CC or BCC."})
	ConversationLabel   = permission(Permission{Name: "conversation.label", Role: Agent, Summary: "Set the labels, attributes, priority and required skills of conversations. An API key can also submit ratings."})
	ConversationAssign  = permission(Permission{Name: "conversation.assign", Role: Agent, Summary: "Assign and transfer conversations, and invite agents."})
	ConversationResolve = permission(Permission{Name: "conversation.resolve", Role: Agent, Summary: "Resolve, reopen, park, mute and merge conversations."})
	ConversationDelete  = permission(Permission{Name: "conversation.delete", Role: Supervisor, Summary: "Delete and restore conversations."})
	ConversationErase   = permission(Permission{Name: "conversation.erase", Role: Supervisor, Summary: "Erase conversations permanently."})
	MessageDelete       = permission(Permission{Name: "message.delete", Role: Agent, Summary: "Delete one's own messages; with the role supervisor, any message."})
	MessageRedact       = permission(Permission{Name: "message.redact", Role: Agent, Summary: "Mask parts of any message, which erases them permanently."})
	ContactRead         = permission(Permission{Name: "contact.read", Role: Agent, Summary: "Read and search customers."})
	ContactEdit         = permission(Permission{Name: "contact.edit", Role: Agent, Summary: "Change, label and merge customers."})
	ContactBan          = permission(Permission{Name: "contact.ban", Role: Agent, Summary: "Ban customers."})
	ContactExport       = permission(Permission{Name: "contact.export", Role: Supervisor, Summary: "Export what is stored about a customer."})
	ContactErase        = permission(Permission{Name: "contact.erase", Role: Supervisor, Summary: "Erase customers permanently."})
	PanelUse            = permission(Permission{Name: "panel.use", Role: Agent, Summary: "Read the sidebar apps beside conversations, and press their buttons."})
	BanManage           = permission(Permission{Name: "ban.manage", Role: Supervisor, Summary: "List and lift bans."})
	SetAsideManage      = permission(Permission{Name: "set_aside.manage", Role: Supervisor, Summary: "Read suspended e-mail, turn it into tickets, and always accept senders."})
	ResponseRead        = permission(Permission{Name: "canned_response.read", Role: Agent, Summary: "Search canned responses."})
	ResponseEdit        = permission(Permission{Name: "canned_response.edit", Role: Agent, Summary: "Change one's own canned responses; with a higher role, shared ones."})
	ArticleRead         = permission(Permission{Name: "article.read", Role: Agent, Summary: "Search the knowledge base."})
	ArticleEdit         = permission(Permission{Name: "article.edit", Role: Supervisor, Summary: "Create, change and delete articles."})
	AssistantUse        = permission(Permission{Name: "assistant.use", Role: Agent, Summary: "Let the assistant draft, summarize and translate. This sends messages to its model, and gives access to what they say."})
	ReportRead          = permission(Permission{Name: "report.read", Role: Supervisor, Summary: "Read reports, the states of agents, rules and policies, and why a conversation was routed as it was."})
	EventRead           = permission(Permission{Name: "event.read", Role: Supervisor, Summary: "Read the stream of events, with the messages and customers of one's queues."})
	QueueManage         = permission(Permission{Name: "queue.manage", Role: Supervisor, Summary: "Change queues and their members, and see the state of their mailboxes."})
	AgentSupervise      = permission(Permission{Name: "agent.supervise", Role: Supervisor, Summary: "Set the presence of agents, report their calls, and sign them out."})
	AgentManage         = permission(Permission{Name: "agent.manage", Role: Administrator, AllQueues: true, Summary: "Create and change agents, their teams, roles, passwords and sign-in links. This gives access to any account that has no further permissions."})
	ConfigRead          = permission(Permission{Name: "config.read", Role: Agent, Summary: "Read the configuration."})
	ConfigEdit          = permission(Permission{Name: "config.edit", Role: Administrator, Summary: "Change settings, pools, inboxes, e-mail accounts, labels, attributes, rules and policies."})
	ChannelUse          = permission(Permission{Name: "channel.use", Role: Administrator, AllQueues: true, Summary: "Pass on the messages of customers in API channels, and report the delivery of replies."})
	AuditRead           = permission(Permission{Name: "audit.read", Role: Administrator, Summary: "Read the audit log."})
	CentreExport        = permission(Permission{Name: "centre.export", Role: Administrator, AllQueues: true, Summary: "Export all conversations with their customers."})
	CentreImport        = permission(Permission{Name: "centre.import", Role: Administrator, AllQueues: true, Summary: "Import conversations with their original authors and times."})
	APIKeyManage        = permission(Permission{Name: "api_key.manage", Role: Administrator, Summary: "Create, list and revoke API keys."})
	SignInManage        = permission(Permission{Name: "sign_in.manage", Role: Administrator, AllQueues: true, Summary: "Set up single sign-on and two-factor authentication, and use SCIM. This gives access to any account."})
	IntegrationManage   = permission(Permission{Name: "integration.manage", Role: Administrator, AllQueues: true, Summary: "Set up webhooks, bots, channels and sidebar apps. This gives access to all conversations."})
	AccountUse          = permission(Permission{Name: "account.use", Role: Agent, Personal: true, Summary: "Work in the console: one's own offers, presence, views and password."})
	DisplayManage       = permission(Permission{Name: "display.manage", Role: Supervisor, Personal: true, Summary: "Create and end one's own links for live dashboard displays."})
)

// integrationPermissions are the permissions of the tokens of bots and channels.
var integrationPermissions = map[centre.KeyUse][]*Permission{
	centre.KeyUse_OF_BOT:     {ConversationRead, ConversationReply, ConversationLabel, ConversationResolve, ConversationAssign}, // for the rows with Bots
	centre.KeyUse_OF_CHANNEL: {ChannelUse},
}

// FindPermission returns a permission by its name, or nil if there is none.
func FindPermission(name string) *Permission {
	if i := slices.IndexFunc(Permissions, func(p *Permission) bool { return p.Name == name }); i >= 0 {
		return Permissions[i]
	}
	return nil
}

// Can reports whether an agent or a program has a permission. Nobody has the permission nil.
func (c *Caller) Can(p *Permission) bool {
	switch {
	case c.Key.GetUse() != centre.KeyUse_PROGRAM:
		return slices.Contains(integrationPermissions[c.Key.Use], p)
	case p == nil || c.Role < p.Role:
		return false
	case c.CustomRole != nil:
		return roleAllows(c.CustomRole, p)
	case c.Key == nil:
		return true
	case p.Personal || p.AllQueues && len(c.Key.Queues) > 0:
		return false
	}
	if len(c.Key.Permissions) == 0 {
		return p.Since <= c.Key.PermissionsVersion
	}
	return slices.Contains(c.Key.Permissions, p.Name)
}

// Needs returns the refusal of an agent or a program that lacks a permission. Customers have no permissions and pass: the table and
// the entities decide what they may do.
func (c *Caller) Needs(p *Permission) *protocol.Error {
	if c.Role == Customer || c.Can(p) {
		return nil
	}
	return c.Lacks(p)
}

// Lacks returns the error that names a missing permission.
func (c *Caller) Lacks(p *Permission) *protocol.Error {
	err := protocol.NewError(protocol.Forbidden).With("permission", p.Name)
	switch {
	case c.Key == nil:
		return err
	case p.Personal:
		return err.Say("This command needs the permission %s, which only people have. An API key cannot use it.", p.Name)
	}
	return err.Say("This API key lacks the permission %s.", p.Name)
}

// MayUpload returns the refusal of a caller who may write neither messages nor notes.
func (c *Caller) MayUpload() *protocol.Error {
	if c.Can(ConversationNote) || c.Can(ConversationForward) {
		return nil
	}
	return c.Needs(ConversationReply)
}

// Check returns the refusal of a caller who may not use the command at all.
func (c *Command) Check(who *Caller) *protocol.Error {
	switch {
	case who.IsBot() && !c.Bots:
		return protocol.NewError(protocol.Forbidden).Say("A bot can use only these commands: %s.", strings.Join(c.table.ofBots, ", "))
	case c.NoAgents && who.Role >= Agent && who.Key == nil:
		return protocol.NewError(protocol.Forbidden).Say("Only customers and API keys can use this command.")
	case who.Role == Customer && c.Customers, who.Can(c.Needs), who.Can(c.Or):
		return nil
	case who.Role < Agent || c.Needs == nil:
		return protocol.NewError(protocol.Forbidden)
	case who.Key != nil && c.Needs.Personal && c.Or != nil:
		return who.Lacks(c.Or)
	}
	return who.Lacks(c.Needs)
}

// May reports whether a person of a role may use the command.
func (c *Command) May(r Role) bool { return c.Check(&Caller{Role: r}) == nil }

// Access describes who may use a command, for the reference pages: the lowest roles, and the permissions.
func Access(c *Command) string {
	var text string
	if c.Customers {
		text = Customer.String()
	}
	if c.Needs == nil {
		return text
	}
	if c.Customers {
		text += ", "
	}
	role := c.Needs.Role.String()
	if c.NoAgents {
		role = "API key"
	}
	text += role + " (" + c.Needs.Name
	if c.Or != nil {
		text += " or " + c.Or.Name
	}
	return text + ")"
}

// CheckBody makes the checks of permissions and masking that depend on the body.
func (c *Command) CheckBody(who *Caller, body any) *protocol.Error {
	if who.Masked() && (c.Kind == Export || c.Unmasks != nil && c.Unmasks(body)) {
		return protocol.NewError(protocol.Forbidden).With("reason", "masked").Say("This is not possible with a role that masks contact details.")
	}
	if c.Also != nil {
		if p := c.Also(who, body); p != nil {
			return who.Needs(p)
		}
	}
	return nil
}

// ForOthers returns a Command.Also that requires a permission if the field agent names somebody other than the caller.
func ForOthers(p *Permission) func(*Caller, any) *Permission {
	return func(who *Caller, body any) *Permission {
		if agent, _ := id.Parse(id.Agent, fieldOf(body, "Agent").String()); agent.IsZero() || agent == who.ID {
			return nil // the command refuses an invalid id
		}
		return p
	}
}

// ForContact returns a Command.Also that requires one permission if the body names a contact, and another one if not.
func ForContact(p, otherwise *Permission) func(*Caller, any) *Permission {
	return func(_ *Caller, body any) *Permission {
		if fieldOf(body, "Contact").String() == "" {
			return otherwise
		}
		return p
	}
}

// Privilege is a part of a command that only higher roles get.
type Privilege uint8

// The privileges.
const (
	ReadLogins       Privilege = iota // which help to guess passwords
	ReadMailAccounts                  // their servers and users, in all queues
	ReadDeletedText
	BanUnserved // ban customers whom one has not served
)

// Privileges has the lowest role for each privilege of a command.
type Privileges map[Privilege]Role

// Has reports whether the row of the command gives the caller a privilege.
func (x *Exec) Has(p Privilege) bool {
	lowest, ok := x.command.Privileges[p]
	return ok && x.Caller.Role >= lowest
}
