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

// Hooks are all types of events that a webhook can ask for.
var Hooks = []HookType{
	{"conversation.started", ConvData{Body: StartedBody{}}, "A conversation has begun. Its first message follows."},
	{"message.created", ConvData{Body: MessageBody{}}, "A customer, an agent, a bot, a rule or a program has written. Notes are sent only on request."},
	{"message.deleted", ConvData{Body: DeletedMessage{}}, "A message was deleted. Remove your copy of its text."},
	{"message.redacted", ConvData{Body: RedactedMessage{}}, "Parts of a message were masked. Mask them in your copy."},
	{"message.delivery", ConvData{Body: DeliveryBody{}}, "A reply in a messaging channel is sent, delivered, read, failed or unknown, or pending because an agent has sent it again."},
	{"conversation.unread", ConvData{Body: Empty{}}, "The customer of a chat has not seen a reply: at once if they are not connected, otherwise after 20 s. It is recorded only while a webhook asks for it."},
	{"conversation.assigned", ConvData{Body: AssignedBody{}}, "An agent has the conversation."},
	{"conversation.unassigned", ConvData{Body: UnassignedBody{}}, "Its agent has given it up or was lost."},
	{"conversation.bot_assigned", ConvData{Body: BotAssignedBody{}}, "A bot has the conversation."},
	{"conversation.handed_over", ConvData{Body: HandedOverBody{}}, "It has gone from its bot to the queue or to an agent."},
	{"conversation.transferred", ConvData{Body: TransferredBody{}}, "It was moved to another queue: by a transfer, or with `overflow` by the overflow of its queue."},
	{"conversation.joined", ConvData{Body: PublicJoined{}}, "An agent takes part beside the owner."},
	{"conversation.left", ConvData{Body: LeftBody{}}, "That agent has left."},
	{"conversation.status_set", ConvData{Body: StatusSetBody{}}, "It is pending, on hold or snoozed."},
	{"conversation.priority_set", ConvData{Body: PrioritySetBody{}}, "Its priority has changed."},
	{"conversation.labelled", ConvData{Body: LabelledBody{}}, "Labels were added or removed."},
	{"conversation.attributes_set", ConvData{Body: AttributesSetBody{}}, "Custom attributes were set or removed."},
	{"conversation.contact_set", ConvData{Body: ContactSetBody{}}, "Its customer has signed in, has another name or address, or was merged."},
	{"conversation.kind_set", ConvData{Body: PublicKindSet{}}, "It has become a ticket, or a live conversation again."},
	{"conversation.merged", ConvData{Body: MergedHook{}}, "It was merged into another conversation, or another one into it."},
	{"conversation.unmerged", ConvData{Body: MergedHook{}}, "That merge was undone. A source that is resolved again gets no further event."},
	{"conversation.target_missed", ConvData{Body: TargetsBody{}}, "A target of an SLA policy was breached."},
	{"conversation.banned", ConvData{Body: BannedBody{}}, "Its customer was banned, or the ban has ended."},
	{"conversation.resolved", ConvData{Body: PublicResolved{}}, "It was resolved."},
	{"conversation.reopened", ConvData{Body: ReopenedBody{}}, "A resolved or parked conversation continues."},
	{"conversation.closed", ConvData{Body: PublicClosed{}}, "It is closed. A further message starts a new one."},
	{"conversation.rated", ConvData{Body: PublicRated{}}, "The customer has rated it, or a program has submitted their rating."},
	{"conversation.rating_request", ConvData{Body: RatingRequestBody{}}, "A request for a rating by e-mail or in a messaging channel is planned, made, skipped or cancelled."},
	{"conversation.deleted", ConvData{Body: Empty{}}, "A supervisor has deleted it, and can restore it."},
	{"conversation.restored", ConvData{Body: Empty{}}, "The deleted conversation was restored."},
	{"conversation.erased", ConvData{Body: Empty{}}, "It was erased permanently. Erase your copies."},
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
