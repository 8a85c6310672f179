package service

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// customers are the commands of customers. Agents may use send too.
var customers = []*Command{
	withLastAgent(ask[protocol.Start, protocol.StartOK](Command{Name: "start", Customers: true, Summary: "Start a conversation with its first message."}, start)),
	blockingForStaff(ask[protocol.Ticket, protocol.StartOK](Command{Name: "ticket", Customers: true, Needs: conversationCreate,
		Summary: "Send a message that is answered by e-mail, or turn a waiting conversation into one. If that has ended, a new one begins. Agents create a ticket from a conversation, or for a customer who has telephoned, for example."}, ticket)),
	withFiles(ask[protocol.Send, protocol.SendOK](Command{Name: "send", Customers: true, Needs: conversationReply,
		Summary: "Send a message. A message to a closed conversation starts a new one that is linked to it."}, send)),
	blocking(ask[protocol.OfMessage, protocol.Empty](Command{Name: "delete_message", Customers: true, Needs: messageDelete,
		Summary: "Delete a message for both sides: one's own for 15 minutes, supervisors any."}, deleteMessage)),
	blocking(ask[protocol.RedactMessage, protocol.Empty](Command{Name: "redact_message", Needs: messageRedact,
		Summary: "Mask parts of a message for both sides, and erase them from the files of all nodes. The original of its e-mail is erased too."}, redactMessage)),
	ask[protocol.GiveEmail, protocol.Empty](Command{Name: "give_email", Customers: true, Summary: "Answer the question for the e-mail address. It is stored with the customer, and proves nothing."}, giveEmail),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "end", Customers: true, Summary: "End the conversation."}, end),
	blocking(ask[protocol.OfConv, protocol.Empty](Command{Name: "live", Customers: true,
		Summary: "Chat instead of waiting for an e-mail: a ticket that no agent has becomes a live conversation, at the end of the line."}, live)),
	ask[protocol.Transcript, protocol.Empty](Command{Name: "transcript", Customers: true, Needs: conversationReply,
		Summary: "Send a conversation by e-mail, without notes. The event mail has the result."}, transcript),
	ask[protocol.Rate, protocol.Empty](Command{Name: "rate", Customers: true, Summary: "Rate a conversation after its end."}, rate),
}

func start(ctx context.Context, x *Exec, b *protocol.Start) (plan, *protocol.Error) {
	var r reader
	s := &ctc.Start{
		Inbox: x.Caller.Inbox.Bytes(), Name: r.limitText("name", b.Name, 200), Email: r.limitText("email", b.Email, 254), Page: r.page(b.Page),
		Language: r.limitText("language", b.Language, 35), Key: x.Key.Bytes(), Session: x.Caller.Session.Bytes(),
		Message: &conv.Post{Text: r.text(b.Text, 0, x.TextLimit)}, Proactive: r.limitText("proactive", b.Proactive, centre.MaxProactive),
		Topic: b.Topic, Consent: b.Consent, Answers: r.values(b.Answers),
		Device: x.Caller.Device.Bytes(), Network: x.Caller.Network.Bytes(), Arrived: x.arrived(b.Arrival),
	}
	if len(b.Files) > 0 {
		r.fail("files")
	}
	if r.err != nil {
		return plan{}, r.err
	}
	if err := x.mayStart(); err != nil {
		return plan{}, err
	}
	s.LastAgent = x.lastAgent(ctx)
	begin := func(resolved [][]byte) event.Message {
		s := s
		if len(resolved) > 0 { // the message that was sent must not be changed
			s = proto.CloneOf(s)
			s.Beside = resolved
		}
		return &ctc.Command{Body: &ctc.Command_Start{Start: s}}
	}
	return plan{target: x.Caller.Own(), body: begin(nil), ok: startOK, instead: x.uncounted(x.beside(conv.Kind_KIND_LIVE, begin))}, nil
}

// Limits for reading resolved conversations before a new one starts: their number, and the time for each.
const (
	maxBeside    = 20
	besideWithin = 2 * time.Second
)

// beside allows a customer to start a conversation while earlier ones are resolved but not closed (docs/internals/rules.md, F17), and a
// ticket while others are open, unless one is muted (F30). The
// contact entity refuses this, because it is informed only when a conversation is closed; informing it of each resolve would cost
// two log entries per conversation. The returned function reads the conversation that caused the refusal. If it is resolved, again
// makes the command again with all such conversations found so far. Otherwise the refusal gets the number of the open one.
func (x *Exec) beside(kind conv.Kind, again func(passed [][]byte) event.Message) func(*actors.Answer) event.Message {
	var passed [][]byte
	return func(refused *actors.Answer) event.Message {
		open := openConversation(refused)
		if refused.Refusal.Code != "conversation_open" || open == nil {
			return nil
		}
		ctx, cancel := context.WithTimeout(context.Background(), besideWithin)
		defer cancel()
		v, err := x.conversation(ctx, id.FromBytes(open))
		switch {
		case err != nil:
			return nil
		// A refusal would reveal an internal conversation. The contact learns of a closed one a moment after its customer.
		case (conversation.Internal(v) || v.Status == conv.Status_CLOSED) && !slices.ContainsFunc(passed, func(c []byte) bool { return slices.Equal(c, open) }):
			passed = append(passed, open)
			return again(slices.Clone(passed))
		case x.MayRead(ctx, x.Caller, v) != nil:
			return nil
		}
		refused.Reply = &ctc.Reply{Conversation: open, Number: v.Number}
		busy := kind != conv.Kind_KIND_TICKET && v.Kind != conv.Kind_KIND_TICKET && v.Status != conv.Status_RESOLVED
		if busy || v.Muted || len(passed) >= maxBeside {
			return nil
		}
		passed = append(passed, open)
		return again(slices.Clone(passed))
	}
}

// openConversation returns the conversation that a refused start names.
func openConversation(refused *actors.Answer) []byte {
	switch r := reply(refused).(type) {
	case *ctc.Reply:
		return r.Conversation
	case *conv.Reply:
		return r.Conversation
	}
	return nil
}

func startOK(reply event.Message) any {
	r, _ := reply.(*ctc.Reply)
	return &protocol.StartOK{Conv: id.Format(id.Conversation, id.FromBytes(r.GetConversation())), Number: r.GetNumber(), Seq: r.GetPub(), At: r.GetAt()}
}

func send(ctx context.Context, x *Exec, b *protocol.Send) (plan, *protocol.Error) {
	return post(ctx, x, b, false)
}

func post(ctx context.Context, x *Exec, b *protocol.Send, note bool) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	var p *conv.Post
	if b.Choice != nil && r.err == nil {
		var pressed *conv.Choice
		pressed, r.err = x.chosen(ctx, target, b.Choice)
		p = x.newPost(pressed.GetLabel())
		p.Value = pressed.GetValue()
	} else {
		p = x.newPost(r.text(b.Text, len(b.Files)+len(x.inbound.GetAttachments()), x.TextLimit))
	}
	p.Note = p.Note || note
	if r.err == nil && len(b.Choices) > 0 {
		p.Choices, r.err = x.choices(b.Choices, p.Note)
	}
	var answer id.ID
	switch {
	case b.Answer == "":
	case x.Caller.Role == Customer:
		r.fail("answer")
	default:
		answer = r.id(id.Answers, "answer", b.Answer)
		p.Answer = answer.Bytes()
	}
	if b.To != "" {
		p.To = r.idBytes(id.Agent, "to", b.To)
		if !note {
			r.fail("to")
		}
	}
	if p.ReplyToSeq = b.ReplyToSeq; p.ReplyToSeq != 0 && !x.Caller.IsBot() {
		r.fail("reply_to_seq")
	}
	if p.OriginalText = r.limitText("original_text", b.OriginalText, x.TextLimit); p.OriginalText != "" && (note || x.Caller.Role == Customer) {
		r.fail("original_text")
	}
	if len(b.Cc) > 0 {
		p.People = &conv.MailPeople{Cc: b.Cc}
		if x.Caller.Role == Customer || len(b.Cc) > conversation.MaxRecipients {
			r.fail("cc")
		}
	}
	var acting *conv.PostWithActions
	if r.err == nil && len(b.Actions) > 0 {
		acting, r.err = x.withActions(ctx, target.ID, p, b)
	}
	if r.err == nil && len(b.Files) > 0 {
		var v *conv.View
		if v, r.err = x.view(ctx, target.ID); r.err == nil { // a caller without access must not learn which files exist
			p.Attachments, r.err = x.Files(ctx, x.Caller.Author(), v, b.Files)
		}
	}
	say := func(resolved [][]byte) event.Message {
		if acting != nil {
			return &conv.Command{Body: &conv.Command_PostWithActions{PostWithActions: acting}}
		}
		p := p
		if len(resolved) > 0 {
			p = proto.CloneOf(p)
			p.Beside = resolved
		}
		return &conv.Command{Body: &conv.Command_Post{Post: p}}
	}
	return plan{target: target, body: say(nil), ok: x.countUse(answer, x.sendOK), instead: x.beside(conv.Kind_KIND_LIVE, say), then: x.carry(target.ID, p.Attachments)}, r.err
}

// carry returns the steps after a message with files was accepted. If the message started a new conversation, its files were
// stored with the closed one and are copied to the new one. If copying fails, the client gets an error after which it sends the
// command again with the same key, which repeats the copy.
func (x *Exec) carry(from id.ID, named []*conv.Attachment) func(event.Message) func() *protocol.Error {
	if len(named) == 0 {
		return nil
	}
	return func(reply event.Message) func() *protocol.Error {
		x.Sent(from, named)
		r, _ := reply.(*conv.Reply)
		if !r.GetMoved() {
			return nil
		}
		return func() *protocol.Error { return x.Carry(from, id.FromBytes(r.Conversation), named) }
	}
}

// sendOK returns the answer, with the position in the numbering of the caller's audience.
func (x *Exec) sendOK(reply event.Message) any {
	r, _ := reply.(*conv.Reply)
	ok := &protocol.SendOK{Seq: x.position(r), At: r.GetAt()}
	if r.GetMoved() {
		ok.Moved = &protocol.Moved{Conv: id.Format(id.Conversation, id.FromBytes(r.Conversation)), Number: r.Number}
	}
	return ok
}

func (x *Exec) position(r *conv.Reply) uint64 {
	if x.Caller.Role == Customer {
		return r.GetPub()
	}
	return r.GetSeq()
}

// withFiles marks a command that blocks when its message has files, a choice or a transfer, because the files, the log and the queue are read.
func withFiles(c *Command) *Command {
	c.blocks = func(_ *Exec, body any) bool {
		b := body.(*protocol.Send)
		return len(b.Files) > 0 || b.Choice != nil || slices.ContainsFunc(b.Actions, func(a protocol.Action) bool { return a.Do == "transfer" })
	}
	return c
}

func giveEmail(_ context.Context, x *Exec, b *protocol.GiveEmail) (plan, *protocol.Error) {
	var r reader
	c := &ctc.Update{Email: r.limitText("email", b.Email, 254)}
	return plan{target: x.Caller.Own(), body: &ctc.Command{Body: &ctc.Command_Update{Update: c}}}, r.err
}

func end(_ context.Context, _ *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
	var r reader
	return plan{target: r.conv(b.Conv), body: &conv.Command{Body: &conv.Command_End{End: &conv.End{}}}}, r.err
}

// live refuses a queue that does not take live conversations at the moment, as transfer does.
func live(ctx context.Context, x *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	if r.err != nil {
		return plan{}, r.err
	}
	v, err := x.view(ctx, target.ID)
	if err != nil {
		return plan{}, err
	}
	if v.Kind == conv.Kind_KIND_TICKET { // otherwise this is a repetition, and the conversation itself may have taken the last place
		if err := x.takesLive(ctx, id.FromBytes(v.Queue)); err != nil {
			return plan{}, err
		}
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Live{Live: &conv.Live{Session: x.Caller.Session.Bytes()}}}}, nil
}

// transcript needs the permission to read for an address that the caller chooses, because that address may be the caller's own.
func transcript(_ context.Context, x *Exec, b *protocol.Transcript) (plan, *protocol.Error) {
	if b.To != "" && b.To != "customer" && b.To != "agent" {
		if err := x.Caller.needs(conversationRead); err != nil {
			return plan{}, err
		}
	}
	var r reader
	target := r.conv(b.Conv)
	c := &conv.Transcript{To: r.limitText("to", b.To, 254)}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Transcript{Transcript: c}}}, r.err
}

func rate(_ context.Context, _ *Exec, b *protocol.Rate) (plan, *protocol.Error) {
	var r reader
	score, ok := wire.ScoreOf(b.Score)
	if !ok {
		r.fail("score")
	}
	target := r.conv(b.Conv)
	c := &conv.Rate{Score: score, Comment: r.limitText("comment", b.Comment, 2000)}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Rate{Rate: c}}}, r.err
}
