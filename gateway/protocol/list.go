package protocol

// List selects conversations. A missing field selects all.
type List struct {
	Queue      string `json:"queue,omitempty"`
	Owner      string `json:"owner,omitempty" doc:"the agent who has the conversation, or had it when it ended"`
	Team       string `json:"team,omitempty" doc:"the owner is a member of this team"`
	Status     string `json:"status,omitempty" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`
	Contact    string `json:"contact,omitempty"`
	Inbox      string `json:"inbox,omitempty"`
	Channel    string `json:"channel,omitempty" enum:"web,email,api,whatsapp" doc:"where it began; those from before cluster version 4 have none"`
	Priority   string `json:"priority,omitempty" enum:"urgent,high,normal,low"`
	SLA        string `json:"sla,omitempty" enum:"breached,overdue" doc:"overdue: reply_due or resolve_due has come, whatever the status; breached: also those that have missed a target earlier, whether or not they have ended"`
	Unsent     bool   `json:"unsent,omitempty" doc:"only those with an e-mail that is late, or with replies that have failed by e-mail or in a messaging channel in the last 7 days"`
	Kind       string `json:"kind,omitempty" enum:"live,ticket"`
	Abandoned  bool   `json:"abandoned,omitempty" doc:"only conversations that ended before an agent had them"`
	Figure     string `json:"figure,omitempty" enum:"answered,late,abandoned" doc:"only conversations that this figure of the queues counts; queue is then the one that counted them, also if they have moved on"`
	Score      string `json:"score,omitempty" enum:"bad,fine,good" doc:"of the customer's rating"`
	Rated      bool   `json:"rated,omitempty" doc:"only those with a rating"`
	Commented  bool   `json:"commented,omitempty" doc:"only those whose rating has a comment"`
	RatedSince int64  `json:"rated_since,omitempty" doc:"rated at that time or later; only whole seconds count"`
	Since      int64  `json:"since,omitempty" doc:"started at that time or later"`
	Until      int64  `json:"until,omitempty" doc:"started before that time"`
	EndedSince int64  `json:"ended_since,omitempty" doc:"ended at that time or later, to within a second; also set since to keep the list fast"`
	Mine       bool   `json:"mine,omitempty" doc:"open ones that one has or takes part in, and ended ones in which one took part"`
	Unassigned bool   `json:"unassigned,omitempty" doc:"open ones that no agent and no bot has"`
	Ended      *bool  `json:"ended,omitempty" doc:"true: resolved or closed; false: all others"`
	Merged     *bool  `json:"merged,omitempty" doc:"true: only those that are merged into another conversation; false: all others"`
	Parked     bool   `json:"parked,omitempty" doc:"only those that are pending, on hold or snoozed"`
	ReturnsTo  string `json:"returns_to,omitempty" doc:"only those that wait, and that this agent had last"`
	Deleted    bool   `json:"deleted,omitempty" doc:"only those that were deleted in the last 30 days, which are in no other list; for supervisors"`
	Style      string `json:"style,omitempty" enum:"live,live_return,messaging"`
	Text       string `json:"text,omitempty" doc:"each word occurs in the name, e-mail address, number, subject or last message; at most 200 characters"`

	Labels     []string `json:"labels,omitempty" doc:"those that have all of these labels"`
	Attributes Values   `json:"attributes,omitempty" doc:"those that have all of these values. For a choice or a checkbox also a list of strings, of which the present value is one: a checkbox has true and false, and an empty string means not set"`

	Column     string `json:"column,omitempty" enum:"name,email,served,started,duration,idle,inbox,rating,comment" doc:"sort by this column, instead of sort: lowest value first, among equal ones the least idle; served: by queue, then agent; inbox: by its name; rating: the worst first, none last; comment: those with one first, then by rating"`
	Descending bool   `json:"descending,omitempty" doc:"the opposite order of a column"`
	Sort       string `json:"sort,omitempty" enum:"activity,started,unanswered,due" doc:"newest activity first, which is the default; newest start first; longest unanswered customer first; least time left for a reply or the resolution first"`
	After      string `json:"after,omitempty" doc:"cursor of the last row of the previous page"`
	Limit      *int   `json:"limit,omitempty" doc:"1 to 200; default 50"`
	CountLimit int    `json:"count_limit,omitempty" doc:"total and counts stop at this number, which keeps the list fast in a long history; default: they are exact"`
	Backlog    bool   `json:"backlog,omitempty" doc:"also count those that have not ended by queue and inbox"`
	Details    bool   `json:"details,omitempty" doc:"the rows also have details, as an export needs them; this reads the events of each row, and needs cluster version 6"`

	WithAttributes bool `json:"with_attributes,omitempty" doc:"the rows also have their attributes"`
}

// ListOK is the answer to list.
type ListOK struct {
	Rows    []ListRow `json:"rows"`
	More    bool      `json:"more"`
	Total   int       `json:"total" doc:"conversations on all pages, at most count_limit"`
	Counts  Counts    `json:"counts"`
	Partial bool      `json:"partial,omitempty" doc:"part of the cluster did not answer, so conversations may be missing"`

	Backlog []Backlog `json:"backlog,omitempty" doc:"if it was asked for: an entry for each queue and inbox that have such conversations"`
}

// Backlog counts the conversations of a list that have not ended, in one queue and one inbox. count_limit does not apply.
type Backlog struct {
	Queue       string `json:"queue" class:"plain"`
	Inbox       string `json:"inbox" class:"plain"`
	Total       int    `json:"total"`
	Waiting     int    `json:"waiting" doc:"live conversations in the status new"`
	OldestSince int64  `json:"oldest_since,omitempty" doc:"since when the oldest of these waits; as in QueueRow, one that has come back keeps its age"`
	Tickets     int    `json:"tickets" doc:"tickets in the status new"`
	Assigned    int    `json:"assigned" doc:"live conversations in the status open"`
	Overdue     int    `json:"overdue" doc:"of any kind and status, as the filter sla selects them"`
}

// UnseenQueuesOK is the answer to unseen_queues.
type UnseenQueuesOK struct {
	Queues  []Named `json:"queues" doc:"sorted by name"`
	Partial bool    `json:"partial,omitempty" doc:"part of the cluster did not answer, so queues may be missing"`
}

// Counts are the totals of the same list with mine, with unassigned, and with neither.
type Counts struct {
	Mine       int `json:"mine"`
	Unassigned int `json:"unassigned"`
	All        int `json:"all"`
}

// ListRow is a conversation in a list, in its state when the list was read.
type ListRow struct {
	Conv             string   `json:"conv" class:"plain"`
	Number           uint64   `json:"number"`
	Status           string   `json:"status" class:"plain" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`
	Route            string   `json:"route" class:"plain" enum:"idle,queued,offered,assigned"`
	Contact          string   `json:"contact" class:"plain"`
	Inbox            string   `json:"inbox" class:"plain"`
	Queue            Named    `json:"queue"`
	Name             string   `json:"name" class:"mixed"`
	Email            string   `json:"email,omitempty" class:"contact"`
	Owner            *Named   `json:"owner,omitempty" doc:"who has it, or had it when it ended"`
	OfferedTo        *Named   `json:"offered_to,omitempty"`
	ReturnsTo        *Named   `json:"returns_to,omitempty" doc:"of a waiting conversation: the agent who had it last"`
	StartedAt        int64    `json:"started_at"`
	ActiveAt         int64    `json:"active_at" doc:"last message of either side"`
	QueuedAt         int64    `json:"queued_at,omitempty"`
	EndedAt          int64    `json:"ended_at,omitempty"`
	MergedInto       string   `json:"merged_into,omitempty" class:"plain" doc:"as in Row"`
	MergedIntoNumber uint64   `json:"merged_into_number,omitempty" doc:"as in Row"`
	SnoozedUntil     int64    `json:"snoozed_until,omitempty" doc:"of a snoozed conversation; left out: until the customer writes"`
	Priority         string   `json:"priority,omitempty" class:"plain" enum:"urgent,high,low" doc:"normal when left out"`
	SnoozeEndedAt    int64    `json:"snooze_ended_at,omitempty" doc:"as in Row"`
	UnansweredSince  int64    `json:"unanswered_since,omitempty"`
	ReplyWarn        int64    `json:"reply_warn,omitempty" doc:"when half the time for the reply is over, in business hours"`
	ReplyDue         int64    `json:"reply_due,omitempty" doc:"by when the customer should have a reply"`
	ResolveDue       int64    `json:"resolve_due,omitempty" doc:"by when it should be resolved, in business hours"`
	Policy           string   `json:"policy,omitempty" class:"plain" doc:"name of the service level policy that sets these times"`
	Breached         bool     `json:"breached,omitempty" doc:"as the filter sla selects it"`
	Last             *Line    `json:"last,omitempty"`
	Score            string   `json:"score,omitempty" class:"plain" enum:"bad,fine,good"`
	RatedAt          int64    `json:"rated_at,omitempty" doc:"first rating; a later change keeps it"`
	Comment          string   `json:"comment,omitempty" class:"plain" doc:"of the rating, shortened to 200 characters"`
	Labels           []string `json:"labels,omitempty" class:"plain"`
	Kind             string   `json:"kind" class:"plain" required:"false" enum:"live,ticket"`
	Subject          string   `json:"subject,omitempty" class:"text" doc:"of a ticket"`
	DeletedAt        int64    `json:"deleted_at,omitempty"`
	Channel          string   `json:"channel,omitempty" class:"plain" enum:"web,email,api,whatsapp" doc:"as in Row"`
	ChannelName      string   `json:"channel_name,omitempty" class:"plain" doc:"of its messaging channel"`
	Undelivered      int      `json:"undelivered,omitempty" doc:"replies in that channel that have failed, or whose fate is unknown"`
	MailNext         int64    `json:"mail_next,omitempty" doc:"as in Row"`
	MailFailedAt     int64    `json:"mail_failed_at,omitempty" doc:"as in Row"`
	Cursor           string   `json:"cursor" class:"plain" doc:"send it as after to get the rows that follow"`

	Attributes Values `json:"attributes,omitempty" class:"text" doc:"if they were asked for"`

	Details *ListDetails `json:"details,omitempty" doc:"if they were asked for"`
}

// ListDetails has the fields of a row that exports need. A duration is left out if the reports have not measured it.
type ListDetails struct {
	Topic           string `json:"topic,omitempty" class:"plain"`
	Attributes      Values `json:"attributes,omitempty" class:"text"`
	WaitingMS       *int64 `json:"waiting_ms,omitempty" doc:"the wait of a chat for its first agent, as in the report waiting"`
	AbandonedMS     *int64 `json:"abandoned_ms,omitempty" doc:"the wait of a chat that ended without an agent, as in the report abandoned"`
	FirstResponseMS *int64 `json:"first_response_ms,omitempty" doc:"of a chat, as in the report first_response; the first one, if it was reopened"`
	HandlingMS      *int64 `json:"handling_ms,omitempty" doc:"the sum of its times in the report handling, each of which counts when it ends"`

	TicketReplyMS         *int64 `json:"ticket_reply_ms,omitempty" doc:"of a ticket, as in the report ticket_first_reply"`
	TicketReplyBusinessMS *int64 `json:"ticket_reply_business_ms,omitempty" doc:"its part within the present business hours of the queue"`
}
