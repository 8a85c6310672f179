package protocol

// Offers asks how conversations were routed to an agent in a period.
type Offers struct {
	Agent string `json:"agent" doc:"an agent whom one supervises"`
	Since int64  `json:"since"`
	Until int64  `json:"until" doc:"before that time, at most 31 days later"`
}

// OffersOK has the offers of the queues to an agent, and the offers to others for which the agent was passed over.
type OffersOK struct {
	Accepted   int         `json:"accepted" doc:"also automatically"`
	Declined   int         `json:"declined"`
	Lapsed     int         `json:"lapsed" doc:"those that count as missed"`
	Withdrawn  int         `json:"withdrawn" doc:"those that ended in another way"`
	Offers     []PastOffer `json:"offers" doc:"the last 200, newest first"`
	Exclusions []Exclusion `json:"exclusions" doc:"the most frequent first"`
	Partial    bool        `json:"partial,omitempty" doc:"there may have been more exclusions: the agent's queues have too many members or offers to check all"`
}

// PastOffer is an offer of a queue to the agent.
type PastOffer struct {
	At      int64  `json:"at"`
	Conv    string `json:"conv" class:"plain"`
	Queue   Named  `json:"queue"`
	Outcome string `json:"outcome" class:"plain" enum:"open,accepted,declined,lapsed,withdrawn"`
	OpenMS  int64  `json:"open_ms" doc:"from the offer to its outcome; 0 while it is open"`
}

// Exclusion counts the offers to present members of the agent's queues that the agent could not have taken, for one reason.
type Exclusion struct {
	Reason string `json:"reason" class:"plain" enum:"not_connected,not_accepting,no_room,no_queue_room,wrap_up,lacks_skill,passed_over,unanswered" doc:"as in why"`
	Count  int    `json:"count"`
}
