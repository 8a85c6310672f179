package protocol

// Line is the last message of a conversation, shortened to 200 characters.
type Line struct {
	Text    string `json:"text" class:"text" public:"true" doc:"of a message without text the name of its first file"`
	File    string `json:"file,omitempty" class:"text" public:"true" doc:"name of its first file"`
	At      int64  `json:"at" public:"true"`
	From    string `json:"from" class:"plain" public:"true" enum:"customer,agent,bot,system"`
	Note    bool   `json:"note,omitempty" public:"false"`
	Deleted bool   `json:"deleted,omitempty" public:"true" doc:"the message was deleted, and its text is empty"`
	By      *Named `json:"by,omitempty" public:"false" doc:"to agents: the agent or the bot that wrote it"`
	Via     string `json:"via,omitempty" class:"plain" public:"false" enum:"email,api,whatsapp" doc:"to agents: how the customer has written, if not in the chat"`
	Program *Named `json:"program,omitempty" public:"true" doc:"the API key, if a program wrote it; from is then system"`
}

// Conv is a conversation as its customer sees it.
type Conv struct {
	Conv      string `json:"conv" class:"plain" public:"true"`
	Number    uint64 `json:"number" public:"true"`
	Status    string `json:"status" class:"plain" public:"true" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`
	Seq       uint64 `json:"seq" public:"true" doc:"public number of the last event"`
	Agent     *Named `json:"agent,omitempty" public:"true" doc:"who has the conversation, or had it when it ended"`
	Bot       *Named `json:"bot,omitempty" public:"true" doc:"the bot that has the conversation, or had it when it ended; request_agent asks for a person"`
	StartedAt int64  `json:"started_at" public:"true"`
	EndedAt   int64  `json:"ended_at,omitempty" public:"true"`
	Survey    bool   `json:"survey" public:"true"`
	Score     string `json:"score,omitempty" class:"plain" public:"true" enum:"bad,fine,good"`
	Last      *Line  `json:"last,omitempty" public:"true"`
	Position  int    `json:"position,omitempty" public:"true"`
	Delivered uint64 `json:"delivered" public:"true" doc:"how far the agents' side has received"`
	Seen      uint64 `json:"seen" public:"true" doc:"how far the agents' side has read"`
	Unread    uint64 `json:"unread" public:"true" doc:"events after the customer's own seen"`
	Kind      string `json:"kind" class:"plain" public:"true" required:"false" enum:"live,ticket"`
	Subject   string `json:"subject,omitempty" class:"text" public:"true" doc:"of a ticket"`

	AwaitsApproval bool `json:"awaits_approval,omitempty" public:"true" doc:"a change that the customer has confirmed waits for an agent, so the button that withdraws it works"`
}

// Row is a conversation as agents see it.
type Row struct {
	Conv            string `json:"conv" class:"plain"`
	Number          uint64 `json:"number"`
	Status          string `json:"status" class:"plain" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`
	Route           string `json:"route" class:"plain" enum:"idle,queued,offered,assigned"`
	Activity        string `json:"activity" class:"plain" enum:"active,inactive,customer_gone"`
	Contact         string `json:"contact" class:"plain"`
	Inbox           string `json:"inbox" class:"plain"`
	Queue           Named  `json:"queue"`
	Name            string `json:"name" class:"mixed"`
	Email           string `json:"email,omitempty" class:"contact"`
	Verified        bool   `json:"verified,omitempty" doc:"the site has signed who the customer is; name and email may still be typed"`
	EnteredCode     bool   `json:"entered_code,omitempty" doc:"the customer has entered a code that the assistant has sent to email"`
	Page            string `json:"page,omitempty" class:"hidden"`
	Language        string `json:"language,omitempty" class:"plain"`
	Owner           *Named `json:"owner,omitempty" doc:"to whom it is assigned, or was when it ended"`
	OfferedTo       *Named `json:"offered_to,omitempty"`
	Offer           string `json:"offer,omitempty" class:"plain"`
	OfferUntil      int64  `json:"offer_until,omitempty"`
	Seq             uint64 `json:"seq"`
	StartedAt       int64  `json:"started_at"`
	QueuedAt        int64  `json:"queued_at,omitempty"`
	AssignedAt      int64  `json:"assigned_at,omitempty"`
	EndedAt         int64  `json:"ended_at,omitempty"`
	ResolveAt       int64  `json:"resolve_at,omitempty" doc:"time at which an agent's resolve takes effect; until then reopen or a message of the customer cancels it"`
	SnoozedUntil    int64  `json:"snoozed_until,omitempty" doc:"of a snoozed conversation; left out: until the customer writes"`
	SnoozeEndedAt   int64  `json:"snooze_ended_at,omitempty" doc:"when its snooze ended; left out once an agent has replied, parked or resolved it"`
	Priority        string `json:"priority,omitempty" class:"plain" enum:"urgent,high,low" doc:"normal when left out"`
	Muted           bool   `json:"muted,omitempty" doc:"the customer's messages do not reopen it"`
	DeletedAt       int64  `json:"deleted_at,omitempty" doc:"of a deleted conversation, which only supervisors see"`
	EmailFailed     bool   `json:"email_failed,omitempty" doc:"the last e-mail to the customer's address came back"`
	Mail            bool   `json:"mail,omitempty" doc:"of a ticket: answers also go to the customer by e-mail; otherwise they are only in the chat"`
	Unreachable     bool   `json:"unreachable,omitempty" doc:"it was imported, and replies reach its customer neither in the chat nor by e-mail"`
	MailNext        int64  `json:"mail_next,omitempty" doc:"an e-mail could not be sent yet; this is the next attempt"`
	MailFailedAt    int64  `json:"mail_failed_at,omitempty" doc:"when an e-mail with replies has failed for good; send_mail sends them again"`
	UnansweredSince int64  `json:"unanswered_since,omitempty"`
	ReplyWarn       int64  `json:"reply_warn,omitempty" doc:"when half the time for the reply is over, in business hours"`
	ReplyDue        int64  `json:"reply_due,omitempty" doc:"by when the customer should have a reply"`
	ResolveDue      int64  `json:"resolve_due,omitempty" doc:"by when it should be resolved, in business hours"`
	Policy          string `json:"policy,omitempty" class:"plain" doc:"name of the service level policy that sets these times"`
	Last            *Line  `json:"last,omitempty"`
	CustomerOnline  bool   `json:"customer_online"`
	Score           string `json:"score,omitempty" class:"plain" enum:"bad,fine,good"`
	Comment         string `json:"comment,omitempty" class:"plain"`
	CloseReason     string `json:"close_reason,omitempty" class:"plain"`
	Previous        string `json:"previous,omitempty" class:"plain"`
	Delivered       uint64 `json:"delivered" doc:"how far the customer has received, as agents' seq"`
	Seen            uint64 `json:"seen" doc:"how far the customer has read, as agents' seq"`
	MySeen          uint64 `json:"my_seen"`
	Peek            bool   `json:"peek" doc:"whether the inbox allows agents to see text while it is typed"`

	Channel string   `json:"channel,omitempty" class:"plain" enum:"web,email,api,whatsapp" doc:"where it began; left out if that was before cluster version 4"`
	Kind    string   `json:"kind" class:"plain" required:"false" enum:"live,ticket" doc:"a ticket is answered later, by e-mail"`
	Subject string   `json:"subject,omitempty" class:"text" doc:"of a ticket"`
	Copies  []string `json:"copies,omitempty" class:"contact" doc:"the other people of the last e-mail: cc of a reply to all"`
	Linked  []Linked `json:"linked,omitempty" doc:"tickets that were created from it, or the conversation from which it was created"`

	Recipient *Recipient `json:"recipient,omitempty" doc:"who gets its e-mails, if name and email are those of a record with another address, into which the customer's was merged"`

	Messaging *Messaging `json:"messaging,omitempty" doc:"only in a messaging channel"`

	Sides          []SideConversation `json:"sides,omitempty" doc:"side conversations, oldest first; left out for bots and in webhooks, as the next two"`
	InboxMail      bool               `json:"inbox_mail,omitempty" doc:"the inbox sends e-mail, which forward needs"`
	ForwardDomains []string           `json:"forward_domains,omitempty" class:"plain" doc:"the setting of the inbox"`

	Bot      *Named `json:"bot,omitempty" doc:"the bot that has the conversation, or had it last"`
	Handover string `json:"handover,omitempty" class:"plain" enum:"bot,customer,timeout,failed,disabled,limit,agent,rule" doc:"why that bot has lost it, as in the event handed_over"`
	Summary  string `json:"summary,omitempty" class:"plain" doc:"the first 500 characters of the bot's summary, until an agent gets the conversation; left out in webhooks, because it is a note"`

	Topic      string   `json:"topic,omitempty" class:"plain" doc:"chosen by the customer before the chat"`
	Labels     []string `json:"labels,omitempty" class:"plain"`
	Attributes Values   `json:"attributes,omitempty" class:"text"`

	Skills []Requirement `json:"skills,omitempty" doc:"that it requires; one whose until has passed does not apply"`

	Participants []Named      `json:"participants,omitempty" doc:"agents who take part beside the owner"`
	Invited      []Invitation `json:"invited,omitempty" doc:"agents who have not answered yet"`
	Transfers    int          `json:"transfers,omitempty" doc:"how often it was transferred since the customer last came, at most 16"`

	MergedInto       string               `json:"merged_into,omitempty" class:"plain" doc:"the conversation into which it was merged"`
	MergedIntoNumber uint64               `json:"merged_into_number,omitempty"`
	Merged           []MergedConversation `json:"merged,omitempty" doc:"the conversations that were merged directly into it, oldest first"`
}

// Recipient is the customer as the conversation itself knows them.
type Recipient struct {
	Name  string `json:"name" class:"mixed"`
	Email string `json:"email,omitempty" class:"contact" doc:"left out: no e-mails are sent"`
}

// Linked is a linked conversation.
type Linked struct {
	Conv   string `json:"conv" class:"plain"`
	Number uint64 `json:"number"`
	Kind   string `json:"kind" class:"plain" enum:"live,ticket"`
	Status string `json:"status" class:"plain" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`

	MergedInto string `json:"merged_into,omitempty" class:"plain" doc:"as in a row"`
}

// Invitation asks an agent to take part in a conversation, or to take it over. The agent answers with accept or decline.
type Invitation struct {
	Agent    Named  `json:"agent"`
	By       Named  `json:"by"`
	Transfer bool   `json:"transfer,omitempty" doc:"to take it over"`
	Note     string `json:"note,omitempty" class:"plain" doc:"shortened to 200 characters"`
	Offer    string `json:"offer" class:"plain"`
	Until    int64  `json:"until"`

	Unattended bool `json:"unattended,omitempty" doc:"the queue asks, because the owner (by) has not replied in time"`
}

// Values are custom attributes by key. A value is a string, a number or a boolean, as the type of the attribute says.
type Values map[string]any

// Inbox is an inbox for the loader and the widget.
type Inbox struct {
	ID        string `json:"id" class:"plain" public:"true"`
	Name      string `json:"name" class:"name" public:"true"`
	Anonymous bool   `json:"anonymous" public:"true"`
	Peek      bool   `json:"peek" public:"true"`
	Rating    bool   `json:"rating" public:"true"`
	Brand     string `json:"brand,omitempty" class:"plain" public:"true" doc:"colour, #rrggbb"`
	Centre    string `json:"centre" class:"plain" public:"true"`

	Form        []FormField       `json:"form,omitempty" public:"true" doc:"the fields before the chat, in their order"`
	TicketForm  []FormField       `json:"ticket_form,omitempty" public:"true" doc:"the fields of the form for a ticket, in their order"`
	NoForm      bool              `json:"no_form,omitempty" public:"true" doc:"no fields are asked for before the chat"`
	Greeting    string            `json:"greeting,omitempty" class:"plain" public:"true" doc:"with no_form: the greeting, which is shown before the first message"`
	Labels      map[string]string `json:"labels,omitempty" class:"plain" public:"true" doc:"replace the standard labels of name, email, subject, topic and text"`
	Mail        bool              `json:"mail,omitempty" public:"true" doc:"the inbox sends e-mail"`
	Topics      []string          `json:"topics,omitempty" class:"plain" public:"true" doc:"subjects of which the customer chooses one"`
	Consent     string            `json:"consent,omitempty" class:"plain" public:"true" doc:"text that the customer must agree to"`
	ConsentLink string            `json:"consent_link,omitempty" class:"plain" public:"true"`
	Bot         *Named            `json:"bot,omitempty" public:"true" doc:"answers new conversations first"`
	Articles    bool              `json:"articles,omitempty" public:"true" doc:"suggest is asked before the first message is sent"`

	Logo   string `json:"logo,omitempty" class:"plain" public:"true" doc:"image as a data: address"`
	Notice string `json:"notice,omitempty" class:"plain" public:"true" doc:"line at the top of the chat"`
	Links  []Link `json:"links,omitempty" public:"true"`

	GreetingTranslated bool `json:"greeting_translated,omitempty" public:"true" doc:"the greeting has versions for languages, which read_greeting returns"`

	RememberOnSite bool `json:"remember_on_site,omitempty" public:"true" doc:"the page around the chat may store the secret of an anonymous visitor, and what a visitor has not sent yet"`

	Archived bool `json:"archived,omitempty" public:"true" doc:"no conversation starts; those that are not closed continue"`
}

// Link is a link in the chat.
type Link struct {
	Text string `json:"text" class:"text" public:"true"`
	URL  string `json:"url" class:"plain" public:"true"`
}

// FormField is a field of the form before the chat.
type FormField struct {
	Key      string   `json:"key" class:"plain" public:"true" doc:"name, email, or the key of an attribute; in the form for a ticket also subject and text"`
	Required bool     `json:"required,omitempty" public:"true"`
	Name     string   `json:"name,omitempty" class:"mixed" public:"true" doc:"of the attribute"`
	Type     string   `json:"type,omitempty" class:"plain" public:"true" enum:"text,number,date,choice,checkbox,link" doc:"of the attribute"`
	Choices  []string `json:"choices,omitempty" class:"plain" public:"true"`
}

// ConvPush is the current state of a customer's conversation. It is sent when no event has
// carried a change.
type ConvPush struct {
	Conv Conv `json:"conv" public:"true"`
}

// HiddenPush says that the reader may not read a conversation any more.
type HiddenPush struct {
	Erased bool `json:"erased,omitempty" public:"true" doc:"it was erased for good, so the client should remove what it keeps of it"`
}

// Pushes are all kinds of frames without a seq.
var Pushes = []Kind{
	{"queue", QueuePush{}, "To customers, with `conv`: the place in the queue. Position 0 without other fields means that the wait is over."},
	{"availability", Availability{}, "To customers, within 2 s of a change, also before a conversation begins. `chat`: an agent or the inbox's bot can answer at once; `wait`: the customer waits; `message`: the queue is closed, or nobody is available and it takes tickets. With topics, the first fields are those of the topic with the best state."},
	{"chat_availability", ChatAvailabilityPush{}, "To customers, with `conv`: the queue of a waiting ticket takes no chats, so `live` would be refused, or it takes them again."},
	{"inbox", Inbox{}, "To customers, within 2 s of a change: the form, the topics and the appearance of the inbox. It replaces the one from hello."},
	{"typing", TypingPush{}, "To the other side. Customers get it only from agents who answer them, and not for notes."},
	{"stream", StreamPush{}, "To both sides, with `conv`: a message that is still being written. It ends with the next message of its author, with a change of the status, or after 10 s without another one."},
	{"viewing", ViewingPush{}, "To agents: a colleague has the conversation on the screen. It ends after 60 s without another one."},
	{"peek", PeekPush{}, "To the owner, participants and supervisors who follow the conversation, if the inbox allows it: the customer's unsent text."},
	{"visits", VisitsPush{}, "To the same agents as `peek`, in every inbox: after each visit, and when an agent begins to follow."},
	{"marks", MarksPush{}, "To the other side, in the receiver's numbers, and to an agent's own other pages. Customers get only those of their own agent."},
	{"online", OnlinePush{}, "To agents, with `conv`: whether the customer is connected."},
	{"me", Me{}, "To an agent: the own state, right after hello and on every change, at most 4 times a second."},
	{"result", ResultPush{}, "To agents: see [Subscriptions](#subscriptions)."},
	{"role", RolePush{}, "To an agent whose role or custom role has changed. It already applies, so the client should drop what it has loaded."},
	{"row", RowOK{}, "To agents: the conversation was offered or assigned, has changed without an event, or its events were read from the log."},
	{"conv", ConvPush{}, "To customers, with `conv`: the conversation has changed without an event, or its events were read from the log."},
	{"hidden", HiddenPush{}, "To both sides, with `conv`: the reader gets nothing more about the conversation. Customers get it when it was deleted."},
	{"queues", QueuesPush{}, "To watchers: the queues that the agent sees, every 2 s if they have changed. In the short form only those that have changed, unless `all` is set."},
	{"agents", AgentsPush{}, "To watchers, at most 4 times a second: the agents that have changed. With `all` they replace those sent earlier, as at first and, except in the short form, after a deactivation. Watchers with the role agent get no `reason`, and `since` 0."},
	{"bye", Bye{}, "To both sides, before the server closes the connection."},
}

// QueuePush has the position of a waiting customer. It is 0 if the conversation no longer waits, if no agent serves the queue,
// or if it waits for its agent.
type QueuePush struct {
	Position    int    `json:"position" public:"true"`
	WaitMS      int64  `json:"wait_ms,omitempty" public:"true" doc:"estimated wait, rounded up; left out if it is unknown"`
	WaitFromMS  int64  `json:"wait_from_ms,omitempty" public:"true" doc:"about four in five waits are between this and wait_to_ms"`
	WaitToMS    int64  `json:"wait_to_ms,omitempty" public:"true" doc:"left out while the queue has had too few waits for a range"`
	Unstaffed   bool   `json:"unstaffed,omitempty" public:"true" doc:"the customer waits, but no agent serves the queue at the moment"`
	Closed      bool   `json:"closed,omitempty" public:"true" doc:"a supervisor has closed the queue; the conversation still waits"`
	OpensAt     int64  `json:"opens_at,omitempty" public:"true" doc:"of such a queue; left out if that is not known"`
	Say         string `json:"say,omitempty" class:"plain" public:"true" doc:"from a supervisor to everybody who waits"`
	ReturnUntil int64  `json:"return_until,omitempty" public:"true" doc:"until then the conversation waits for the agent who had it and is on a break; after that it waits in the queue"`
}

// Availability tells a customer whether somebody answers a new conversation: at once, after a wait, or later. If the inbox has topics,
// state, opens_at and ticket are those of the topic with the best state.
type Availability struct {
	State   string              `json:"state" class:"plain" public:"true" enum:"chat,wait,message"`
	OpensAt int64               `json:"opens_at,omitempty" public:"true" doc:"time at which the queue opens; left out if it is open or never opens"`
	Ticket  bool                `json:"ticket,omitempty" public:"true" doc:"the customer should leave a ticket; otherwise a message in the chat is kept until an agent answers"`
	Topics  []TopicAvailability `json:"topics,omitempty" public:"true"`
	Agents  *AgentAvailability  `json:"agents,omitempty" public:"true" doc:"only while a bot answers first, and state is therefore chat: the availability without the bot, which applies to tickets and to answers to an agent's proactive message"`
}

// ChatAvailabilityPush tells the customer of a waiting ticket whether it can become a chat.
type ChatAvailabilityPush struct {
	Available bool `json:"available" public:"true" doc:"false while the queue is closed, full or without agents"`
}

// AgentAvailability is the availability that an inbox would have without its bot.
type AgentAvailability struct {
	State   string              `json:"state" class:"plain" public:"true" enum:"chat,wait,message"`
	OpensAt int64               `json:"opens_at,omitempty" public:"true"`
	Ticket  bool                `json:"ticket,omitempty" public:"true"`
	Topics  []TopicAvailability `json:"topics,omitempty" public:"true"`
}

// TopicAvailability is the availability for conversations about a topic.
type TopicAvailability struct {
	Topic   string `json:"topic" class:"plain" public:"true"`
	State   string `json:"state" class:"plain" public:"true" enum:"chat,wait,message"`
	OpensAt int64  `json:"opens_at,omitempty" public:"true"`
	Ticket  bool   `json:"ticket,omitempty" public:"true"`
}

// TypingPush reports that somebody is typing.
type TypingPush struct {
	Who Who  `json:"who" public:"true"`
	On  bool `json:"on" public:"true"`

	Note bool `json:"note,omitempty" public:"false" doc:"to agents: it is a note"`
}

// ViewingPush reports to agents that a colleague has the conversation on the screen. It is sent again while this lasts.
type ViewingPush struct {
	Who Who    `json:"who"`
	On  bool   `json:"on"`
	Tab string `json:"tab" class:"plain" doc:"tells the pages of one agent apart"`
}

// PeekPush is the text that the customer is typing.
type PeekPush struct {
	Text string `json:"text" class:"text"`
}

// VisitsPush has the pages that the customer visited last during the conversation.
type VisitsPush struct {
	Pages []VisitedPage `json:"pages" class:"hidden" doc:"the newest first, at most 10"`
}

// VisitedPage is a page of the site on which the chat is.
type VisitedPage struct {
	Page  string `json:"page" doc:"its address"`
	Title string `json:"title,omitempty"`
	At    int64  `json:"at"`
}

// MarksPush reports how far somebody has received and read the conversation, in the numbers of the receiver.
type MarksPush struct {
	Of        string `json:"of" class:"plain" public:"true" doc:"customer, or an agent's id"`
	Delivered uint64 `json:"delivered" public:"true"`
	Seen      uint64 `json:"seen" public:"true"`
}

// OnlinePush reports whether the customer is connected.
type OnlinePush struct {
	On bool `json:"on"`
}

// Me is an agent's own state.
type Me struct {
	Presence    string    `json:"presence" class:"plain" enum:"accepting,not_accepting,break,call,offline"`
	Reason      string    `json:"reason,omitempty" class:"mixed"`
	Since       int64     `json:"since"`
	Automatic   bool      `json:"automatic,omitempty" doc:"set by the system, such as after missed offers"`
	Connected   bool      `json:"connected"`
	Workload    int       `json:"workload"`
	Limit       int       `json:"limit"`
	Tickets     int       `json:"tickets,omitempty" doc:"open tickets in hand and offered, which count apart"`
	TicketLimit int       `json:"ticket_limit,omitempty"`
	Misses      int       `json:"misses"`
	Offers      []Offer   `json:"offers"`
	Work        []Work    `json:"work"`
	WrapUps     []WrapUp  `json:"wrap_ups,omitempty" doc:"oldest first; the workload includes them"`
	Done        []Done    `json:"done" doc:"newest first"`
	Mentions    []Mention `json:"mentions" doc:"newest first"`
	Unreported  bool      `json:"unreported,omitempty" doc:"the last phone call ended after 4 h, because nobody reported its end; until the next change of the presence"`
	By          *Named    `json:"by,omitempty" doc:"the supervisor who set the presence"`
	Say         string    `json:"say,omitempty" class:"plain" doc:"what the supervisor says about it"`
	Name        string    `json:"name,omitempty" class:"mixed" doc:"the agent's current name"`
	Paused      bool      `json:"paused,omitempty" doc:"the centre was restored from a backup, and e-mail and Web Push wait for resume_outbound"`

	SecondFactorUntil int64 `json:"second_factor_until,omitempty" doc:"as in account"`
}

// Mention is the last note of a conversation that mentions the agent.
type Mention struct {
	Conv   string `json:"conv" class:"plain"`
	Number uint64 `json:"number"`
	Seq    uint64 `json:"seq" doc:"of the note"`
	At     int64  `json:"at"`
	By     Named  `json:"by"`
	Unread bool   `json:"unread,omitempty" doc:"until read_mention"`
	Reason string `json:"reason,omitempty" class:"plain" enum:"side_reply,side_failed,reply_failed,merged" doc:"in place of a mention: a third party has answered, an e-mail to one has failed, a reply has not reached the customer, or a conversation was merged into this one. by is empty for all but the last"`
}

// Offer is an open offer to the agent, or a colleague's question, which is in the field invited of the conversation's row.
type Offer struct {
	Conv      string `json:"conv" class:"plain"`
	Offer     string `json:"offer" class:"plain"`
	Until     int64  `json:"until"`
	MissLimit int    `json:"miss_limit" doc:"missed offers in a row after which the queue sets the agent to a break; misses counts them. 0 for a colleague's question"`
}

// Work is a conversation that the agent owns.
type Work struct {
	Conv  string `json:"conv" class:"plain"`
	Offer string `json:"offer" class:"plain"`
	Since int64  `json:"since"`
}

// WrapUp is the time after a chat in which its slot stays in use. The command end_wrap_up ends it earlier.
type WrapUp struct {
	Conv  string `json:"conv" class:"plain"`
	Until int64  `json:"until"`
}

// Done is a conversation that the agent has finished.
type Done struct {
	Conv string `json:"conv" class:"plain"`
	At   int64  `json:"at"`
}

// QueuesPush is the current state of queues.
type QueuesPush struct {
	Queues []QueueRow `json:"queues"`
	All    bool       `json:"all,omitempty" doc:"in the short form: these replace all that were sent earlier"`
}

// QueueRow is the current state of a queue.
type QueueRow struct {
	ID              string    `json:"id" class:"plain"`
	Name            string    `json:"name" class:"name"`
	Waiting         int       `json:"waiting"`
	OldestSince     int64     `json:"oldest_since,omitempty"`
	ReplyMS         int64     `json:"reply_ms" doc:"after this wait for an agent or an answer a conversation is late"`
	Accepting       int       `json:"accepting" doc:"members who accept"`
	Free            int       `json:"free" doc:"members who accept and have room"`
	PerAssignmentMS int64     `json:"per_assignment_ms,omitempty"`
	WaitMS          int64     `json:"wait_ms,omitempty" doc:"estimated wait of the next customer, as the chat would say it; left out if it is unknown"`
	WaitFromMS      int64     `json:"wait_from_ms,omitempty"`
	WaitToMS        int64     `json:"wait_to_ms,omitempty" doc:"the range of that wait, as in the push queue"`
	Assigned        int       `json:"assigned" doc:"conversations that got their first agent, since the queue was created"`
	Ended           int       `json:"ended" doc:"conversations that ended before an agent had them, since the queue was created"`
	Late            int       `json:"late" doc:"conversations that waited for their first agent for longer than the threshold of the service level, since the queue was created, also those that still wait"`
	First           []Waiting `json:"first" doc:"the first 20 in order"`
	Tickets         int       `json:"tickets,omitempty" doc:"tickets that wait; the other figures are those of live conversations"`
	OldestTicket    int64     `json:"oldest_ticket,omitempty" doc:"since when the oldest of them waits"`
	ReadOnly        bool      `json:"read_only,omitempty" doc:"the agent sees its conversations, and cannot take them"`
	Closed          bool      `json:"closed,omitempty" doc:"outside of its business hours"`
	OpensAt         int64     `json:"opens_at,omitempty" doc:"of a closed queue; left out if it never opens"`
	ByHand          *ByHand   `json:"by_hand,omitempty" doc:"opened or closed with shut_queue, whatever its business hours are"`
	BeginsAt        int64     `json:"begins_at,omitempty" doc:"when its business hours begin next, whatever is set by hand; left out if it is always open"`
	Manages         bool      `json:"manages,omitempty" doc:"the agent may use shut_queue"`
	Lacks           []Lack    `json:"lacks,omitempty" doc:"up to 10 sets of skills, the one with the most conversations first"`

	ServiceLevelGoal int32 `json:"service_level_goal,omitempty" doc:"the goal in effect, in percent; left out by nodes before cluster version 5"`
	ServiceLevelMS   int64 `json:"service_level_ms,omitempty" doc:"the threshold in effect; likewise"`

	Thresholds *Thresholds `json:"thresholds,omitempty" doc:"the queue's settings alert_*; left out if none is set"`
}

// Thresholds are the values of a queue's figures at which supervisors are alerted.
type Thresholds struct {
	Waiting      int32 `json:"waiting,omitempty"`
	WaitMS       int64 `json:"wait_ms,omitempty"`
	Accepting    int32 `json:"accepting,omitempty"`
	ServiceLevel int32 `json:"service_level,omitempty"`
	Abandoned    int32 `json:"abandoned,omitempty"`
}

// ByHand is a time in which a queue is open or closed by hand.
type ByHand struct {
	Open  bool   `json:"open"`
	Until int64  `json:"until,omitempty" doc:"left out: until it is changed"`
	Say   string `json:"say,omitempty" class:"plain" doc:"what customers who wait are told"`
	By    *Named `json:"by,omitempty" doc:"who did it; left out: the cluster's operator"`
}

// Waiting is a conversation that waits in a queue.
type Waiting struct {
	Conv      string `json:"conv" class:"plain"`
	Since     int64  `json:"since"`
	OfferedTo string `json:"offered_to,omitempty" class:"plain"`
}

// AgentsPush has the agents that have changed, or all of them.
type AgentsPush struct {
	Agents []AgentRow `json:"agents"`
	// All reports that these are all agents. Any other agent that was sent earlier is deactivated.
	All  bool         `json:"all,omitempty"`
	Gone []string     `json:"gone,omitempty" class:"plain" doc:"in the short form: the agents who were deactivated. With a wall also those who are no longer watched"`
	Wall *WallSummary `json:"wall,omitempty" doc:"after a watch with wall, and then at most once a second if it has changed"`
	Team *WallTeam    `json:"team,omitempty" doc:"of the wall, with all and if it has changed"`
}

// AgentRow is the current state of an agent.
type AgentRow struct {
	ID          string `json:"id" class:"plain"`
	Name        string `json:"name" class:"name"`
	Presence    string `json:"presence" class:"plain" enum:"accepting,not_accepting,break,call,offline"`
	Reason      string `json:"reason,omitempty" class:"mixed"`
	Since       int64  `json:"since"`
	Connected   bool   `json:"connected"`
	Workload    int    `json:"workload" doc:"slots in use, also by offers"`
	Offered     int    `json:"offered,omitempty" doc:"of the workload, offers that are not answered yet"`
	WrapUps     int    `json:"wrap_ups,omitempty" doc:"of the workload, slots in wrap-up"`
	Limit       int    `json:"limit"`
	Tickets     int    `json:"tickets,omitempty" doc:"open tickets in hand and offered, which count apart"`
	TicketLimit int    `json:"ticket_limit,omitempty"`
	Unreported  bool   `json:"unreported,omitempty" doc:"the last phone call ended after 4 h, because nobody reported its end"`
}

// Bye is sent before the server closes the connection.
type Bye struct {
	Why         string `json:"why" class:"plain" public:"true" enum:"draining,signed_out,replaced,banned"`
	ReconnectMS int64  `json:"reconnect_ms" public:"true"`
	Gateway     string `json:"gateway,omitempty" class:"plain" public:"true" doc:"the WebSocket address to try first"`
	By          *Named `json:"by,omitempty" public:"false" doc:"the supervisor who signed the agent out"`
	Say         string `json:"say,omitempty" class:"plain" public:"false" doc:"what the supervisor says about it"`
}
