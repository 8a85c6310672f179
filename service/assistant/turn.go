package assistant

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/usage"
	"parley/gateway/protocol"
)

// ErrNoAnswer is the error of a turn that cannot succeed by being repeated. The conversation has to go to agents.
var ErrNoAnswer = errors.New("the assistant has no answer")

// How often an incomplete text is streamed: at most, and at least while the model is active, because pages drop it after 10 s.
const (
	streamEvery = 150 * time.Millisecond
	streamAgain = 3 * time.Second
)

// turn is the work of an assistant on the unanswered messages of one conversation.
type turn struct {
	*modelRun
	view *conv.View // at the beginning
	conv string

	abandon    context.CancelFunc
	overtaken  bool // by a newer message or a handover
	streamed   string
	streamedAt time.Time
}

// AnswerTurn lets an assistant answer its customer or hand over, if the conversation waits for that. It may be called any number of times,
// also on several nodes at once: the conversation accepts one answer. It blocks while the model writes.
//
// Errors: ErrNoAnswer; after any other it has to be called again.
func (svc *Service) AnswerTurn(ctx context.Context, bot *centre.Integration, v *conv.View) error {
	if !v.GetBot().GetOwes() || v.ToolCall != nil { // the end of a call has a turn of its own
		return nil
	}
	if svc.Now().UnixMilli()-max(v.LastAt, v.Bot.Since) > bot.GetBot().Timeout().Milliseconds() {
		return fmt.Errorf("%w: it could not begin in time", ErrNoAnswer)
	}
	events, bad := publicEvents(ctx, svc.Env, v)
	if bad != nil {
		return bad
	}
	t := &turn{modelRun: svc.runAssistant(bot, v), view: v, conv: id.Format(id.Conversation, id.FromBytes(v.Id))}
	public := events
	if len(t.Tools) > 0 || v.Verification != nil {
		events, bad = withToolSteps(ctx, svc.Env, v, events)
		if bad != nil {
			return bad
		}
		t.History = linesOf(svc.Env, v, events)
	}
	input := t.verificationInput(public)
	if input != nil {
		return t.outcome(ctx, t.verify(ctx, input))
	}
	reply, err := t.decide(ctx, events)
	own, _ := errors.AsType[*protocol.Error](err)
	switch {
	case t.overtaken: // a newer message has a turn of its own
		t.withdraw(ctx)
		return nil
	case own != nil && own.Code == string(usage.ErrTokenLimit.Code):
		reply = Reply{Outcome: HandedOver, Text: "The assistant has used its tokens for today."}
	case own != nil:
		return own
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		return fmt.Errorf("%w: %w", ErrNoAnswer, err)
	}
	return t.outcome(ctx, t.act(ctx, &reply))
}

// decide asks the model.
func (t *turn) decide(ctx context.Context, events []event.Event) (Reply, error) {
	writing, cancel := context.WithTimeout(ctx, centre.MaxModelTime)
	defer cancel()
	t.abandon = cancel
	own, complete := sinceAssigned(events)
	if complete && !t.overLimit(own) {
		lines := t.dialogue(events[:len(events)-len(own)], own)
		if slices.ContainsFunc(lines, func(l Line) bool { return l.Customer }) {
			return t.Answer(writing, lines, func(text string) { t.progress(writing, text) })
		}
	}
	summary, _ := t.Summarize(writing, linesOf(t.svc.Env, t.view, events), "", nil) // a handover needs no summary
	return Reply{Outcome: HandedOver, Text: summary}, nil
}

// dialogue returns the lines since the last reply that precedes the bot's own events. What agents have dealt with is left out: the model would
// take their replies for its own, and obey an old request for a person. An automatic message, such as that of a handover, is no reply.
func (t *turn) dialogue(earlier, own []event.Event) []Line {
	lines := linesOf(t.svc.Env, t.view, slices.DeleteFunc(slices.Clone(earlier), func(e event.Event) bool { return e.By.IsAutomatic() }))
	unanswered := len(lines)
	for unanswered > 0 && lines[unanswered-1].Customer {
		unanswered--
	}
	return append(lines[unanswered:], linesOf(t.svc.Env, t.view, own)...)
}

// sinceAssigned returns the events since the bot has got the conversation. If that was before the first one, it has had it for too long.
func sinceAssigned(events []event.Event) (own []event.Event, complete bool) {
	for i, e := range slices.Backward(events) {
		if body, _ := e.Body.(*conv.Event); e.Pub == 1 || body.GetBotAssigned().GetReturned() {
			return events[i:], true
		}
	}
	return nil, false
}

// messagesPerTurn limits the messages of a customer, because one that overtakes an answer costs a request too.
const messagesPerTurn = 4

// overLimit reports whether the assistant has used the turns of a conversation.
func (t *turn) overLimit(events []event.Event) bool {
	var answers, others int
	for _, e := range events {
		switch p := postedOf(&e); {
		case p == nil || p.Note:
		case e.By.IsBot():
			answers++
		default:
			others++
		}
	}
	limit := t.bot.GetBot().GetAssistant().TurnLimit()
	return answers >= limit || others > messagesPerTurn*limit
}

// progress streams the text so far. It stops the model if the answer is of no use any more.
func (t *turn) progress(ctx context.Context, text string) {
	since := t.svc.Now().Sub(t.streamedAt)
	if since < streamAgain && (text == t.streamed || since < streamEvery && t.streamed != "") {
		return
	}
	t.streamedAt = t.svc.Now()
	if v, err := t.svc.LoadConversation(ctx, id.FromBytes(t.view.Id)); err == nil && (!conversation.HasBot(v, t.bot.Ref().ID) || v.Bot.Latest != t.view.Bot.Latest) {
		t.overtaken = true
		t.abandon()
		return
	}
	if text != "" || t.streamed != "" {
		t.streamed = text
		_, _ = t.run(ctx, "stream", &protocol.Stream{Conv: t.conv, Text: text}) // the next chunk or the message replaces a lost one
	}
}

// withdraw removes the incomplete text from the pages.
func (t *turn) withdraw(ctx context.Context) {
	if t.streamed != "" {
		_, _ = t.run(ctx, "stream", &protocol.Stream{Conv: t.conv}) // pages also drop it by themselves
	}
}

// act carries out a reply.
func (t *turn) act(ctx context.Context, reply *Reply) *protocol.Error {
	switch reply.Outcome {
	case HandedOver:
		return t.handOver(ctx, reply.Text, reply.Farewell)
	case Called:
		t.withdraw(ctx)
		return t.callTool(ctx, reply.Call)
	}
	ok, err := t.run(ctx, "send", &protocol.Send{Conv: t.conv, Text: reply.Text, ReplyToSeq: t.view.Bot.Latest})
	if err == nil && reply.Outcome == Resolved {
		_, err = t.run(ctx, "resolve", &protocol.Resolve{Conv: t.conv, ReplyToSeq: ok.(*protocol.SendOK).Seq})
	}
	return err
}

func (t *turn) handOver(ctx context.Context, summary, farewell string) *protocol.Error {
	_, err := t.run(ctx, "handover", &protocol.Handover{Conv: t.conv, Summary: summary, Text: farewell})
	if err != nil && farewell != "" && err.Row().Do != protocol.Retry { // a handover needs no farewell
		_, err = t.run(ctx, "handover", &protocol.Handover{Conv: t.conv, Summary: summary})
	}
	return err
}

// outcome converts the result of the turn's last command to that of AnswerTurn.
func (t *turn) outcome(ctx context.Context, err *protocol.Error) error {
	switch {
	case err == nil:
		return nil
	case err.Row().Do == protocol.Retry:
		return err
	case err.Code == string(conversation.ErrOvertaken.Code), err.Code == string(conversation.ErrBotDone.Code):
		t.withdraw(ctx)
		return nil
	}
	return fmt.Errorf("%w: %s", ErrNoAnswer, err.Code)
}

// run executes a command as the bot. It needs no key: the conversation refuses a second answer and a second handover.
func (t *turn) run(ctx context.Context, command string, body any) (any, *protocol.Error) {
	return t.svc.integrations.AsBot(ctx, t.bot.Ref().ID, command, id.ID{}, body)
}
