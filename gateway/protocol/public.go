package protocol

// PublicEvent is an event with a number, as customers receive it. It has its own type, so that fields for agents cannot reach
// customers by mistake.
type PublicEvent struct {
	Ev   string        `json:"ev"`
	Conv string        `json:"conv"`
	Seq  uint64        `json:"seq"`
	At   int64         `json:"at"`
	Body PublicBody    `json:"body"`
	Set  Changes[Conv] `json:"set,omitempty" doc:"live events only: the fields of the conversation that changed"`
}

// PublicBody is a body that customers may see. Only types of this file implement it.
type PublicBody interface{ public() }

// PublicEvents are the kinds of events that customers get, with their bodies. Events describes them.
var PublicEvents = map[string]PublicBody{
	"started":          PublicStarted{},
	"message":          PublicMessage{},
	"assigned":         PublicAssigned{},
	"unassigned":       PublicUnassigned{},
	"resolved":         PublicResolved{},
	"reopened":         PublicReopened{},
	"closed":           PublicClosed{},
	"rated":            PublicRated{},
	"message_deleted":  PublicDeleted{},
	"message_redacted": PublicRedacted{},
	"bot_assigned":     PublicBot{},
	"handed_over":      PublicBot{},
	"joined":           PublicJoined{},
	"left":             PublicLeft{},
	"kind_set":         PublicKindSet{},
	"mail":             PublicMail{},
	"other":            PublicNothing{},
}

// PublicStarted describes the start of the conversation.
type PublicStarted struct {
	Number   uint64 `json:"number"`
	Queue    Named  `json:"queue"`
	Name     string `json:"name"`
	Greeting string `json:"greeting,omitempty"`
	Previous string `json:"previous,omitempty"`

	Proactive      string `json:"proactive,omitempty" doc:"the message that the customer answers"`
	ProactiveAgent *Named `json:"proactive_agent,omitempty"`

	AskEmail bool `json:"ask_email,omitempty" doc:"the customer has given no e-mail address and is asked for it in the chat"`
}

// PublicMessage is a message.
type PublicMessage struct {
	From  Who    `json:"from" doc:"of an automatic message: the kind system, with the name of the centre"`
	Text  string `json:"text"`
	Files []File `json:"files,omitempty"`
	Key   string `json:"key,omitempty" doc:"the sender's key"`

	Choices []Choice `json:"choices,omitempty" doc:"buttons below the message"`
	Value   string   `json:"value,omitempty" doc:"of the choice that the customer has pressed; text is its label"`

	Deleted bool `json:"deleted,omitempty" doc:"only supervisors still get the text"`
}

// PublicDeleted has the message that was deleted.
type PublicDeleted struct {
	Seq uint64 `json:"seq"`
}

// PublicAssigned has the agent who answers.
type PublicAssigned struct {
	Agent Named  `json:"agent"`
	How   string `json:"how" enum:"accepted,picked,by_hand,returned,reopened,relieved"`
}

// PublicUnassigned reports that the customer waits again.
type PublicUnassigned struct {
	Transferred bool `json:"transferred,omitempty" doc:"the conversation was passed on; left out if its agent is gone"`
}

func (PublicUnassigned) public() {}

// PublicBot names the bot that gets or loses the conversation.
type PublicBot struct {
	Bot Named `json:"bot"`
}

func (PublicBot) public() {}

// PublicResolved reports that the conversation was resolved.
type PublicResolved struct {
	By      string `json:"by" enum:"agent,customer,bot,timer" doc:"timer: the customer has not answered the bot"`
	Survey  bool   `json:"survey"`
	CloseAt int64  `json:"close_at"`
	Program *Named `json:"program,omitempty" doc:"the API key, if a program resolved it; the public name of the inbox or the centre without an id, if a rule did"`
}

// PublicReopened reports that the conversation continues.
type PublicReopened struct {
	ByCustomer bool `json:"by_customer"`
}

// PublicClosed reports that the conversation was closed.
type PublicClosed struct {
	Reason string `json:"reason" enum:"agent,customer,timer,abandoned,max_wait,banned,trigger,bot"`
	Survey bool   `json:"survey"`
}

// PublicRated has the customer's rating.
type PublicRated struct {
	Score   string `json:"score" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty"`
}

// PublicJoined reports that another agent takes part.
type PublicJoined struct {
	Agent Named `json:"agent"`
}

// PublicLeft reports that this agent no longer takes part.
type PublicLeft struct {
	Agent Named `json:"agent"`
}

// PublicKindSet reports that the conversation is answered by e-mail from now on.
type PublicKindSet struct {
	Kind    string `json:"kind" enum:"live,ticket"`
	Subject string `json:"subject,omitempty"`
}

// PublicMail reports an e-mail that the customer has requested, or what became of it.
type PublicMail struct {
	Kind  string `json:"kind" enum:"unread,transcript,returned" doc:"replies that the customer has not read, a transcript, or an e-mail that came back"`
	State string `json:"state" enum:"requested,sent,failed,needless,delayed" doc:"needless: the customer has read everything before it was sent; delayed: it could not be sent yet"`
	Why   string `json:"why,omitempty" enum:"mail_refused,mail_returned,mail_rejected,mail_given_up,mail_off,mail_withheld" doc:"of failed"`
}

// PublicNothing is the empty body of kinds that this gateway does not know (other).
type PublicNothing struct{}

func (PublicStarted) public()  {}
func (PublicMessage) public()  {}
func (PublicAssigned) public() {}
func (PublicResolved) public() {}
func (PublicReopened) public() {}
func (PublicClosed) public()   {}
func (PublicRated) public()    {}
func (PublicJoined) public()   {}
func (PublicLeft) public()     {}
func (PublicDeleted) public()  {}
func (PublicKindSet) public()  {}
func (PublicMail) public()     {}
func (PublicNothing) public()  {}
