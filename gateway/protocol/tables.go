package protocol

// ExportTables asks for a page of the rows that parley tables writes.
type ExportTables struct {
	Cursor      string `json:"cursor,omitempty" doc:"cursor of an earlier export: only conversations that have changed since; left out: all"`
	StatesSince int64  `json:"states_since,omitempty" doc:"the states of agents from this time on"`
	Personal    bool   `json:"personal,omitempty" doc:"also names, addresses, and attributes of the types text and link"`
	After       string `json:"after,omitempty" doc:"next of the previous page; the other fields are ignored then"`
}

// ExportTablesOK is a page of rows. docs/reference/tables.md describes their fields.
type ExportTablesOK struct {
	Centre        *TableCentre        `json:"centre,omitempty" doc:"on the first and the last page"`
	Conversations []TableConversation `json:"conversations,omitempty" doc:"one that changes during the export comes again, and the later row counts"`
	States        []TableState        `json:"states,omitempty"`
	Next          string              `json:"next,omitempty" doc:"left out: this is the last page"`
	Cursor        string              `json:"cursor,omitempty" doc:"on the last page; valid for seven days"`
	Expired       bool                `json:"expired,omitempty" doc:"the changes since the cursor are not known: begin again without one"`
}

// TableCentre is what the rows refer to.
type TableCentre struct {
	ID         string            `json:"id" doc:"differs between centres, and stays after a restore"`
	Zone       string            `json:"zone"`
	Now        int64             `json:"now"`
	Names      map[string]string `json:"names" doc:"of queues, inboxes and labels, by id"`
	Attributes []TableAttribute  `json:"attributes,omitempty" doc:"that the rows can have, also archived ones; by key"`
	Agents     []TableAgent      `json:"agents,omitempty" doc:"by id"`
}

// TableAttribute is an attribute of conversations.
type TableAttribute struct {
	Key  string `json:"key"`
	Type string `json:"type" enum:"text,number,date,choice,checkbox,link"`
}

// TableAgent is a row of the table agents.
type TableAgent struct {
	ID          string   `json:"id"`
	Name        string   `json:"name"`
	Login       string   `json:"login,omitempty" doc:"only with personal"`
	Teams       []string `json:"teams,omitempty" doc:"their names"`
	Deactivated bool     `json:"deactivated,omitempty"`
}

// TableConversation is a row of the table conversations, with its rows of the table parts.
type TableConversation struct {
	ID         string   `json:"id"`
	Number     uint64   `json:"number"`
	StartedAt  int64    `json:"started_at"`
	EndedAt    int64    `json:"ended_at,omitempty"`
	Kind       string   `json:"kind"`
	Channel    string   `json:"channel"`
	Status     string   `json:"status"`
	Priority   string   `json:"priority"`
	Topic      string   `json:"topic,omitempty"`
	Language   string   `json:"language,omitempty"`
	Inbox      string   `json:"inbox"`
	Queue      string   `json:"queue"`
	FirstQueue string   `json:"first_queue,omitempty"`
	Agent      string   `json:"agent,omitempty"`
	Contact    string   `json:"contact,omitempty"`
	Name       string   `json:"name,omitempty" doc:"only with personal"`
	Email      string   `json:"email,omitempty" doc:"only with personal"`
	Labels     []string `json:"labels,omitempty"`
	Attributes Values   `json:"attributes,omitempty"`
	Deleted    bool     `json:"deleted,omitempty"`
	Erased     bool     `json:"erased,omitempty"`
	MergedInto string   `json:"merged_into,omitempty"`

	WaitQueue      string `json:"wait_queue,omitempty"`
	AnsweredAt     int64  `json:"answered_at,omitempty"`
	WaitMS         int64  `json:"wait_ms,omitempty"`
	AnsweredInTime bool   `json:"answered_in_time,omitempty"`
	Abandons       int64  `json:"abandons,omitempty"`
	AbandonedMS    int64  `json:"abandoned_ms,omitempty"`
	FirstReplyAt   int64  `json:"first_reply_at,omitempty"`
	FirstReplyMS   int64  `json:"first_reply_ms,omitempty"`
	ResolutionMS   int64  `json:"resolution_ms,omitempty"`
	Messages       int64  `json:"messages,omitempty"`
	Reopens        int64  `json:"reopens,omitempty"`
	TargetsMet     int64  `json:"targets_met,omitempty"`
	TargetsMissed  int64  `json:"targets_missed,omitempty"`
	BotResolutions int64  `json:"bot_resolutions,omitempty"`
	BotHandovers   int64  `json:"bot_handovers,omitempty"`
	BotRating      string `json:"bot_rating,omitempty"`
	RatedAt        int64  `json:"rated_at,omitempty"`
	RatingAskedAt  int64  `json:"rating_asked_at,omitempty"`

	TicketReplyAt         int64 `json:"ticket_reply_at,omitempty"`
	TicketReplyMS         int64 `json:"ticket_reply_ms,omitempty"`
	TicketReplyBusinessMS int64 `json:"ticket_reply_business_ms,omitempty"`

	Work  TableWork   `json:"work"`
	Parts []TablePart `json:"parts,omitempty"`
}

// TableWork has the figures that both a conversation and each part in it have.
type TableWork struct {
	Assignments int64  `json:"assignments,omitempty"`
	HandleMS    int64  `json:"handle_ms,omitempty"`
	Responses   int64  `json:"responses,omitempty"`
	ResponseMS  int64  `json:"response_ms,omitempty"`
	Transfers   int64  `json:"transfers,omitempty"`
	Resolutions int64  `json:"resolutions,omitempty"`
	Rating      string `json:"rating,omitempty"`
}

// TablePart is what one agent did in a conversation while it was in one queue.
type TablePart struct {
	Agent      string    `json:"agent"`
	Queue      string    `json:"queue"`
	AssignedAt int64     `json:"assigned_at,omitempty"`
	ReleasedAt int64     `json:"released_at,omitempty"`
	Work       TableWork `json:"work"`
}

// TableState is a time in which an agent was in one state, other than offline.
type TableState struct {
	Agent  string `json:"agent"`
	State  string `json:"state"`
	Reason string `json:"reason,omitempty"`
	From   int64  `json:"from"`
	Until  int64  `json:"until"`
}

// LockTables takes, renews or releases the lock by which runs of parley tables take turns.
type LockTables struct {
	Run     string `json:"run" doc:"up to 100 characters that no other run uses"`
	Release bool   `json:"release,omitempty"`
}

// LockTablesOK says whether the run has the lock.
type LockTablesOK struct {
	Locked bool `json:"locked" doc:"for the next 30 seconds; false: it was released, or another run has it"`
}

// RecordTables tells the centre of a place that has its tables, so that the receipts of erasures name it.
type RecordTables struct {
	Path    string `json:"path" doc:"host and folder, or bucket and prefix; up to 400 bytes"`
	ID      string `json:"id,omitempty" doc:"up to 100 characters that identify the place under any path"`
	AsOf    int64  `json:"as_of,omitempty" doc:"now of the first page of an export that is completely written; left out: one begins"`
	Removed bool   `json:"removed,omitempty" doc:"the files at path were destroyed"`
}

// TablesCopy is a place to which tables were written before an erasure.
type TablesCopy struct {
	Path   string `json:"path" class:"plain"`
	Erased bool   `json:"erased" doc:"a later run has removed the data there"`
}
