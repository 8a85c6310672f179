package protocol

// PublicEvent is an event with a number, as customers receive it. It has its own type, so that fields for agents cannot reach
// customers by mistake.
type PublicEvent struct {
	Ev   string        `json:"ev" public:"true"`
	Conv string        `json:"conv" public:"true"`
	Seq  uint64        `json:"seq" public:"true"`
	At   int64         `json:"at" public:"true"`
	Body PublicBody    `json:"body" public:"true"`
	Set  Changes[Conv] `json:"set,omitempty" public:"true" doc:"live events only: the fields of the conversation that changed"`
}

// PublicBody is a body that customers may see. Only types of this file implement it.
type PublicBody interface{ public() }

// PublicStarted describes the start of the conversation.
type PublicStarted struct {
	Number   uint64 `json:"number" public:"true"`
	Queue    Named  `json:"queue" public:"true"`
	Name     string `json:"name" class:"mixed" public:"true"`
	Greeting string `json:"greeting,omitempty" class:"plain" public:"true"`
	Previous string `json:"previous,omitempty" class:"plain" public:"true"`

	Proactive      string `json:"proactive,omitempty" class:"plain" public:"true" doc:"the message that the customer answers"`
	ProactiveAgent *Named `json:"proactive_agent,omitempty" public:"true"`

	AskEmail bool `json:"ask_email,omitempty" public:"true" doc:"the customer has given no e-mail address and is asked for it in the chat"`
}

// PublicMessage is a message.
type PublicMessage struct {
	From  Who    `json:"from" public:"true" doc:"of an automatic message: the kind system, with the name of the centre"`
	Text  string `json:"text" class:"text" public:"true"`
	Files []File `json:"files,omitempty" public:"true"`
	Key   string `json:"key,omitempty" class:"plain" public:"true" doc:"the sender's key"`

	Choices []Choice `json:"choices,omitempty" public:"true" doc:"buttons below the message"`
	Value   string   `json:"value,omitempty" class:"plain" public:"true" doc:"of the choice that the customer has pressed; text is its label"`

	Article *ArticleCard `json:"article,omitempty" public:"true" doc:"the article that was sent. The last line of text has its title and link; leave that line out if you show a card"`

	Deleted bool `json:"deleted,omitempty" public:"true" doc:"only supervisors still get the text"`
}

// PublicDeleted has the message that was deleted.
type PublicDeleted struct {
	Seq uint64 `json:"seq" public:"true"`
}

// PublicAssigned has the agent who answers.
type PublicAssigned struct {
	Agent Named  `json:"agent" public:"true"`
	How   string `json:"how" class:"plain" public:"true" enum:"accepted,picked,by_hand,returned,reopened,relieved"`
}

// PublicUnassigned reports that the customer waits again.
type PublicUnassigned struct {
	Transferred bool `json:"transferred,omitempty" public:"true" doc:"the conversation was passed on; left out if its agent is gone"`
}

func (PublicUnassigned) public() {}

// PublicBot names the bot that gets or loses the conversation.
type PublicBot struct {
	Bot Named `json:"bot" public:"true"`
}

func (PublicBot) public() {}

// PublicResolved reports that the conversation was resolved.
type PublicResolved struct {
	By      string `json:"by" class:"plain" public:"true" enum:"agent,customer,bot,timer" doc:"timer: the customer has not answered the bot"`
	Survey  bool   `json:"survey" public:"true"`
	CloseAt int64  `json:"close_at" public:"true"`
	Program *Named `json:"program,omitempty" public:"true" doc:"the API key, if a program resolved it; the public name of the inbox or the centre without an id, if a rule did"`

	Unmerged bool `json:"unmerged,omitempty" public:"true" doc:"a merge was undone, so an earlier resolution holds again"`

	AgentID string `json:"agent_id,omitempty" class:"plain" public:"true" doc:"who resolved it, if an agent did"`
}

// PublicReopened reports that the conversation continues.
type PublicReopened struct {
	ByCustomer bool `json:"by_customer" public:"true"`
}

// PublicClosed reports that the conversation was closed.
type PublicClosed struct {
	Reason string `json:"reason" class:"plain" public:"true" enum:"agent,customer,timer,abandoned,max_wait,banned,trigger,bot,merged"`
	Survey bool   `json:"survey" public:"true"`

	ContinuesIn string `json:"continues_in,omitempty" class:"plain" public:"true" doc:"of merged: the conversation in which the answer comes, if this customer may read it"`
	ByEmail     bool   `json:"by_email,omitempty" public:"true" doc:"of merged: the answer comes by e-mail"`
}

// PublicRated has the customer's rating.
type PublicRated struct {
	Score   string `json:"score" class:"plain" public:"true" enum:"bad,fine,good"`
	Comment string `json:"comment,omitempty" class:"plain" public:"true"`
}

// PublicJoined reports that another agent takes part.
type PublicJoined struct {
	Agent Named `json:"agent" public:"true"`
}

// PublicLeft reports that this agent no longer takes part.
type PublicLeft struct {
	Agent Named `json:"agent" public:"true"`
}

// PublicKindSet reports that the conversation is answered by e-mail from now on.
type PublicKindSet struct {
	Kind    string `json:"kind" class:"plain" public:"true" enum:"live,ticket"`
	Subject string `json:"subject,omitempty" class:"text" public:"true"`
}

// PublicMail reports an e-mail that the customer has requested, or what became of it.
type PublicMail struct {
	Kind  string `json:"kind" class:"plain" public:"true" enum:"unread,transcript,side,rating,code,returned" doc:"replies that the customer has not read, a transcript, a message of a side conversation, a request for a rating, a verification code, or an e-mail that came back"`
	State string `json:"state" class:"plain" public:"true" enum:"requested,sent,failed,needless,delayed" doc:"needless: the customer has read everything before it was sent; delayed: it could not be sent yet"`
	Why   string `json:"why,omitempty" class:"plain" public:"true" enum:"mail_refused,mail_returned,mail_rejected,mail_given_up,mail_off,mail_withheld,mail_no_url,mail_no_file" doc:"of failed"`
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
