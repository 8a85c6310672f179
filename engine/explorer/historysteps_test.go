package explorer_test

import (
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/msg/conv"
)

// step is something that happens to a conversation of a history. Many steps are refused.
type step struct {
	weight int
	take   func(*history, *thread)
}

var steps = []step{
	{10, (*history).merge},
	{3, byLead(&conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}})},
	{10, (*history).customerWrites},
	{2, (*history).customerMailsToChat},
	{3, (*history).thirdPartyAnswers},
	{6, (*history).agentReplies},
	{3, byLead(setStatus(conv.Status_RESOLVED))},
	{2, byLead(setStatus(conv.Status_PENDING))},
	{2, byLead(setStatus(conv.Status_BOT))},
	{1, byLead(&conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{}}})},
	{1, byLead(&conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}})},
	{1, byLead(&conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{}}})},
	{1, (*history).ban},
	{1, (*history).separateRecords},
	{2, (*history).customerLeaves},
	{2, (*history).customerEnds},
	{4, (*history).botActs},
	{2, func(h *history, _ *thread) { h.pass(pick(h, 5*time.Minute, time.Hour, 10*24*time.Hour)) }},
}

func (h *history) step() {
	total := 0
	for _, s := range steps {
		total += s.weight
	}
	n := h.dice.IntN(total)
	for _, s := range steps {
		n -= s.weight
		if n < 0 {
			s.take(h, pick(h, h.all...))
			return
		}
	}
}

func byLead(cmd *conv.Command) func(*history, *thread) {
	return func(h *history, c *thread) { h.do(c, lead, cmd) }
}

func setStatus(s conv.Status) *conv.Command {
	return &conv.Command{Body: &conv.Command_SetStatus{SetStatus: &conv.SetStatus{Status: s}}}
}

func post(p *conv.Post) *conv.Command { return &conv.Command{Body: &conv.Command_Post{Post: p}} }

func (h *history) merge(c *thread) {
	into := pick(h, h.all...).Self.ID.Bytes()
	h.do(c, lead, &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: into}}})
}

func (h *history) customerWrites(c *thread) {
	v, customer := c.view(), event.Customer(c.contact)
	if v.Kind == conv.Kind_KIND_LIVE {
		connected := &conv.Command_Connected{Connected: &conv.Connected{Session: session.Bytes()}}
		h.do(c, customer, &conv.Command{Body: connected})
	}
	t := h.newText()
	if h.do(c, customer, post(postOf(t, v.Kind))) {
		t.to = c
	}
}

// customerMailsToChat answers a transcript, or an e-mail with unread replies. The tab may be open.
func (h *history) customerMailsToChat(c *thread) {
	if c.view().Email == "" {
		return
	}
	t := h.newText()
	if h.do(c, event.Customer(c.contact), post(postOf(t, conv.Kind_KIND_TICKET))) {
		t.to = c
	}
}

func (h *history) thirdPartyAnswers(c *thread) {
	t := h.newText()
	answer := &conv.SideReply{
		Origin:  &conv.SideOrigin{Conversation: c.Self.ID.Bytes()},
		Message: &conv.Post{Text: t.marker, People: &conv.MailPeople{From: "carrier@example.com"}},
	}
	if h.do(c, event.System, &conv.Command{Body: &conv.Command_SideReply{SideReply: answer}}) {
		t.to, t.thirdParty = c, true
	}
}

func (h *history) agentReplies(c *thread) {
	if c.view().Status != conv.Status_OPEN {
		h.do(c, lead, &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: lead.ID.Bytes()}}})
		h.settle()
	}
	if h.dice.IntN(4) > 0 {
		h.do(c, lead, post(&conv.Post{Text: "We are on it."}))
	}
}

func (h *history) ban(c *thread) {
	banned := &conv.Command{Body: &conv.Command_Banned{Banned: &conv.Banned{Agent: lead.ID.Bytes()}}}
	for _, own := range h.all {
		if own.contact == c.contact {
			h.do(own, contactOf(c.contact), banned)
		}
	}
}

// separateRecords merges the record of a conversation into another one, and undoes that.
func (h *history) separateRecords(c *thread) {
	person := c.contact
	for _, record := range []*conv.Record{{Contact: pick(h, people...).Bytes()}, {}} {
		set := &conv.Command_SetContact{SetContact: &conv.SetContact{Contact: person.Bytes(), Record: record}}
		for _, own := range h.all {
			if own.contact == person {
				h.do(own, contactOf(person), &conv.Command{Body: set})
			}
		}
	}
}

func (h *history) customerLeaves(c *thread) {
	gone := &conv.Command_Disconnected{Disconnected: &conv.Disconnected{Session: session.Bytes()}}
	h.do(c, event.Customer(c.contact), &conv.Command{Body: gone})
	h.pass(5 * time.Minute)
}

func (h *history) customerEnds(c *thread) {
	h.do(c, event.Customer(c.contact), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
}

// botActs lets the bot make small talk, resolve, or propose a refund that the customer confirms.
func (h *history) botActs(*thread) {
	i := slices.IndexFunc(h.all, func(c *thread) bool { return c.view().Status == conv.Status_BOT })
	if i < 0 {
		return
	}
	c := h.all[i]
	call := &conv.CallTool{ReplyToSeq: c.view().Bot.Latest, Name: "refund", Arguments: `{"sum":20}`}
	h.do(c, assistant, pick(h,
		post(&conv.Post{Text: "Nice weather today."}),
		&conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}},
		&conv.Command{Body: &conv.Command_CallTool{CallTool: call}},
	))
	for _, e := range slices.Backward(c.Log) {
		choices := e.Body.(*conv.Event).GetPosted().GetChoices()
		if len(choices) > 0 && e.At.Equal(h.now) {
			h.do(c, event.Customer(c.contact), post(&conv.Post{Text: "Yes", Value: choices[0].Value}))
			return
		}
	}
}
