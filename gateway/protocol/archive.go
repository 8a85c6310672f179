package protocol

// ArchivedConversation is a conversation in an export or an import. It refers to the configuration by names and logins, so that it fits
// another centre. docs/guides/moving.md describes it.
type ArchivedConversation struct {
	ID         string           `json:"id" doc:"cnv_…, or up to 500 characters that identify it in another product"`
	Number     uint64           `json:"number,omitempty" doc:"an import gives it a new one"`
	Revision   string           `json:"revision,omitempty" doc:"required by an import: a text that changes whenever the conversation changes in its source"`
	Customer   ArchivedCustomer `json:"customer"`
	Inbox      string           `json:"inbox"`
	Queue      string           `json:"queue" doc:"at its start, as kind and style"`
	Kind       string           `json:"kind" enum:"live,ticket"`
	Style      string           `json:"style,omitempty" enum:"live,live_return,messaging"`
	Channel    string           `json:"channel,omitempty" enum:"web,email,api,whatsapp"`
	Subject    string           `json:"subject,omitempty"`
	Topic      string           `json:"topic,omitempty"`
	Page       string           `json:"page,omitempty"`
	Language   string           `json:"language,omitempty"`
	Consent    string           `json:"consent,omitempty"`
	Priority   string           `json:"priority,omitempty" enum:"urgent,high,low"`
	StartedAt  int64            `json:"started_at"`
	EndedAt    int64            `json:"ended_at,omitempty" doc:"left out: it is open"`
	Agent      string           `json:"agent,omitempty" doc:"who has it, or had it last"`
	Labels     []string         `json:"labels,omitempty"`
	Attributes Values           `json:"attributes,omitempty"`
	Rating     *ArchivedRating  `json:"rating,omitempty"`
	Events     []ArchivedEvent  `json:"events,omitempty" doc:"oldest first; at most 200 in an import"`
	More       bool             `json:"more,omitempty" doc:"further events follow in the next request or answer"`
}

// ArchivedCustomer is a customer in an export or an import.
type ArchivedCustomer struct {
	ID         string   `json:"id" doc:"ctc_…, or what identifies the customer in another product"`
	Name       string   `json:"name,omitempty"`
	Email      string   `json:"email,omitempty"`
	Labels     []string `json:"labels,omitempty"`
	Attributes Values   `json:"attributes,omitempty"`
}

// ArchivedRating is the customer's rating.
type ArchivedRating struct {
	Score   string `json:"score" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty"`
}

// ArchivedEvent is a message, or a step that reports count.
type ArchivedEvent struct {
	Type   string `json:"type" enum:"message,note,queued,assigned,unassigned,transferred,bot_assigned,handed_over,kind_set,status_set,resolved,reopened,closed,rated"`
	At     int64  `json:"at"`
	N      uint32 `json:"n,omitempty" doc:"in an import: how many earlier events have the same time"`
	By     string `json:"by" enum:"customer,agent,bot,third_party,system"`
	Author string `json:"author,omitempty" doc:"login of the agent, name of the bot, or address of the third party"`
	Text   string `json:"text,omitempty"`
	Quoted string `json:"quoted,omitempty" doc:"what an e-mail repeats"`
	Files  []File `json:"files,omitempty"`
	Agent  string `json:"agent,omitempty" doc:"who is assigned or unassigned, or the only agent who reads a note"`
	Queue  string `json:"queue,omitempty"`
	Bot    string `json:"bot,omitempty"`
	Value  string `json:"value,omitempty" doc:"the kind, status, reason or score"`
}

// Position orders the events of a conversation in an import. It does not change when an earlier message is deleted in the source.
func (e *ArchivedEvent) Position() uint64 { return uint64(e.At)<<20 + uint64(e.N) }

// ExportPage asks for a page of all conversations or customers.
type ExportPage struct {
	After string `json:"after,omitempty" doc:"next of the previous page"`
}

// ExportConversationsOK has conversations in the order of their ids.
type ExportConversationsOK struct {
	Conversations []ArchivedConversation `json:"conversations"`
	Next          string                 `json:"next,omitempty" doc:"left out: this is the last page"`
}

// ExportCustomersOK has customers in the order of their ids.
type ExportCustomersOK struct {
	Customers []ArchivedCustomer `json:"customers"`
	Next      string             `json:"next,omitempty" doc:"left out: this is the last page"`
}

// ImportCustomers adds customers who have no conversation.
type ImportCustomers struct {
	Customers []ArchivedCustomer `json:"customers" doc:"1 to 100"`
	Check     bool               `json:"check,omitempty" doc:"only say what would become of them"`
	Version   uint64             `json:"version,omitempty" doc:"as in import_conversations"`
}

// ImportConversations adds conversations, or what is new in them.
type ImportConversations struct {
	Conversations []ArchivedConversation `json:"conversations" doc:"1 to 100"`
	Check         bool                   `json:"check,omitempty" doc:"only say what the centre has of them; needs no events"`
	Version       uint64                 `json:"version,omitempty" doc:"of the configuration that has their names; a node that is behind answers busy"`
}

// ImportOK has a result for each conversation or customer.
type ImportOK struct {
	Results   []ImportResult `json:"results"`
	FileBytes int64          `json:"file_bytes" doc:"size of the largest file that import_file takes"`
}

// The outcomes of the import of a conversation or a customer.
const (
	ImportCreated   = "created"
	ImportUpdated   = "updated"
	ImportUnchanged = "unchanged"
	ImportContinued = "continued"
	ImportErased    = "erased"
	ImportExpired   = "expired"
	ImportRefused   = "refused"
)

// ImportResult is what has become of one conversation or customer.
type ImportResult struct {
	Outcome  string   `json:"outcome" enum:"created,updated,unchanged,continued,erased,expired,refused" doc:"continued: it has gone on in this centre; erased: or deleted; expired: its retention period is over"`
	Conv     string   `json:"conv,omitempty"`
	Position string   `json:"position,omitempty" doc:"at × 1048576 + n of the last event that the centre had before, as a decimal number"`
	Problems []string `json:"problems,omitempty" doc:"why it was refused, or what was left out"`
}

// ImportFile stores a file for a message that is imported within an hour.
type ImportFile struct {
	Conv    string `json:"conv" doc:"from the result of a check"`
	Name    string `json:"name"`
	Content []byte `json:"content" doc:"Base64"`
}
