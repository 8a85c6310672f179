package conv

// MessageKind tells apart what an event Posted can be. It is computed, and is not stored.
type MessageKind uint8

// The kinds of messages. Customers get the first four, and all others are notes.
const (
	PublicMessage    MessageKind = iota // to or from the customer
	Notice                              // from the customer's channel; it asks for no answer
	RatingQuestion                      // its buttons are scores
	VerificationText                    // asks for an address or a code

	ColleagueNote    // by an agent, a program, a bot or a rule
	Whisper          // by a supervisor, for one agent
	ForwardNote      // what an agent has written above a forwarded e-mail
	CopyNote         // an e-mail of somebody in copy that the customer has not got
	SideMessage      // an e-mail to or from a third party
	ToolNote         // a step in the call of a tool
	VerificationNote // the customer has entered the right code
	RelayedNote      // a customer's message to a merged conversation, before cluster version 7
	Reference        // stands for a message that a merged conversation stores

	// MessageKinds is the number of kinds.
	MessageKinds
)

// Kind returns the kind of a message.
func (x *Posted) Kind() MessageKind {
	if !x.GetNote() {
		return x.publicKind()
	}
	switch {
	case x.MergedFrom.GetSeq() != 0:
		return Reference
	case x.Side != nil:
		return SideMessage
	case x.Tool != nil:
		return ToolNote
	case x.Verification != nil:
		return VerificationNote
	case x.MergedFrom != nil:
		return RelayedNote
	case x.People.GetInCopy():
		return CopyNote
	case len(x.To) > 0:
		return Whisper
	case x.Via != "":
		return ForwardNote
	}
	return ColleagueNote
}

func (x *Posted) publicKind() MessageKind {
	switch {
	case x.GetAsksRating():
		return RatingQuestion
	case x.GetVerification() != nil:
		return VerificationText
	case x.GetNotice():
		return Notice
	}
	return PublicMessage
}

// Use is a set of things that can be done with a message.
type Use uint8

// The uses of messages.
const (
	// Mentioning lets its text mention agents, which gives them access. No text from outside may,
	// because a sender can be forged.
	Mentioning Use = 1 << iota
	// Searching puts it into the search index, which all readers of the conversation share.
	Searching
	// Exporting puts it into the export of its customer, a note only if notes are requested.
	Exporting
	// Notifying makes it wait for the agent, who is notified, if it comes from the customer's side.
	Notifying
	// Hooking sends it to webhooks and the event stream, a note only if notes are requested.
	Hooking
)

// uses has a row for each kind.
var uses = [MessageKinds]Use{
	PublicMessage:    Searching | Exporting | Hooking | Notifying,
	Notice:           Searching | Exporting | Hooking,
	RatingQuestion:   Exporting | Hooking, // its words would find every conversation that has one
	VerificationText: Exporting | Hooking,

	ColleagueNote:    Searching | Exporting | Hooking | Mentioning,
	Whisper:          Exporting,
	ForwardNote:      Searching | Exporting | Hooking,
	CopyNote:         Searching | Exporting | Hooking | Notifying,
	SideMessage:      Searching | Exporting | Hooking,
	ToolNote:         Searching | Exporting | Hooking,
	VerificationNote: Exporting | Hooking,
	RelayedNote:      Searching | Exporting | Hooking | Notifying,
	Reference:        Hooking | Notifying, // the original is found and exported
}

// Permits reports whether messages of a kind have one of the given uses.
func (k MessageKind) Permits(u Use) bool { return uses[k]&u != 0 }

// Permits reports whether a message has a use. It is false for nil.
func (x *Posted) Permits(u Use) bool {
	if x == nil || u == Notifying && x.Notice { // a note can stand for a notice too
		return false
	}
	return x.Kind().Permits(u)
}
