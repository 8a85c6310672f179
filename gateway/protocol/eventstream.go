package protocol

// AfterNow stands for a cursor that is after all present events.
const AfterNow = "now"

// ReadEvents is the body of events.
type ReadEvents struct {
	After  string   `json:"after,omitempty" doc:"the cursor of the last answer, or now to leave out the past; left out: the kept events of the last six and a half days"`
	Since  int64    `json:"since,omitempty" doc:"only events from this time on; without after, the stream begins there. It is refused if events since then are no longer kept"`
	Limit  int      `json:"limit,omitempty" doc:"default 100, at most 1,000"`
	WaitMs int64    `json:"wait_ms,omitempty" doc:"how long to wait for an event if there is none, at most 60,000"`
	Types  []string `json:"types,omitempty" doc:"such as message.created; left out: all. Erasures are always returned"`
	Notes  bool     `json:"notes,omitempty" doc:"return internal notes too"`
}

// EventsOK is the answer to events.
type EventsOK struct {
	Events  []Hook `json:"events" doc:"as the bodies of webhooks, in order for each conversation"`
	Cursor  string `json:"cursor" doc:"send it as after, also if there are no events"`
	More    bool   `json:"more" doc:"further events may be ready, also if this page is not full"`
	Partial bool   `json:"partial,omitempty" doc:"some events are held back and follow later, because a part of the cluster did not answer or a conversation or customer cannot be read"`
}
