package protocol

// ShortConfig asks for the part of the configuration that an agent's console shows.
type ShortConfig struct {
	ETag string `json:"etag,omitempty" doc:"of the previous answer"`
	Part string `json:"part,omitempty" enum:"shared,own" doc:"for subscriptions, instead of etag. own: only supervised_teams and, in a centre with more than 200, agents. shared: all else"`
}

// ShortConfigOK is the answer to short_config.
type ShortConfigOK struct {
	ETag    string         `json:"etag" class:"plain"`
	Config  *ConsoleConfig `json:"config,omitempty" doc:"if the request has no etag"`
	Changes []ConfigPart   `json:"changes,omitempty" doc:"if it has one: the parts that have changed since"`
}

// ConfigPart replaces a field of a ConsoleConfig, or some elements of a long list.
type ConfigPart struct {
	Field    string `json:"field" class:"plain" doc:"a field of config. The queues of centre are the field queues, and the field centre leaves them as they are"`
	IDEnding string `json:"id_ending,omitempty" class:"plain" doc:"the value replaces only the elements whose id ends with this character"`
	Value    any    `json:"value,omitempty" class:"plain" doc:"left out: the field has no value"`
}

// ConsoleConfig is the configuration without the settings that only administrators need, and with a bounded number of agents.
type ConsoleConfig struct {
	Centre     Centre      `json:"centre" doc:"with the queues and without the agents"`
	Agents     []Colleague `json:"agents" doc:"all, if the centre has at most 200; otherwise the caller and up to 50 members of the caller's queues"`
	MoreAgents bool        `json:"more_agents,omitempty" doc:"the command agents finds the others"`

	Teams           []Named  `json:"teams,omitempty" doc:"by name, without the archived ones; the command agents finds their members"`
	SupervisedTeams []string `json:"supervised_teams,omitempty" class:"plain" doc:"those of which the caller is a supervisor"`

	Inboxes []ShownInbox `json:"inboxes,omitempty" doc:"by name"`

	Labels     []Label             `json:"labels"`
	Attributes []Attribute         `json:"attributes"`
	Skills     []string            `json:"skills" class:"plain" doc:"that agents have"`
	Required   map[string][]string `json:"required" class:"plain" doc:"by queue: the keys of the attributes that are required before a conversation is resolved"`
	Unserved   []string            `json:"unserved,omitempty" class:"plain" doc:"the queues that have no members"`
	Archived   []string            `json:"archived,omitempty" class:"plain" doc:"the queues that are archived"`
	Panels     []ShownPanel        `json:"panels,omitempty"`
	BotInboxes []string            `json:"bot_inboxes,omitempty" class:"plain" doc:"the inboxes that have a bot which is not disabled"`
}

// ShownInbox is an inbox as every agent knows it.
type ShownInbox struct {
	ID    string `json:"id" class:"plain"`
	Name  string `json:"name" class:"name"`
	Queue string `json:"queue" class:"plain" doc:"in which its conversations wait, unless a topic or a rule names another one"`
	Mail  bool   `json:"mail,omitempty" doc:"it sends e-mail"`

	PublicName string `json:"public_name,omitempty" class:"plain" doc:"the value of the variable inbox.name"`
	Archived   bool   `json:"archived,omitempty" doc:"no conversations start in it any more"`
}

// Colleague is an agent as other agents know them.
type Colleague struct {
	ID          string   `json:"id" class:"plain"`
	Name        string   `json:"name" class:"name"`
	PublicName  string   `json:"public_name,omitempty" class:"plain" doc:"the alias, which customers read instead of the name"`
	Role        string   `json:"role" class:"plain" enum:"agent,supervisor,administrator"`
	Queues      []string `json:"queues,omitempty" class:"plain" doc:"that the agent serves"`
	Teams       []string `json:"teams,omitempty" class:"plain" doc:"of which the agent is a member, without the archived ones"`
	CannotReply bool     `json:"cannot_reply,omitempty" doc:"the role lacks conversation.reply, so the agent can get no conversation"`
	SeesAll     bool     `json:"sees_all,omitempty" doc:"the agent sees the conversations of every queue"`
	Deactivated bool     `json:"deactivated,omitempty"`
}

// Agents asks for a page of agents. All conditions that are given have to hold.
type Agents struct {
	Text        string   `json:"text,omitempty" doc:"a word of the name begins with it, whatever its case and accents are"`
	Queues      []string `json:"queues,omitempty" doc:"members of one of these queues"`
	Team        string   `json:"team,omitempty" doc:"members of this team"`
	Supervisors bool     `json:"supervisors,omitempty" doc:"only supervisors and administrators"`
	CanReply    bool     `json:"can_reply,omitempty" doc:"only those whose role allows answering customers"`
	IDs         []string `json:"ids,omitempty" doc:"at most 500"`
	MentionedIn string   `json:"mentioned_in,omitempty" doc:"this text has the name after an @; for a first name alone, up to two agents who have it"`
	Deactivated bool     `json:"deactivated,omitempty" doc:"also those who are deactivated"`
	After       string   `json:"after,omitempty" doc:"the id of the last agent of the previous page"`
	Limit       int      `json:"limit,omitempty" doc:"50 by default, at most 200"`
}

// AgentsOK is the answer to agents.
type AgentsOK struct {
	Agents []Colleague `json:"agents" doc:"by name"`
	More   bool        `json:"more,omitempty"`
}
