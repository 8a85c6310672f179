package protocol

// Kind is a kind of event or push with the type of its body.
type Kind struct {
	Ev   string
	Body any    // a zero value of its type
	Doc  string // for the tables of PROTOCOL.md
}

// Event is an event with a number, as agents receive it.
type Event struct {
	Ev       string       `json:"ev" class:"plain"`
	Conv     string       `json:"conv" class:"plain"`
	Seq      uint64       `json:"seq"`
	At       int64        `json:"at"`
	By       *Who         `json:"by,omitempty" doc:"who did it; absent when the system did, and on messages, which have from"`
	Imported bool         `json:"imported,omitempty" doc:"an import has written it; at is its time in the source"`
	Body     any          `json:"body" class:"plain"`
	Set      Changes[Row] `json:"set,omitempty" class:"text" doc:"live events only: the fields of the row that changed"`
}

// Who is the person who caused an event.
type Who struct {
	Kind    string `json:"kind" class:"plain" public:"true" enum:"customer,agent,bot,system"`
	ID      string `json:"id" class:"plain" public:"true"`
	Name    string `json:"name" class:"name" public:"true"`
	Program *Named `json:"program,omitempty" public:"true" doc:"the API key, if a program acts; the kind is then system"`
	Rule    *Named `json:"rule,omitempty" public:"false" doc:"for agents: the rule, if one acts; the kind is then system"`
}

// ContactSetBody reports that the conversation belongs to another contact of the same person: the customer has signed in.
type ContactSetBody struct {
	Email    string `json:"email,omitempty" class:"contact" doc:"left out: as before"`
	Contact  string `json:"contact" class:"plain"`
	Name     string `json:"name,omitempty" class:"mixed"`
	Verified bool   `json:"verified,omitempty" doc:"the site has signed who the customer is"`
}

// StartedBody describes the start of a conversation.
type StartedBody struct {
	PublicStarted
	Email    string `json:"email,omitempty" class:"contact"`
	Page     string `json:"page,omitempty" class:"hidden"`
	Contact  string `json:"contact" class:"plain" required:"false" doc:"to agents"`
	Inbox    string `json:"inbox" class:"plain" required:"false" doc:"to agents"`
	Language string `json:"language,omitempty" class:"plain"`
	Topic    string `json:"topic,omitempty" class:"plain"`
	Consent  string `json:"consent,omitempty" class:"plain" doc:"text to which the customer has agreed"`
}

// MessageBody is a message or a note.
type MessageBody struct {
	PublicMessage
	Note     bool    `json:"note,omitempty"`
	Mentions []Named `json:"mentions,omitempty" doc:"agents and teams that the note mentions: its text has @ and their id"`
	To       *Named  `json:"to,omitempty" doc:"of a note that only this agent and supervisors read; all others get the event as other, without its author"`
	Via      string  `json:"via,omitempty" class:"plain" enum:"email,api,whatsapp" doc:"how the customer has written, if not in the chat"`
	Quoted   string  `json:"quoted,omitempty" class:"quote" doc:"what the e-mail repeats: its signature and earlier messages. With tool: the arguments or the result. In a note about a code: its address"`
	Doubt    string  `json:"doubt,omitempty" class:"plain" enum:"other_sender,forged" doc:"why the e-mail is not part of the conversation to whose address it went"`
	SentAt   int64   `json:"sent_at,omitempty" doc:"when the customer sent it in a messaging channel, if that was before it arrived"`
	Notice   bool    `json:"notice,omitempty" doc:"it asks for no answer, such as the news of another phone number"`
	Failed   bool    `json:"failed,omitempty" doc:"an imported reply that did not reach the customer"`
	SentBy   *Named  `json:"sent_by,omitempty" doc:"who has sent it with announce; from is the system"`

	PublicSeq uint64 `json:"public_seq,omitempty" doc:"of a reply that can also go by e-mail: its seq for the customer, by which the events mail and reply_failed name it"`

	People *MailPeople `json:"people,omitempty" doc:"of an e-mail, and of a reply with copies"`
	Side   *Side       `json:"side,omitempty" doc:"of a note that belongs to a side conversation"`
	Tool   *ToolNote   `json:"tool,omitempty" doc:"of a note that is a step in the call of a tool"`

	OriginalText string `json:"original_text,omitempty" class:"text" doc:"what the agent has written, if text is its translation"`

	MergedFrom uint64 `json:"merged_from,omitempty" doc:"number of the merged conversation to which the customer has sent it. It is a note unless the customer reads this conversation too, and has no content for those who may not read that one"`

	MergedFromConv string `json:"merged_from_conv,omitempty" class:"plain" doc:"its id. An imported message has only this"`

	MergedThrough string `json:"merged_through,omitempty" class:"plain" doc:"of a note that shows the message of a merged conversation: the one in merged through which it has come. The note has no content while that merge is undone"`

	Additions []Addition `json:"additions,omitempty" doc:"the parts of text that the customer's channel has added, in their order"`
}

// MailPeople has the addresses of an e-mail.
type MailPeople struct {
	From     string   `json:"from,omitempty" class:"contact" doc:"the sender, if that is not the customer"`
	FromName string   `json:"from_name,omitempty" class:"mixed"`
	InCopy   bool     `json:"in_copy,omitempty" doc:"the sender is somebody in copy, and has written the text. Otherwise a form or an agent has sent it for the customer"`
	To       []string `json:"to,omitempty" class:"contact"`
	Cc       []string `json:"cc,omitempty" class:"contact"`
	Bcc      []string `json:"bcc,omitempty" class:"contact"`
	ReplyTo  string   `json:"reply_to,omitempty" class:"contact"`
}

// OriginalKeptBody names the messages of an e-mail whose original is stored.
type OriginalKeptBody struct {
	Messages []uint64 `json:"messages" doc:"their seqs; the original is removed when one of them is deleted"`
	Size     int64    `json:"size" doc:"bytes"`
}

// AssignedBody has the new owner of the conversation.
type AssignedBody struct {
	PublicAssigned
	By        *Named `json:"by,omitempty" doc:"who did it by hand"`
	Automatic bool   `json:"automatic,omitempty" doc:"the queue has accepted the offer for the agent (auto_accept)"`
}

// UnassignedBody reports that the conversation no longer has an owner.
type UnassignedBody struct {
	PublicUnassigned
	Why string `json:"why" class:"plain" required:"false" doc:"to agents: by_hand, or as offer_ended"`
}

// QueuedBody reports that the conversation waits in a queue.
type QueuedBody struct {
	N     uint64 `json:"n" doc:"attempt"`
	Queue Named  `json:"queue"`
	Head  bool   `json:"head,omitempty"`

	Overflow *Overflow `json:"overflow,omitempty" doc:"it comes from another queue by the overflow of that queue"`
}

// OfferedBody reports an offer to an agent.
type OfferedBody struct {
	Offer string `json:"offer" class:"plain"`
	Agent Named  `json:"agent"`
	Until int64  `json:"until"`
}

// OfferEndedBody reports the end of an offer.
type OfferEndedBody struct {
	Offer string `json:"offer" class:"plain"`
	Agent Named  `json:"agent"`
	Why   string `json:"why" class:"plain" enum:"declined,lapsed,withdrawn,agent_gone,removed,ended,superseded"`
}

// SeekingBody reports that a particular agent is asked to take the conversation.
type SeekingBody struct {
	Agent  Named  `json:"agent"`
	By     *Named `json:"by,omitempty"`
	Forced bool   `json:"forced,omitempty"`
	How    string `json:"how" class:"plain"`
}

// SeekEndedBody reports that this agent cannot take it.
type SeekEndedBody struct {
	Code string `json:"code" class:"plain"`
}

// ReopenedBody reports that a resolved or parked conversation continues.
type ReopenedBody struct {
	PublicReopened
	SnoozeOver bool `json:"snooze_over,omitempty"`
	SideReply  bool `json:"side_reply,omitempty" doc:"a third party has answered in a side conversation"`
}

// StatusSetBody reports that the conversation is parked: it is still assigned, and uses no slot.
type StatusSetBody struct {
	Status   string `json:"status" class:"plain" enum:"pending,on_hold,snoozed"`
	Until    int64  `json:"until,omitempty" doc:"of snoozed; left out: until the customer writes"`
	Inactive bool   `json:"inactive,omitempty" doc:"the customer was silent for inactive_ms of the queue"`
}

// PrioritySetBody has the new priority.
type PrioritySetBody struct {
	Priority string `json:"priority,omitempty" class:"plain" enum:"urgent,high,low" doc:"normal when left out"`
}

// ActionRefusedBody reports an action of a message that had no effect.
type ActionRefusedBody struct {
	Action
	Code    string `json:"code" class:"plain" doc:"the error that the command would have returned, or as in seek_ended"`
	Message string `json:"message" class:"plain" doc:"the reason, for people"`
}

// MutedBody reports that the customer's messages do not reopen the conversation, or that they do again.
type MutedBody struct {
	Off bool `json:"off,omitempty" doc:"it is not muted any more"`
}

// InvitedBody reports that an agent is asked to take part, or to take the conversation over.
type InvitedBody struct {
	Agent      Named  `json:"agent"`
	Transfer   bool   `json:"transfer,omitempty"`
	Until      int64  `json:"until"`
	Unattended *Named `json:"unattended,omitempty" doc:"the owner, who has not replied in time: the queue asks the agent to take over"`
}

// InvitationEndedBody reports that the agent has not accepted.
type InvitationEndedBody struct {
	Agent    Named  `json:"agent"`
	Transfer bool   `json:"transfer,omitempty"`
	Why      string `json:"why" class:"plain" enum:"declined,lapsed,withdrawn,agent_gone"`
	Reason   string `json:"reason,omitempty" class:"mixed" doc:"why the agent declined"`
}

// LeftBody reports that an agent no longer takes part.
type LeftBody struct {
	PublicLeft
	Why string `json:"why,omitempty" class:"plain" enum:"agent_gone" doc:"left out: by hand"`
}

// TransferredBody reports a transfer to a queue.
type TransferredBody struct {
	Queue Named `json:"queue"`

	Overflow *Overflow `json:"overflow,omitempty" doc:"in webhooks and the event stream: the overflow of another queue has moved it"`
}

// BannedBody reports that the customer was banned, or that the ban has ended.
type BannedBody struct {
	Lifted bool   `json:"lifted,omitempty"`
	Until  int64  `json:"until,omitempty" doc:"left out: until it is lifted"`
	Reason string `json:"reason" class:"mixed"`
}

// MailBody reports an e-mail about the conversation, or what became of it.
type MailBody struct {
	PublicMail
	To       string `json:"to" class:"contact" required:"false" doc:"to agents"`
	Messages uint32 `json:"messages,omitempty" doc:"how many messages it has, once it is sent"`
	Detail   string `json:"detail,omitempty" class:"mixed" doc:"what the mail server said"`
	Side     uint32 `json:"side,omitempty" doc:"of the kind side: the side conversation"`
	Seq      uint64 `json:"seq,omitempty" doc:"of the kind side: the message"`
	After    uint64 `json:"after,omitempty" doc:"of the kind unread: it has the replies whose public_seq is higher"`
	Upto     uint64 `json:"upto,omitempty" doc:"of the kind unread: the public_seq of its last reply"`
}

// ReplyFailedBody says why the customer is unanswered again.
type ReplyFailedBody struct {
	Deleted bool   `json:"deleted,omitempty" doc:"the replies were deleted before they arrived; otherwise their delivery has failed"`
	After   uint64 `json:"after,omitempty" doc:"of an e-mail that came back: as in mail"`
	Upto    uint64 `json:"upto,omitempty" doc:"of an e-mail that came back: as in mail"`
}

// UntilBody is the body of events that start a period: the time for a disconnected customer to come back, the wait for an owner
// who is on a break, the time to undo a resolution; 0 = no end.
type UntilBody struct {
	Until int64 `json:"until,omitempty"`
}

// LabelledBody has the labels that were added and removed.
type LabelledBody struct {
	Added   []string `json:"added,omitempty" class:"plain"`
	Removed []string `json:"removed,omitempty" class:"plain"`
}

// AttributesSetBody has the attributes that were set.
type AttributesSetBody struct {
	Values Values       `json:"values" class:"text" doc:"null = removed"`
	Form   []FormAnswer `json:"form,omitempty" doc:"the customer's answers in a form, in its order: attributes, and built-in fields that the inbox has relabelled"`
}

// FormAnswer is an answer in a form.
type FormAnswer struct {
	Key   string `json:"key" class:"plain"`
	Label string `json:"label" class:"plain" doc:"of the field when it was filled in"`
	Value any    `json:"value" class:"contact" doc:"a string, a number or a boolean"`
}
