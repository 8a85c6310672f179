package protocol

// Member is an agent's membership in a queue.
type Member struct {
	Queue string `json:"queue" class:"plain"`
	Rank  int32  `json:"rank,omitempty" doc:"1 is asked first; 0 = 1"`
}

// Topic is a subject that customers choose before the chat.
type Topic struct {
	Name     string `json:"name" class:"mixed" doc:"at most 100 characters"`
	Queue    string `json:"queue" class:"plain" doc:"in which conversations about it wait"`
	Style    string `json:"style,omitempty" class:"plain" enum:"live,live_return,messaging" doc:"left out: that of the inbox"`
	Priority string `json:"priority,omitempty" class:"plain" enum:"urgent,high,normal,low" doc:"left out: normal"`

	Skills []Requirement `json:"skills,omitempty" doc:"that conversations about it require, at most 10"`
}

// Hours are the business hours of a queue. Times are those of its time zone. Without a week it is open on every day.
type Hours struct {
	Zone     string    `json:"zone,omitempty" class:"plain" doc:"IANA time zone; left out: that of the centre"`
	Week     *Week     `json:"week,omitempty" doc:"left out: open all day, except for the holidays"`
	Holidays []Holiday `json:"holidays,omitempty" doc:"dates with other hours, up to 1000"`
}

// Week has the times of each day, such as 09:00-12:30. One that ends before it begins ends on the next day.
type Week struct {
	Mon []string `json:"mon,omitempty" class:"plain"`
	Tue []string `json:"tue,omitempty" class:"plain"`
	Wed []string `json:"wed,omitempty" class:"plain"`
	Thu []string `json:"thu,omitempty" class:"plain"`
	Fri []string `json:"fri,omitempty" class:"plain"`
	Sat []string `json:"sat,omitempty" class:"plain"`
	Sun []string `json:"sun,omitempty" class:"plain"`
}

// Holiday is a date with other hours than the week has.
type Holiday struct {
	Date  string   `json:"date" class:"plain" doc:"such as 2026-12-24"`
	Name  string   `json:"name,omitempty" class:"mixed"`
	Hours []string `json:"hours,omitempty" class:"plain" doc:"left out: closed"`
}

// Expected is part of every change of the configuration.
type Expected struct {
	Expect uint64 `json:"expect,omitempty" doc:"version of the configuration that was read; the change is refused with config_changed if there is a newer one; 0 = do not check"`
}

// PutSettings sets the settings of the centre.
type PutSettings struct {
	Settings
	Expected
}

// PutPool creates or changes a pool.
type PutPool struct {
	Pool
	Expected
}

// PutQueue creates or changes a queue.
type PutQueue struct {
	Queue
	Expected
}

// PutMember changes an agent's place in one queue, and nothing else of the agent.
type PutMember struct {
	Queue string `json:"queue"`
	Agent string `json:"agent"`
	Rank  int32  `json:"rank,omitempty" doc:"1 to 100: agents with a lower rank are asked first; left out: as it is, 1 for a new member"`
	Gone  bool   `json:"gone,omitempty" doc:"the agent leaves the queue"`
}

// ShutQueue opens or closes a queue by hand, whatever its business hours are.
type ShutQueue struct {
	Queue string `json:"queue"`
	State string `json:"state,omitempty" enum:"closed,open,hours" doc:"left out: closed; hours = the business hours apply again"`
	Until int64  `json:"until,omitempty" doc:"time at which the business hours apply again, at most a year ahead; left out: when somebody changes it"`
	Say   string `json:"say,omitempty" doc:"shown to the customers who wait; at most 500 characters"`
}

// PutInbox creates or changes an inbox.
type PutInbox struct {
	InboxConfig
	Expected
}

// PutAgent creates or changes an agent.
type PutAgent struct {
	AgentConfig
	Expected
}

// PutTeam creates or changes a team.
type PutTeam struct {
	TeamConfig
	Expected
}

// PutLabel creates or changes a label.
type PutLabel struct {
	Label
	Expected
}

// PutAttribute creates or changes a custom attribute.
type PutAttribute struct {
	Attribute
	Expected
}

// PutIdentityKey sets the key with which a site signs who its visitor is. Without secret and keys it removes it.
type PutIdentityKey struct {
	Inbox  string `json:"inbox"`
	Secret string `json:"secret,omitempty" secret:"true" doc:"of HS256: at least 32 bytes, random"`
	Keys   string `json:"keys,omitempty" secret:"true" doc:"JSON Web Key Set with the public keys of RS256 or ES256"`
	Expected
}

// PutMail sets the e-mail account of an inbox. A part that is left out stays as it is; one without a host is removed.
type PutMail struct {
	Inbox string    `json:"inbox"`
	SMTP  *SMTP     `json:"smtp,omitempty" doc:"server that sends e-mail"`
	IMAP  *IMAP     `json:"imap,omitempty" doc:"mailbox that is read"`
	Push  *MailPush `json:"push,omitempty" doc:"lets a mail server deliver messages by HTTP; an empty object removes it"`
	Expected
}

// MailServer is how a mail server is reached.
type MailServer struct {
	Host     string     `json:"host" class:"plain" required:"false" doc:"left out: the server is removed"`
	Port     int32      `json:"port,omitempty" doc:"0 = the usual one: 465, 587 or 25 for SMTP, 993 or 143 for IMAP"`
	Security string     `json:"security,omitempty" class:"plain" enum:"tls,starttls,none" doc:"left out: tls"`
	User     string     `json:"user,omitempty" class:"plain" doc:"left out: without signing in"`
	Password string     `json:"password,omitempty" class:"plain" secret:"true" doc:"cannot be read. Left out: as it is, if host and user are the same"`
	OAuth    *MailOAuth `json:"oauth,omitempty" doc:"instead of the password"`
}

// MailOAuth is how the server's access tokens are got with OAuth 2. The secrets cannot be read. If they are left out, they stay as they are
// unless token_url or client changes.
type MailOAuth struct {
	TokenURL     string `json:"token_url" class:"plain"`
	Client       string `json:"client" class:"plain"`
	ClientSecret string `json:"client_secret,omitempty" class:"plain" secret:"true"`
	RefreshToken string `json:"refresh_token,omitempty" class:"plain" secret:"true"`
	Scope        string `json:"scope,omitempty" class:"plain"`
}

// SMTP is the server that sends the e-mail of an inbox.
type SMTP struct {
	MailServer
	From         string `json:"from" class:"plain" required:"false" doc:"address of the sender; required with host"`
	Name         string `json:"name,omitempty" class:"mixed" doc:"name of the sender; left out: that of the inbox"`
	PlainReply   bool   `json:"plain_reply,omitempty" doc:"the server does not deliver addresses with a plus sign, such as help+order@shop.example"`
	DKIMSelector string `json:"dkim_selector,omitempty" class:"plain" doc:"left out: e-mail is not signed here"`
	DKIMKey      string `json:"dkim_key,omitempty" class:"plain" secret:"true" doc:"private key in PEM. Cannot be read; left out: as it is, if the selector is the same"`
}

// IMAP is the mailbox of an inbox.
type IMAP struct {
	MailServer
	Folder    string `json:"folder,omitempty" class:"plain" doc:"left out: INBOX"`
	CheckedBy string `json:"checked_by,omitempty" class:"plain" doc:"name in the Authentication-Results of the server that checks senders, or none to accept all senders. Left out: as it is if host is the same, or else that of Microsoft 365 or Google for their hosts. Any other new host needs it"`
}

// MailPush lets a mail server deliver messages by HTTP.
type MailPush struct {
	Secret    string `json:"secret,omitempty" class:"plain" secret:"true" doc:"signs the requests, at least 16 characters. Cannot be read; left out beside checked_by: as before"`
	CheckedBy string `json:"checked_by,omitempty" class:"plain" doc:"as in imap; a new push needs it. Left out beside secret: as before"`
}

// AuthorizeMail begins the authorisation code flow of OAuth 2 with a client that the centre has registered at the provider.
type AuthorizeMail struct {
	Inbox        string `json:"inbox"`
	Provider     string `json:"provider" enum:"microsoft,google"`
	Address      string `json:"address" doc:"of the mailbox"`
	User         string `json:"user,omitempty" doc:"who signs in, if the address is a shared mailbox at Microsoft or an alias at Google"`
	Tenant       string `json:"tenant,omitempty" doc:"at Microsoft: id or domain of the directory; left out: common"`
	Client       string `json:"client"`
	ClientSecret string `json:"client_secret,omitempty" secret:"true" doc:"left out: that which the inbox has for this client and tenant"`
	RedirectURI  string `json:"redirect_uri" doc:"to which the provider sends the browser with code and state; it must be registered there"`
}

// AuthorizeMailOK is a sign-in that has begun.
type AuthorizeMailOK struct {
	URL  string `json:"url" doc:"to open in the browser"`
	Flow string `json:"flow" doc:"for connect_mail; encrypted, and valid for this caller for 30 minutes"`
}

// ConnectMail completes a sign-in.
type ConnectMail struct {
	Flow  string `json:"flow" doc:"from authorize_mail"`
	State string `json:"state" doc:"from the address to which the provider has sent the browser"`
	Code  string `json:"code" doc:"from the same address"`
}

// TestMail sends a test e-mail by the account of an inbox, or checks the mailbox that the inbox reads.
type TestMail struct {
	Inbox    string `json:"inbox"`
	To       string `json:"to,omitempty" doc:"address; without it the mailbox is checked"`
	Language string `json:"language,omitempty"`
}

// TestMailOK says whether the e-mail was accepted, and what receivers find about the domain of the sender.
type TestMailOK struct {
	Findings []MailFinding `json:"findings"`
}

// MailFinding is one result of a test.
type MailFinding struct {
	Check  string `json:"check" enum:"smtp,spf,dkim,dmarc,imap,reply"`
	OK     bool   `json:"ok"`
	Code   string `json:"code" enum:"sent,unreachable,host_unknown,timeout,cert_expired,cert_name,cert_unknown,no_encryption,sign_in_wrong,sign_in_clear,sender_refused,recipient_refused,content_refused,mail_off,dns_failed,spf_missing,spf_several,spf_found,dkim_off,dkim_missing,dkim_key,dkim_other,dkim_found,dmarc_missing,dmarc_found,mailbox_ready,folder_unknown,account_refused,token_refused,token_not_accepted,reply_arrived,reply_refused,reply_waiting"`
	Detail string `json:"detail,omitempty" doc:"what the server said, or the record that was found"`
}

// PreviewMail asks how an e-mail of an inbox looks.
type PreviewMail struct {
	Inbox     string `json:"inbox"`
	Language  string `json:"language,omitempty"`
	Text      string `json:"text,omitempty" doc:"as mail_text of the inbox"`
	Signature string `json:"signature,omitempty"`
}

// PreviewMailOK is an e-mail with an example.
type PreviewMailOK struct {
	Subject string `json:"subject"`
	Text    string `json:"text"`
	HTML    string `json:"html"`
}

// TestIdentity asks whether an inbox would accept a token. The token is not used up.
type TestIdentity struct {
	Inbox string `json:"inbox"`
	Token string `json:"token"`
}

// TestIdentityOK is what the token says, or why it is refused.
type TestIdentityOK struct {
	Accepted bool   `json:"accepted"`
	Why      string `json:"why,omitempty" enum:"no_key,malformed,algorithm,key,signature,audience,issuer,expired,not_yet,too_long,claims"`
	ID       string `json:"id,omitempty" doc:"claim sub: the site's own identifier of the customer"`
	Name     string `json:"name,omitempty"`
	Email    string `json:"email,omitempty" doc:"only with email_verified"`
}

// ReadConfig asks for the configuration.
type ReadConfig struct {
	SinceVersion uint64      `json:"since_version,omitempty" doc:"of an earlier answer. Queues, inboxes, teams and agents that have not changed since may be left out"`
	Only         *OnlyAgents `json:"only,omitempty" doc:"the answer has exactly these agents, whether they have changed or not"`
}

// OnlyAgents selects agents by their ids or queues, or as a page of a table.
type OnlyAgents struct {
	Agents    []string `json:"agents,omitempty" doc:"at most 500"`
	MembersOf []string `json:"members_of,omitempty" doc:"the active members of these queues"`

	Page *AgentPageQuery `json:"page,omitempty"`
}

// AgentPageQuery selects a numbered page of the agents, sorted by name. All conditions that are given have to hold.
type AgentPageQuery struct {
	Text        string   `json:"text,omitempty" doc:"the name contains it, whatever its case and accents are"`
	Details     bool     `json:"details,omitempty" doc:"for supervisors and administrators: the text may also be in the alias, the login, the e-mail address or a skill"`
	Among       []string `json:"among,omitempty" doc:"only agents with these ids; an empty list matches nobody"`
	Role        string   `json:"role,omitempty" doc:"the id of a custom role, or a built-in role for those who have no custom role"`
	Queue       string   `json:"queue,omitempty" doc:"only agents of this queue"`
	Team        string   `json:"team,omitempty" doc:"only members of this team"`
	Skill       string   `json:"skill,omitempty" doc:"only agents who have a skill with this name, at any level"`
	Deactivated bool     `json:"deactivated,omitempty" doc:"also those who are deactivated"`
	Include     string   `json:"include,omitempty" doc:"an agent who matches in any case, and is in the answer even if on another page"`
	Number      int      `json:"number,omitempty" doc:"from 1; beyond the end = the last page. By default the page of include, or else the first"`
	Limit       int      `json:"limit,omitempty" doc:"agents on a page: 50 by default, at most 200"`
}

// AgentPage says which agents of an answer to config are on the page that was asked for.
type AgentPage struct {
	IDs    []string `json:"ids" class:"plain" doc:"by name"`
	Number int      `json:"number" doc:"from 1"`
	Total  int      `json:"total" doc:"agents on all pages"`
}

// ConfigOK is the whole configuration.
type ConfigOK struct {
	Settings Settings      `json:"settings"`
	Pools    []Pool        `json:"pools"`
	Queues   []Queue       `json:"queues"`
	Inboxes  []InboxConfig `json:"inboxes"`
	Agents   []AgentConfig `json:"agents"`
	Version  uint64        `json:"version"`

	Teams []TeamConfig `json:"teams,omitempty"`
	Roles []RoleConfig `json:"roles,omitempty" doc:"the custom roles"`

	SinceVersion uint64         `json:"since_version,omitempty" doc:"that of the request, if what has not changed since is left out"`
	MemberCounts map[string]int `json:"member_counts,omitempty" doc:"with only: by queue, the number of its active members"`
	SkillCounts  map[string]int `json:"skill_counts,omitempty" doc:"with only: by the name of a skill, the number of active agents who have it"`
	AgentPage    *AgentPage     `json:"agent_page,omitempty" doc:"with only.page"`

	Labels     []Label     `json:"labels"`
	Attributes []Attribute `json:"attributes"`

	Panels []ShownPanel `json:"panels,omitempty" doc:"the panels that are shown beside conversations, by name"`

	Assistant bool `json:"assistant,omitempty" doc:"an assistant helps agents"`

	SearchByMeaning bool `json:"search_by_meaning,omitempty" doc:"the centre has an embeddings server"`

	Identities map[string]string `json:"identities,omitempty" class:"plain" doc:"by inbox with an identity key: secret or keys. The key itself cannot be read"`

	Mail map[string]Mail `json:"mail,omitempty" doc:"by inbox with an e-mail account; only administrators are told more than the address"`

	NoPublicURL bool `json:"no_public_url,omitempty" doc:"the node that answers has no public_url, so its e-mails cannot have links"`

	Bots []ConfigBot `json:"bots,omitempty"`

	ProactiveInboxes []string `json:"proactive_inboxes,omitempty" class:"plain" doc:"inboxes in which a rule on visit can show a message"`
}

// Mail is the e-mail account of an inbox, without its secrets.
type Mail struct {
	From string    `json:"from,omitempty" class:"plain" doc:"address of the sender; empty = the inbox sends no e-mail"`
	SMTP *SMTP     `json:"smtp,omitempty"`
	IMAP *IMAP     `json:"imap,omitempty"`
	Push *MailPush `json:"push,omitempty"`
}
