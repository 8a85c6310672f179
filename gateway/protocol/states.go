package protocol

// States asks what agents did in a time.
type States struct {
	Since int64  `json:"since"`
	Until int64  `json:"until" doc:"before that time, at most 31 days later"`
	Agent string `json:"agent,omitempty" doc:"left out: all agents whom one supervises"`
	Queue string `json:"queue,omitempty" doc:"only agents who serve it at present"`
	Team  string `json:"team,omitempty" doc:"only its present members"`
}

// StatesOK has the states of each agent one after the other, without gaps.
type StatesOK struct {
	Zone    string        `json:"zone" class:"plain" doc:"time zone of the centre"`
	Until   int64         `json:"until" doc:"end of the last state of each agent: the present time if that is earlier than what was asked for"`
	Agents  []AgentStates `json:"agents" doc:"by name; without those who were offline all the time"`
	Partial bool          `json:"partial,omitempty" doc:"part of the cluster did not answer, so agents may be missing"`
}

// AgentStates is what one agent did.
type AgentStates struct {
	ID     string       `json:"id" class:"plain"`
	Name   string       `json:"name" class:"name"`
	States []AgentState `json:"states"`
}

// AgentState lasts until the next one begins.
type AgentState struct {
	From   int64  `json:"from"`
	State  string `json:"state" class:"plain" enum:"accepting,not_accepting,break,call,offline"`
	Reason string `json:"reason,omitempty" class:"mixed" doc:"of a break; missed_offers, connection_lost and wrap_up are set by the server"`
}
