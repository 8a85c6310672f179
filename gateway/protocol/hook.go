package protocol

import "encoding/json"

// Hook is an event as webhooks get it.
type Hook struct {
	ID        string `json:"id" doc:"evt_…, the same as the header webhook-id, and in every attempt"`
	Type      string `json:"type"`
	Timestamp string `json:"timestamp" format:"date-time" doc:"of the event"`
	Data      any    `json:"data"`
}

// HookType describes a type of event.
type HookType struct {
	Type string
	Data any // a zero value of its type; the Body of a ConvData is one of that type
	Doc  string
}

// HookTest is the type of the request that test_webhook sends.
const HookTest = "webhook.test"

// contactAndAgentHooks follow the types of conversations in Hooks, which conv.proto declares.
var contactAndAgentHooks = []HookType{
	{"contact.updated", ContactData{}, "The name, address, labels or attributes of a customer were set, possibly to what they were."},
	{"contact.merged", ContactData{}, "A customer's record was merged into the one in `into`: by an agent or a program, or because the visitor has signed in."},
	{"contact.separated", ContactData{}, "The merge was undone, and the record is a customer of its own again."},
	{"contact.erased", ContactData{}, "A customer was erased permanently. Erase your copies."},
	{"agent.presence", PresenceData{}, "An agent's state was set, possibly to what it was."},
}

// ConvData is the data of a conversation's event. In JSON the fields of Body stand beside the others.
type ConvData struct {
	Conv  string `json:"conv"`
	Seq   uint64 `json:"seq" doc:"ascends in a conversation, with gaps"`
	Actor *Who   `json:"actor,omitempty" doc:"who did it; absent when the system did, and on messages, which have from"`
	Row   *Row   `json:"row,omitempty" doc:"the conversation at the time of delivery, without notes and marks; absent once it is erased"`
	Body  any    `json:"-"`

	Customer     *PanelCustomer `json:"customer,omitempty" doc:"only for bots: what the site has signed about the customer, as panels get it"`
	ValueOffered *bool          `json:"value_offered,omitempty" doc:"only for bots, beside a value: a choice in this conversation has it"`
}

// MarshalJSON implements json.Marshaler.
func (d ConvData) MarshalJSON() ([]byte, error) {
	type fields ConvData
	data, err := json.Marshal(fields(d))
	if err != nil {
		return nil, err
	}
	body, err := json.Marshal(d.Body)
	if err != nil || len(body) <= len("{}") || d.Body == nil {
		return data, err
	}
	data[len(data)-1] = ','
	return append(data, body[1:]...), nil
}

// DeletedMessage names a message that was deleted.
type DeletedMessage struct {
	MessageSeq uint64 `json:"message_seq" doc:"the seq of its event message.created"`
}

// ContactData is the data of a customer's event.
type ContactData struct {
	Contact string   `json:"contact"`
	Seq     uint64   `json:"seq" doc:"ascends for a customer, with gaps"`
	Into    string   `json:"into,omitempty" doc:"of contact.merged: the record that remains"`
	Card    *Contact `json:"card,omitempty" doc:"the customer at the time of delivery; absent in an erasure"`
}

// PresenceData is the data of the event agent.presence.
type PresenceData struct {
	Agent    Named  `json:"agent"`
	Seq      uint64 `json:"seq" doc:"ascends for an agent, with gaps"`
	Presence string `json:"presence" doc:"as in the rows of agents, such as accepting or offline"`
	Reason   string `json:"reason,omitempty"`
}
