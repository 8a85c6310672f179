package protocol

// ExportContact is the body of export_contact.
type ExportContact struct {
	Contact  string `json:"contact"`
	Format   string `json:"format,omitempty" enum:"json,html" doc:"html: a page for people instead of the JSON answer; left out: json"`
	Notes    bool   `json:"notes,omitempty" doc:"also the team's notes and side conversations, and the text of messages of agents that were deleted"`
	Language string `json:"language,omitempty" enum:"en,de,pl,fr,es,ar" doc:"of the page; left out: that of the newest conversation, or English"`
}

// CustomerData is the answer to export_contact: what is stored about one customer.
type CustomerData struct {
	Centre        string             `json:"centre" doc:"its name"`
	At            int64              `json:"at" doc:"when it was exported"`
	Zone          string             `json:"zone" doc:"time zone of the centre"`
	Notes         bool               `json:"notes" doc:"whether the team's notes are included"`
	Customer      DataRecord         `json:"customer"`
	Records       []DataRecord       `json:"records" doc:"other records of the same customer"`
	Bans          []DataBan          `json:"bans" doc:"oldest first"`
	Conversations []DataConversation `json:"conversations" doc:"oldest first"`
	SetAside      []DataSetAside     `json:"set_aside,omitempty" doc:"e-mails from or about the customer that are in no conversation, the newest first"`
	LeftOut       int                `json:"left_out" doc:"conversations that are missing, because the caller may not read them"`
	Erased        int                `json:"erased" doc:"conversations that were erased"`
}

// DataRecord is one record of a customer.
type DataRecord struct {
	Contact     string      `json:"contact"`
	Relation    string      `json:"relation,omitempty" enum:"merged,signed_in,entered" doc:"of another record: an agent has merged it, the customer has signed in with its browser, or somebody has entered the address for a ticket"`
	Name        string      `json:"name,omitempty"`
	Email       string      `json:"email,omitempty"`
	Verified    bool        `json:"verified,omitempty" doc:"the site has signed who it is"`
	SiteID      string      `json:"site_id,omitempty" doc:"the site's identifier of a verified customer: the claim sub of the token"`
	ExternalIDs []string    `json:"external_ids,omitempty" doc:"of a customer in a messaging channel, also earlier ones"`
	Since       int64       `json:"since"`
	Labels      []string    `json:"labels,omitempty" doc:"their names"`
	Attributes  []DataValue `json:"attributes,omitempty"`

	EarlierNames      []string    `json:"earlier_names,omitempty"`
	EarlierEmails     []string    `json:"earlier_emails,omitempty"`
	EarlierAttributes []DataValue `json:"earlier_attributes,omitempty"`
}

// DataValue is the value of an attribute, which may be the answer in a form.
type DataValue struct {
	Key   string `json:"key"`
	Name  string `json:"name"`
	Value any    `json:"value" doc:"a string, a number or a boolean"`
}

// DataBan is a ban of the customer.
type DataBan struct {
	At      int64  `json:"at"`
	Until   int64  `json:"until,omitempty" doc:"left out: until it is lifted"`
	EndedAt int64  `json:"ended_at,omitempty" doc:"left out: it still applies"`
	Reason  string `json:"reason"`
	Device  bool   `json:"device,omitempty" doc:"the browser too"`
	Address bool   `json:"address,omitempty" doc:"the address from which the customer wrote last too"`
	Range   string `json:"range,omitempty"`
}

// DataSetAside is a set-aside e-mail.
type DataSetAside struct {
	ID      string `json:"id" doc:"for set_aside_original"`
	At      int64  `json:"at"`
	Email   string `json:"email,omitempty" doc:"of the sender"`
	Name    string `json:"name,omitempty" doc:"of the sender"`
	Subject string `json:"subject,omitempty"`
	Preview string `json:"preview,omitempty" doc:"the beginning of the text"`
	Size    int64  `json:"size" doc:"bytes"`
}

// DataConversation is a conversation of the customer.
type DataConversation struct {
	Conv      string `json:"conv"`
	Number    uint64 `json:"number"`
	Contact   string `json:"contact" doc:"the record with which it began"`
	Kind      string `json:"kind" enum:"live,ticket"`
	Inbox     string `json:"inbox" doc:"its name"`
	Queue     string `json:"queue" doc:"its name"`
	StartedAt int64  `json:"started_at"`
	EndedAt   int64  `json:"ended_at,omitempty"`
	DeletedAt int64  `json:"deleted_at,omitempty"`

	Name     string `json:"name,omitempty" doc:"of the customer when it began"`
	Email    string `json:"email,omitempty" doc:"of the customer when it began"`
	Subject  string `json:"subject,omitempty"`
	Topic    string `json:"topic,omitempty"`
	Page     string `json:"page,omitempty" doc:"on which it began"`
	Language string `json:"language,omitempty"`
	Consent  string `json:"consent,omitempty" doc:"text to which the customer has agreed"`

	Labels            []string      `json:"labels,omitempty" doc:"their names"`
	Attributes        []DataValue   `json:"attributes,omitempty"`
	EarlierAttributes []DataValue   `json:"earlier_attributes,omitempty"`
	Messages          []DataMessage `json:"messages"`
	Ratings           []DataRating  `json:"ratings,omitempty" doc:"the last one counts"`
}

// DataMessage is a message or a note.
type DataMessage struct {
	At      int64  `json:"at"`
	From    string `json:"from" enum:"customer,agent,bot,system"`
	Name    string `json:"name,omitempty" doc:"of the agent (the alias, if there is one) or the bot, the public name of the inbox for system, or the address of somebody in copy who has written in place of the customer"`
	Text    string `json:"text"`
	Quoted  string `json:"quoted,omitempty" doc:"what an e-mail repeats: its signature and earlier messages. In a note about a tool: the arguments or the result"`
	Via     string `json:"via,omitempty" enum:"email,api,whatsapp"`
	Note    bool   `json:"note,omitempty"`
	Deleted bool   `json:"deleted,omitempty"`
	Files   []File `json:"files,omitempty"`

	OriginalText string `json:"original_text,omitempty" doc:"with notes: what the agent has written, if text is its translation"`

	Side   *Side       `json:"side,omitempty" doc:"of a note that is an e-mail to or from a third party; without messages"`
	People *MailPeople `json:"people,omitempty" doc:"with side"`

	Choices []Choice `json:"choices,omitempty"`
	Value   string   `json:"value,omitempty" doc:"of the choice that the customer has pressed"`
}

// DataRating is a rating by the customer.
type DataRating struct {
	At      int64  `json:"at"`
	Score   string `json:"score" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty"`
}
