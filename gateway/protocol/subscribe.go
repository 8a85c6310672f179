package protocol

import "encoding/json"

// Subscribe asks the server to keep the answer to a read command current.
type Subscribe struct {
	Sub          uint32          `json:"sub" doc:"a positive number that the client chooses. It replaces the connection's subscription with the same number"`
	Cmd          string          `json:"cmd"`
	Body         json.RawMessage `json:"body,omitempty" doc:"as for that command"`
	Fields       []string        `json:"fields,omitempty" doc:"only these fields of the answer, and partial"`
	WindowMS     int64           `json:"window_ms,omitempty" doc:"for list and report: each read sets since and until to this period before now; for a list with score, rated_since"`
	PauseMS      int64           `json:"pause_ms,omitempty" doc:"a longer pause between two reads than the command has, up to a minute"`
	OnlyRemovals bool            `json:"only_removals,omitempty" doc:"for list and search: read again only after a conversation was deleted or restored or has lost text, or after a change of permissions. Each such read is pushed"`
	Version      string          `json:"version,omitempty" doc:"of the value that the client still has. The first result may then be a patch of it"`
}

// Unsubscribe ends a subscription.
type Unsubscribe struct {
	Sub uint32 `json:"sub"`
}

// ResultPush has the answer of a subscription, its change, or its refusal.
type ResultPush struct {
	Sub     uint32          `json:"sub"`
	Version string          `json:"version,omitempty" class:"plain" doc:"stands for the value after this push, in a later subscribe"`
	Value   json.RawMessage `json:"value,omitempty" class:"text" doc:"the whole answer"`
	Patch   json.RawMessage `json:"patch,omitempty" class:"text" doc:"the change since the previous push"`
	Error   *Error          `json:"error,omitempty" doc:"the subscription stays, and may get a value later"`
}
