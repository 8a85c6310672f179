package conversations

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
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) start(ctx context.Context, x *service.Exec, b *protocol.Start) (service.Plan, *protocol.Error) {
	var r service.Reader
	s := &ctc.Start{
		Inbox: x.Caller.Inbox.Bytes(), Name: r.LimitText("name", b.Name, 200), Email: r.LimitText("email", b.Email, 254), Page: r.Page(b.Page),
		Language: r.Language("language", b.Language), Key: x.Key.Bytes(), Session: x.Caller.Session.Bytes(),
		Message: &conv.Post{Text: r.Text(b.Text, 0, x.TextLimit)}, Proactive: r.LimitText("proactive", b.Proactive, centre.MaxProactive),
		Topic: b.Topic, Consent: b.Consent, Answers: readValues(&r, b.Answers),
		Device: x.Caller.Device.Bytes(), Network: x.Caller.Network.Bytes(), Arrived: x.ArrivedAt(b.Arrival),
	}
	if len(b.Files) > 0 {
		r.Fail("files")
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	if err := svc.mayStart(x); err != nil {
		return service.Plan{}, err
	}
	s.LastAgent = x.LastAgent(ctx)
	begin := func(resolved [][]byte) event.Message {
		s := s
		if len(resolved) > 0 { // the message that was sent must not be changed
			s = proto.CloneOf(s)
			s.Beside = resolved
		}
		return &ctc.Command{Body: &ctc.Command_Start{Start: s}}
	}
	return service.Plan{Target: x.Caller.Own(), Body: begin(nil), OK: startOK, Instead: svc.uncounted(x, beside(x, conv.Kind_KIND_LIVE, begin))}, nil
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
func beside(x *service.Exec, kind conv.Kind, again func(passed [][]byte) event.Message) func(*actors.Answer) event.Message {
	var passed [][]byte
	return func(refused *actors.Answer) event.Message {
		open := openConversation(refused)
		if refused.Refusal.Code != "conversation_open" || open == nil {
			return nil
		}
		ctx, cancel := context.WithTimeout(context.Background(), besideWithin)
		defer cancel()
		v, err := x.LoadConversation(ctx, id.FromBytes(open))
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
	switch r := service.RefusalReply(refused).(type) {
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

func (svc *Service) send(ctx context.Context, x *service.Exec, b *protocol.Send) (service.Plan, *protocol.Error) {
	return svc.post(ctx, x, b, false)
}

func (svc *Service) post(ctx context.Context, x *service.Exec, b *protocol.Send, note bool) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	var p *conv.Post
	if b.Choice != nil && r.Err == nil {
		var pressed *conv.Choice
		pressed, r.Err = readChosen(ctx, x, target, b.Choice)
		p = newPost(x, pressed.GetLabel())
		p.Value = pressed.GetValue()
	} else if b.Article != "" {
		p = newPost(x, b.Text) // attachArticle checks the text
	} else {
		p = newPost(x, r.Text(b.Text, len(b.Files)+len(x.Inbound.GetAttachments()), x.TextLimit))
	}
	p.Note = p.Note || note
	if r.Err == nil && b.Article != "" {
		r.Err = attachArticle(ctx, x, target.ID, p, b.Article)
	}
	if r.Err == nil && len(b.Choices) > 0 {
		p.Choices, r.Err = readChoices(x, b.Choices, p.Note)
	}
	var answer id.ID
	switch {
	case b.Answer == "":
	case x.Caller.Role == service.Customer:
		r.Fail("answer")
	default:
		answer = r.ID(id.Answers, "answer", b.Answer)
		p.Answer = answer.Bytes()
	}
	if b.To != "" {
		p.To = r.IDBytes(id.Agent, "to", b.To)
		if !note {
			r.Fail("to")
		}
	}
	if p.ReplyToSeq = b.ReplyToSeq; p.ReplyToSeq != 0 && !x.Caller.IsBot() {
		r.Fail("reply_to_seq")
	}
	if p.OriginalText = r.LimitText("original_text", b.OriginalText, x.TextLimit); p.OriginalText != "" && (note || x.Caller.Role == service.Customer) {
		r.Fail("original_text")
	}
	var acting *conv.PostWithActions
	if r.Err == nil && len(b.Actions) > 0 {
		acting, r.Err = withActions(ctx, x, target.ID, p, b)
	}
	if r.Err == nil && len(b.Files) > 0 {
		var v *conv.View
		if v, r.Err = x.View(ctx, target.ID); r.Err == nil { // a caller without access must not learn which files exist
			p.Attachments, r.Err = svc.Files.Named(ctx, x.Caller.Author(), v, b.Files)
		}
	}
	var uncount func()
	if r.Err == nil && hasCopies(b) {
		uncount, r.Err = svc.addCopies(ctx, x, target.ID, p, b)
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
	instead := beside(x, conv.Kind_KIND_LIVE, say)
	if uncount != nil {
		instead = onRefusal(uncount)
	}
	return service.Plan{Target: target, Body: say(nil), OK: svc.countUse(x, answer, x.SendOK), Instead: instead, Then: svc.carry(x, target.ID, p.Attachments)}, r.Err
}

// carry returns the steps after a message with files was accepted. If the message started a new conversation, its files were
// stored with the closed one and are copied to the new one. If copying fails, the client gets an error after which it sends the
// command again with the same key, which repeats the copy.
func (svc *Service) carry(x *service.Exec, from id.ID, named []*conv.Attachment) func(event.Message) func() *protocol.Error {
	if len(named) == 0 {
		return nil
	}
	return func(reply event.Message) func() *protocol.Error {
		svc.Files.Sent(from, named)
		r, _ := reply.(*conv.Reply)
		if !r.GetMoved() {
			return nil
		}
		return func() *protocol.Error { return svc.Files.Carry(from, id.FromBytes(r.Conversation), named) }
	}
}

// messageBlocks reports whether a message has files, a choice, an article, copies or a transfer, for which
// the files, the log, the knowledge base, the conversation and the queue are read.
func messageBlocks(_ *service.Exec, body any) bool {
	b := body.(*protocol.Send)
	return len(b.Files) > 0 || b.Choice != nil || b.Article != "" || hasCopies(b) ||
		slices.ContainsFunc(b.Actions, func(a protocol.Action) bool { return a.Do == "transfer" })
}

func giveEmail(_ context.Context, x *service.Exec, b *protocol.GiveEmail) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &ctc.Update{Email: r.LimitText("email", b.Email, 254)}
	return service.Plan{Target: x.Caller.Own(), Body: &ctc.Command{Body: &ctc.Command_Update{Update: c}}}, r.Err
}

// live refuses a queue that does not take live conversations at the moment, as transfer does.
func live(ctx context.Context, x *service.Exec, _ *protocol.OfConv) (service.Plan, *protocol.Error) {
	target, v := x.Target, x.Conv
	if v.Kind == conv.Kind_KIND_TICKET { // otherwise this is a repetition, and the conversation itself may have taken the last place
		if err := takesTransfer(ctx, x, id.ID{}, id.FromBytes(v.Queue)); err != nil {
			return service.Plan{}, err
		}
	}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Live{Live: &conv.Live{Session: x.Caller.Session.Bytes()}}}}, nil
}

// needsForTranscript requires the permission to read for an address that the caller chooses, because it may be the caller's own.
func needsForTranscript(_ *service.Caller, body any) *service.Permission {
	if to := body.(*protocol.Transcript).To; to == "" || to == "customer" || to == "agent" {
		return nil
	}
	return service.ConversationRead
}

func transcript(_ context.Context, _ *service.Exec, b *protocol.Transcript) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	c := &conv.Transcript{To: r.LimitText("to", b.To, 254)}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Transcript{Transcript: c}}}, r.Err
}

func rate(_ context.Context, _ *service.Exec, b *protocol.Rate) (service.Plan, *protocol.Error) {
	var r service.Reader
	score := service.Parsed(&r, "score", b.Score, wire.ScoreOf)
	target := r.Conv(b.Conv)
	c := &conv.Rate{Score: score, Comment: r.LimitText("comment", b.Comment, 2000)}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Rate{Rate: c}}}, r.Err
}

// newPost returns the message of a command. That of a Sender also has the fields that only its channel can know.
func newPost(x *service.Exec, text string) *conv.Post {
	if in := x.Inbound; in != nil {
		return &conv.Post{Text: text, Additions: in.Additions, Note: in.Note, Attachments: in.Attachments, Via: in.Via, Quoted: in.Quoted, Doubt: in.Doubt, Automatic: in.Automatic, MailId: in.MailId, People: in.People, Forward: in.Forward}
	}
	return &conv.Post{Text: text}
}

func readsLastAgent(x *service.Exec, _ any) bool { return x.Backend.Config().AsksLastAgent() }
