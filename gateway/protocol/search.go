package protocol

// Search finds conversations by their text.
type Search struct {
	Query string `json:"query" doc:"words, all of which must be found, phrases in quotes, -word for what must not be found, and filters: from:, queue:, inbox:, status:, label:, is:ticket, before:2026-11-01 and after:; at most 500 characters"`
	After string `json:"after,omitempty" doc:"next of the previous page"`
	Limit int    `json:"limit,omitempty" doc:"1 to 100; default 50"`
}

// SearchOK is the answer to search.
type SearchOK struct {
	Hits    []Hit  `json:"hits" doc:"the conversation with the newest message first"`
	Total   int    `json:"total" doc:"conversations on all pages"`
	AtMost  bool   `json:"at_most,omitempty" doc:"total is an upper bound, because not every conversation was checked for a phrase; a page may then be short or empty and still have next"`
	AtLeast bool   `json:"at_least,omitempty" doc:"total is a lower bound, because other pages are not counted for a role that masks contact details"`
	Next    string `json:"next,omitempty" class:"plain" doc:"there are more hits: send it as after"`
	Partial bool   `json:"partial,omitempty" doc:"part of the cluster did not answer, so hits may be missing"`
	Behind  int64  `json:"behind,omitempty" doc:"the index is behind: changes since that time may be missing"`
	Missing int    `json:"missing,omitempty" doc:"how many conversations have such changes"`
}

// Hit is a conversation that contains what was searched for.
type Hit struct {
	Conv    string `json:"conv" class:"plain"`
	Number  uint64 `json:"number"`
	Seq     uint64 `json:"seq,omitempty" doc:"of the message; left out if no message contains it, but a name or a label does"`
	At      int64  `json:"at" doc:"of the message"`
	Note    bool   `json:"note,omitempty" doc:"the message is a note"`
	Snippet string `json:"snippet" class:"text" doc:"part of the message, on one line and without formatting marks"`
	Marks   []int  `json:"marks,omitempty" doc:"begin and end of each match in the snippet, in code points"`
	Contact string `json:"contact" class:"plain"`
	Name    string `json:"name" class:"mixed"`
	Inbox   string `json:"inbox" class:"plain" required:"false"`
	Queue   Named  `json:"queue"`
	Status  string `json:"status" class:"plain" enum:"bot,new,open,pending,on_hold,snoozed,resolved,closed"`
	Kind    string `json:"kind" class:"plain" enum:"live,ticket"`

	MergedInto string `json:"merged_into,omitempty" class:"plain" doc:"as in a row"`
}
