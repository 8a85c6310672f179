package protocol

import "encoding/json"

// WhatIf asks what changes of the configuration would have done in a past time.
// docs/reference/simulate.md describes the replay.
type WhatIf struct {
	Since   int64          `json:"since"`
	Until   int64          `json:"until" doc:"before that time, at most 31 days later; a time in the future means now"`
	Changes []ConfigChange `json:"changes,omitempty" doc:"up to 500, applied in order to a copy of the present configuration; nothing is saved"`
	Queues  []string       `json:"queues,omitempty" doc:"up to 20; only chats that began in these queues and in those to which they overflow are replayed. Left out: all"`

	Slowdown float64 `json:"slowdown,omitempty" doc:"share by which each further chat makes all chats of an agent longer, 0 to 1; 0.13 is usual. Left out: chats keep their length"`
}

// ConfigChange is a command that changes the configuration.
type ConfigChange struct {
	Cmd  string          `json:"cmd" doc:"such as put_queue, put_member or put_agent; it needs its usual permission"`
	Body json.RawMessage `json:"body" doc:"as for that command"`
}

// WhatIfOK compares what happened with its replays.
type WhatIfOK struct {
	Until        int64        `json:"until" doc:"end of the replayed time"`
	Total        Comparison   `json:"total" doc:"of all replayed queues"`
	Queues       []Comparison `json:"queues" doc:"by name; those with chats. A chat counts for the queue in which it really waited first"`
	HiddenQueues bool         `json:"hidden_queues,omitempty" doc:"some agents also get chats of queues that are not replayed, because one does not see them or has not named them"`

	Imported *ImportEstimate `json:"imported,omitempty" doc:"only if agents had imported chats in the time"`
}

// ImportEstimate describes what a replay has inferred about the agents of imported chats.
type ImportEstimate struct {
	MinLimit    int    `json:"min_limit" doc:"lowest number of chats that an agent held at once at most. Both replays use these limits, except those that the changes set"`
	MaxLimit    int    `json:"max_limit" doc:"highest such number"`
	AfterWorkMS *int64 `json:"after_work_ms,omitempty" doc:"mean hidden work after a chat in the week before the replayed time; left out if that week shows too little"`
}

// Comparison has the figures of the same chats in three cases.
type Comparison struct {
	Queue     string        `json:"queue,omitempty" class:"plain"`
	Name      string        `json:"name,omitempty" class:"mixed"`
	Chats     int           `json:"chats" doc:"that began in the time"`
	Actual    ReplayFigures `json:"actual" doc:"what happened"`
	Unchanged ReplayFigures `json:"unchanged" doc:"the replay with the present configuration"`
	Changed   ReplayFigures `json:"changed" doc:"the replay with the changes"`
	Fit       string        `json:"fit" class:"plain" enum:"good,fair,poor" doc:"how well unchanged reproduces actual"`
	Reasons   []string      `json:"reasons,omitempty" class:"plain" enum:"imported,settings_changed,assigned_by_hand,hidden_queues,few_chats,estimates" doc:"what was found that makes unchanged differ from actual; left out if the fit is good"`

	Goal     int32 `json:"goal,omitempty" doc:"of the service level of a queue in percent, with the changes"`
	WithinMS int64 `json:"within_ms,omitempty" doc:"threshold of the service level of a queue, with the changes"`
}

// ReplayFigures describe chats at the end of the replayed time. Shares are 0 to 1, and 0 if nothing was counted.
type ReplayFigures struct {
	Answered     int     `json:"answered"`
	Abandoned    int     `json:"abandoned"`
	Tickets      int     `json:"tickets" doc:"customers who left a ticket instead of waiting"`
	Waiting      int     `json:"waiting" doc:"chats that still waited for their first agent"`
	Automatic    int     `json:"automatic" doc:"chats that a rule ended at their start, or that a program answered and ended; they are outside the service level"`
	MeanWaitMS   int64   `json:"mean_wait_ms" doc:"of the answered chats"`
	P90WaitMS    int64   `json:"p90_wait_ms"`
	MeanHandleMS int64   `json:"mean_handle_ms" doc:"time for which agents held an answered chat, without wrap-up"`
	ServiceLevel float64 `json:"service_level" doc:"as in reports; a threshold that the changes set applies to all chats of changed. A chat that waits beyond the threshold only in a replay has missed it"`
	Abandonment  float64 `json:"abandonment" doc:"abandoned / (abandoned + answered)"`
	Occupancy    float64 `json:"occupancy" doc:"time in which the members had a chat / (that + idle time while accepting)"`
}
