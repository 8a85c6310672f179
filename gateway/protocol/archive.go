package protocol

// ArchivedConversation is a conversation in an export or an import. It refers to the configuration by names and logins, so that it fits
// another centre. docs/reference/export-format.md describes it.
type ArchivedConversation struct {
	ID           string           `json:"id" doc:"cnv_…, or up to 500 characters that identify it in another product"`
	Number       uint64           `json:"number,omitempty" doc:"an import gives it a new one"`
	Revision     string           `json:"revision,omitempty" doc:"required by an import: a text that changes whenever the conversation changes in its source"`
	Customer     ArchivedCustomer `json:"customer"`
	Inbox        string           `json:"inbox"`
	Queue        string           `json:"queue" doc:"at its start, as kind and style"`
	Kind         string           `json:"kind" enum:"live,ticket"`
	Style        string           `json:"style,omitempty" enum:"live,live_return,messaging"`
	Origin       string           `json:"origin,omitempty" enum:"entered,delegated" doc:"of a ticket that the customer did not begin: entered gives its readers no access to the customer, and delegated only to the card. An export has it in the first part"`
	Channel      string           `json:"channel,omitempty" enum:"web,email,api,whatsapp"`
	Subject      string           `json:"subject,omitempty"`
	Topic        string           `json:"topic,omitempty"`
	Page         string           `json:"page,omitempty"`
	Language     string           `json:"language,omitempty"`
	Consent      string           `json:"consent,omitempty"`
	Priority     string           `json:"priority,omitempty" enum:"urgent,high,low"`
	StartedAt    int64            `json:"started_at"`
	EndedAt      int64            `json:"ended_at,omitempty" doc:"left out: it is open"`
	Agent        string           `json:"agent,omitempty" doc:"who has it, or had it last"`
	Labels       []string         `json:"labels,omitempty"`
	Attributes   Values           `json:"attributes,omitempty"`
	Skills       []Requirement    `json:"skills,omitempty" doc:"that an agent needs to be offered it"`
	Verified     bool             `json:"verified,omitempty" doc:"the site had signed who the customer is"`
	Snoozed      bool             `json:"snoozed,omitempty" doc:"of an open one"`
	SnoozedUntil int64            `json:"snoozed_until,omitempty" doc:"left out: until the customer writes"`
	Muted        bool             `json:"muted,omitempty" doc:"it stays resolved, and takes the customer's messages without telling anybody"`
	MergedInto   string           `json:"merged_into,omitempty" doc:"id of the conversation into which it was merged"`
	Merged       []string         `json:"merged,omitempty" doc:"ids of the conversations that were merged into it"`
	Rating       *ArchivedRating  `json:"rating,omitempty"`
	Events       []ArchivedEvent  `json:"events,omitempty" doc:"oldest first; at most 200 in an import"`
	More         bool             `json:"more,omitempty" doc:"further events follow in the next request or answer"`
}

// ArchivedCustomer is a customer in an export or an import.
type ArchivedCustomer struct {
	ID            string            `json:"id" doc:"ctc_…, or what identifies the customer in another product"`
	SiteID        string            `json:"site_id,omitempty" doc:"the site's user id: the sub of its tokens"`
	SiteInboxes   []string          `json:"site_inboxes,omitempty" doc:"whoever signs in to one of these inboxes with site_id reads all conversations of this customer"`
	Verified      bool              `json:"verified,omitempty" doc:"the site has signed who the customer is"`
	EmailVerified bool              `json:"email_verified,omitempty" doc:"email is proven to be the customer's"`
	Addresses     []ArchivedAddress `json:"addresses,omitempty" doc:"messages from these reach this customer"`
	Ban           *ArchivedBan      `json:"ban,omitempty"`
	Entered       bool              `json:"entered,omitempty" doc:"somebody has entered email for a ticket; the record is exported and erased with the customer of that address"`

	Name       string   `json:"name,omitempty"`
	Email      string   `json:"email,omitempty"`
	Labels     []string `json:"labels,omitempty"`
	Attributes Values   `json:"attributes,omitempty"`
}

// ArchivedAddress is what a channel knows a customer by.
type ArchivedAddress struct {
	Channel string `json:"channel" enum:"email,api,whatsapp"`
	Inbox   string `json:"inbox,omitempty" doc:"of the channel, which need not be connected yet; required for api"`
	ID      string `json:"id" doc:"the e-mail address, the connector's id, or WhatsApp's user id or phone number with the country code"`
	Alias   string `json:"alias,omitempty" doc:"a second id, such as the phone number beside a user id"`
}

// ArchivedBan is the ban of a customer.
type ArchivedBan struct {
	Reason string `json:"reason,omitempty"`
	Until  int64  `json:"until,omitempty" doc:"left out: for good"`
	Range  string `json:"range,omitempty" doc:"network addresses that are refused too, as CIDR"`
}

// ArchivedRating is the customer's rating.
type ArchivedRating struct {
	Score   string `json:"score" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty"`
}

// ArchivedEvent is a message, or a step that reports count.
type ArchivedEvent struct {
	Type   string `json:"type" enum:"message,note,queued,assigned,unassigned,transferred,bot_assigned,handed_over,kind_set,status_set,resolved,reopened,closed,rating_asked,rating_failed,rated,relayed"`
	At     int64  `json:"at"`
	N      uint32 `json:"n,omitempty" doc:"in an import: how many earlier events have the same time"`
	By     string `json:"by" enum:"customer,agent,bot,third_party,system"`
	Author string `json:"author,omitempty" doc:"login of the agent, name of the bot, or address of the third party"`
	Text   string `json:"text,omitempty"`
	Quoted string `json:"quoted,omitempty" doc:"what an e-mail repeats, or the arguments or the result of a tool"`
	Files  []File `json:"files,omitempty"`
	Agent  string `json:"agent,omitempty" doc:"who is assigned or unassigned, or the only agent who reads a note"`
	Queue  string `json:"queue,omitempty"`
	Bot    string `json:"bot,omitempty"`
	Value  string `json:"value,omitempty" doc:"the kind, status, reason, channel, score or conversation"`

	OriginalText string `json:"original_text,omitempty" doc:"what the agent has written, if text is its translation"`
	Via          string `json:"via,omitempty" enum:"email,api,whatsapp" doc:"how the customer has written, if not in the chat"`
	MergedFrom   string `json:"merged_from,omitempty" doc:"id of the merged conversation to which the customer has sent it"`
	Doubt        string `json:"doubt,omitempty" enum:"other_sender,forged" doc:"why the sender of an e-mail is in doubt"`
	Failed       bool   `json:"failed,omitempty" doc:"the reply did not reach the customer"`

	Side   *Side       `json:"side,omitempty" doc:"of a note that is an e-mail to or from a third party; without messages"`
	People *MailPeople `json:"people,omitempty" doc:"with side"`
	Survey bool        `json:"survey,omitempty" doc:"of resolved: the chat has asked for a rating"`
	UndoMS int64       `json:"undo_ms,omitempty" doc:"of resolved: how long before this event it was decided; no duration counts that"`

	Restored bool `json:"restored,omitempty" doc:"of resolved: a merge was undone, so the last reopening does not count"`

	Additions []Addition `json:"additions,omitempty" doc:"as in a message, without message_seq. An import finds the earlier message by the excerpt"`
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

// ImportCustomers adds customers who have no conversation, or what their records lack.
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
	Name    string `json:"name" required:"false"`
	Content []byte `json:"content" doc:"Base64"`
}

// LockImport takes, renews or releases the lock by which imports take turns.
type LockImport struct {
	Run     string `json:"run" doc:"up to 100 characters that no other import uses"`
	Release bool   `json:"release,omitempty"`
}

// LockImportOK says whether the run has the lock.
type LockImportOK struct {
	Locked bool `json:"locked" doc:"for the next 30 seconds; false: it was released, or another run has it"`
}
