package explorer_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/stage"
)

// A history is a random walk through the conversations of three people, in which their effects on
// each other arrive late and in any order that the host allows. Agents grant every reservation.

var (
	support   = stage.ID(1)
	plainSite = stage.ID(2)
	botSite   = stage.ID(3)
	lead      = event.Agent(stage.ID(4))
	assistant = event.Author{Kind: event.Actor_BOT, ID: stage.ID(5)}
	people    = []id.ID{stage.ID(11), stage.ID(12), stage.ID(13)}
	session   = stage.ID(20)
)

func historyConfig() *centre.Config {
	smtp := &centre.Smtp{Server: &centre.MailServer{Host: "mail.example"}, From: "help@shop.example"}
	tools := []*centre.Tool{{Name: "refund", Public: true, Changes: true, Approval: true}}
	bot := &centre.Integration_Bot{Bot: &centre.Bot{Assistant: &centre.Assistant{Tools: tools}}}
	return &centre.Config{
		Settings: &centre.Settings{},
		Inboxes: map[id.ID]*centre.Inbox{
			plainSite: {Id: plainSite.Bytes(), Queue: support.Bytes()},
			botSite:   {Id: botSite.Bytes(), Queue: support.Bytes(), Bot: assistant.ID.Bytes()},
		},
		Mailboxes: map[id.ID]*centre.Mailbox{plainSite: {Smtp: smtp}, botSite: {Smtp: smtp}},
		Queues:    map[id.ID]*centre.Queue{support: {Id: support.Bytes()}},
		Agents: map[id.ID]*centre.Agent{lead.ID: {
			Id: lead.ID.Bytes(), Role: centre.Role_ADMINISTRATOR,
			Queues: []*centre.Member{{Queue: support.Bytes()}},
		}},
		Integrations: map[id.ID]*centre.Integration{assistant.ID: {Id: assistant.ID.Bytes(), Kind: bot}},
		APIKeys: map[id.ID]*centre.APIKey{
			assistant.ID: {Id: assistant.ID.Bytes(), Role: centre.Role_AGENT, Use: centre.KeyUse_OF_BOT},
		},
	}
}

type history struct {
	dice    *rand.Rand
	config  *centre.Config
	version uint32
	now     time.Time
	all     []*thread
	pending []*effect
	texts   []*text
}

// thread is a conversation of a history.
type thread struct {
	*stage.Stage
	name    string
	contact id.ID
}

func (c *thread) view() *conv.View { return c.Machine.(*conversation.State).View() }

// text is the unique text of a message that a customer or a third party has sent to a conversation.
type text struct {
	marker     string
	to         *thread // the follow-up, if it has begun one
	thirdParty bool
}

type effect struct {
	from    *thread
	send    entity.Send
	verdict *entity.Answered // nil until it is delivered
	awaits  *effect          // the effect of its target on whose verdict its own depends
}

func newHistory(seed uint64, version uint32) *history {
	h := &history{
		dice: rand.New(rand.NewPCG(seed, 2)), config: historyConfig(), version: version,
		now: time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC),
	}
	for range 4 {
		kind := pick(h, conv.Kind_KIND_LIVE, conv.Kind_KIND_TICKET)
		start := &conv.Start{
			Contact: pick(h, people[0], people[0], people[1], people[2]).Bytes(), Kind: kind,
			Inbox: pick(h, plainSite, plainSite, botSite).Bytes(), Session: session.Bytes(),
			Style: pick(h, centre.Style_LIVE, centre.Style_LIVE_RETURN, centre.Style_MESSAGING),
		}
		message := h.newText()
		start.Message = postOf(message, kind)
		message.to = h.begin(start)
	}
	return h
}

func pick[T any](h *history, all ...T) T { return all[h.dice.IntN(len(all))] }

func (h *history) newText() *text {
	t := &text{marker: fmt.Sprintf("<text %d>", len(h.texts))}
	h.texts = append(h.texts, t)
	return t
}

func postOf(t *text, kind conv.Kind) *conv.Post {
	if kind == conv.Kind_KIND_TICKET {
		return &conv.Post{Text: t.marker, Via: "email"}
	}
	return &conv.Post{Text: t.marker}
}

func (h *history) begin(start *conv.Start) *thread {
	self := id.Ref{Kind: id.Conversation, ID: stage.ID(uint64(100 + len(h.all)))}
	c := &thread{
		Stage: stage.New(conversation.Type(), self, h.config),
		name:  fmt.Sprint("#", len(h.all)), contact: id.FromBytes(start.Contact),
	}
	c.Version, start.Queue = h.version, support.Bytes()
	if start.Kind == conv.Kind_KIND_TICKET || h.dice.IntN(3) == 0 {
		start.Email = "customer@example.org"
	}
	h.all = append(h.all, c)
	h.do(c, contactOf(c.contact), &conv.Command{Body: &conv.Command_Start{Start: start}})
	return c
}

func contactOf(person id.ID) event.Author { return event.Entity(id.Ref{Kind: id.Contact, ID: person}) }

func (h *history) find(c []byte) *thread {
	for _, other := range h.all {
		if other.Self.ID == id.FromBytes(c) {
			return other
		}
	}
	return nil
}

// do reports whether a command is accepted.
func (h *history) do(c *thread, by event.Author, cmd *conv.Command) bool {
	answer, _ := h.decide(c, entity.Input{By: by, Body: cmd})
	return answer.Code == ""
}

// decide gives each decision a time of its own, so that times order the events of all conversations.
// It returns the answer, and the effect that the answer awaits, or nil.
func (h *history) decide(c *thread, in entity.Input) (*entity.Answered, *effect) {
	h.now = h.now.Add(10 * time.Millisecond)
	c.Now = h.now
	next := c.Env().NextEffect
	out, err := c.Do(in)
	var awaited *effect
	for i, send := range out.Effects {
		h.pending = append(h.pending, &effect{from: c, send: send})
		if out.Await == next+uint64(i) {
			awaited = h.pending[len(h.pending)-1]
		}
	}
	answer := &entity.Answered{}
	if refusal, ok := errors.AsType[*entity.Refusal](err); ok {
		answer.Code = refusal.Code
	} else if out.Reply != nil {
		answer.Reply = entity.EncodeRow(out.Reply)
	}
	return answer, awaited
}

// deliver delivers one effect or verdict. Effects between two entities keep their order.
func (h *history) deliver() {
	var ready []int
	for i, e := range h.pending {
		isBehind := slices.ContainsFunc(h.pending[:i], func(other *effect) bool {
			return other.from == e.from && other.send.Target == e.send.Target
		})
		if !isBehind && e.awaits == nil {
			ready = append(ready, i)
		}
	}
	if len(ready) == 0 {
		panic("effects await each other:\n" + h.String())
	}
	i := pick(h, ready...)
	e := h.pending[i]
	if e.verdict == nil {
		h.execute(e)
		return
	}
	h.pending = slices.Delete(h.pending, i, i+1)
	answer, _ := h.decide(e.from, entity.Input{By: event.System, Answered: e.verdict})
	for _, waiting := range h.pending {
		if waiting.awaits == e {
			waiting.awaits = nil
			waiting.verdict.Code, waiting.verdict.Reply = cmp.Or(answer.Code, e.verdict.Code), answer.Reply
		}
	}
}

// String returns the events of all conversations, without the zeros of ids.
func (h *history) String() string {
	var lines []string
	for _, c := range h.all {
		for _, e := range c.Log {
			lines = append(lines, fmt.Sprintf("%s %s %02d %v", e.At.Format("01-02 15:04:05.00"), c.name, e.Seq, e.Body))
		}
	}
	slices.Sort(lines)
	return strings.ReplaceAll(strings.Join(lines, "\n"), `\x00`, "")
}

func (h *history) execute(e *effect) {
	e.verdict = &entity.Answered{Effect: e.send}
	switch body := e.send.Body.(type) {
	case *conv.Command:
		in := entity.Input{By: event.Entity(e.from.Self), Body: body}
		e.verdict, e.awaits = h.decide(h.find(e.send.Target.ID.Bytes()), in)
		e.verdict.Effect = e.send
	case *ctc.Command:
		if body.GetStart() != nil {
			e.verdict.Reply = entity.EncodeRow(h.followUp(e.send.Target.ID, body.GetStart()))
		}
	case *entity.Erase:
		h.eraseText(e.from, body)
	}
}

// followUp does what a contact does for the message to a closed conversation.
func (h *history) followUp(person id.ID, start *ctc.Start) *ctc.Reply {
	c := h.begin(&conv.Start{
		Contact: person.Bytes(), Inbox: start.Inbox, Kind: start.Kind, Created: start.Created,
		Message: start.Message, Session: session.Bytes(),
	})
	for _, t := range h.texts {
		if t.marker == start.Message.Text {
			t.to = c
		}
	}
	return &ctc.Reply{Conversation: c.Self.ID.Bytes()}
}

// eraseText does to the log what package privacy does.
func (h *history) eraseText(c *thread, order *entity.Erase) {
	for _, e := range c.Log[:order.Upto] {
		relayed := e.Body.(*conv.Event).GetRelayed()
		if relayed.GetNote() != nil {
			h.do(h.find(relayed.Note.Conversation), event.System, conversation.EraseRelayed(relayed))
		}
		entity.Redact(e.Body)
	}
	for _, seq := range order.Only {
		redaction := c.Log[seq-1].Body.(*conv.Event).GetMessageRedacted()
		for i := range c.Log {
			if body := conversation.Redacted(&c.Log[i], redaction); body != nil {
				c.Log[i].Body = body
			}
		}
	}
}

func (h *history) settle() {
	for len(h.pending) > 0 {
		h.deliver()
	}
}

// pass lets time pass, and handles each deadline at its time.
func (h *history) pass(d time.Duration) {
	for end := h.now.Add(d); ; {
		h.settle()
		var next *thread
		for _, c := range h.all {
			at := c.Machine.Wake()
			if !at.IsZero() && !at.After(end) && (next == nil || at.Before(next.Machine.Wake())) {
				next = c
			}
		}
		if next == nil {
			h.now = slices.MaxFunc([]time.Time{h.now, end}, time.Time.Compare)
			return
		}
		h.now = slices.MaxFunc([]time.Time{h.now, next.Machine.Wake()}, time.Time.Compare)
		h.decide(next, entity.Input{By: event.System, Wake: true})
	}
}
