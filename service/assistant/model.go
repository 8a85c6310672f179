package assistant

import (
	"context"
	"errors"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/usg"
	"parley/engine/usage"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/service"
	"parley/service/wire"
)

// modelRun is one use of an assistant. It connects the prompts to the model, the count of tokens and the knowledge base.
type modelRun struct {
	Assistant

	svc     *Service
	bot     *centre.Integration
	inbox   id.ID
	silence time.Duration // how long the model may write nothing
	tokens  int           // used so far
}

func (svc *Service) runAssistant(bot *centre.Integration, v *conv.View) *modelRun {
	r := &modelRun{svc: svc, bot: bot, inbox: id.FromBytes(v.Inbox), silence: bot.GetBot().Timeout()}
	r.Assistant = Assistant{
		Name: bot.Name, Instructions: bot.GetBot().GetAssistant().GetInstructions(), MaxLength: svc.MessageLimit(), Messaging: v.Messaging != nil, Locale: v.Language,
		MaxTokens: bot.GetBot().GetAssistant().AnswerTokens(), Complete: r.complete, Search: r.search, Company: svc.Backend.Config().Inbox(r.inbox).GetPublicName(),
		Tools: bot.GetBot().GetAssistant().GetTools(), Masker: svc.Masker(v),
	}
	if most := svc.Backend.Config().Channel(v.Messaging.GetCustomer().GetChannel()).GetConnector().GetCapabilities().GetMaxLength(); most > 0 {
		r.MaxLength = min(r.MaxLength, int(most))
	}
	return r
}

// correctWithin is how long a request waits until its tokens are counted. The estimate stays if that fails.
const correctWithin = 2 * time.Second

// complete asks the model within the limit of tokens. Errors: *protocol.Error, and those of openai.Client.Complete.
func (r *modelRun) complete(ctx context.Context, req openai.Request) (openai.Completion, error) {
	e, a, counter := r.svc, r.bot.GetBot().GetAssistant(), usage.Of(r.bot.Ref().ID)
	if e.Backend.Config().Paused() {
		return openai.Completion{}, protocol.NewError(protocol.NoAssistant).Say("The centre was restored from a backup, and contacts no other system until an administrator ends the pause.")
	}
	model := openai.Model{URL: a.Url, Name: a.Model, Key: a.Key, ExtraBody: a.ExtraBody}
	estimate := int64(e.models.Estimate(model, req) + req.MaxTokens)
	reserved, refused := e.AskAsSystem(ctx, counter, id.ID{}, &usg.Command{Body: &usg.Command_Reserve{Reserve: estimate}})
	if refused != nil {
		return openai.Completion{}, refused
	}
	req.Now, req.IdleTimeout = e.Now, r.silence
	got, err := e.models.Complete(ctx, e.integrations.Outgoing, model, req)
	r.tokens += got.Tokens

	day, _ := reserved.(*usg.Day)
	correction := &usg.Day{Date: day.GetDate(), Tokens: int64(got.Tokens) - estimate}
	result := "ok"
	if failed, is := errors.AsType[*openai.Error](err); is {
		result, correction.Failure, correction.FailedAt = "failed", failed.Reason, e.Now().UnixMilli()
	} else if err != nil {
		result = "cancelled"
	}
	e.ModelUsed(result, got.Tokens)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), correctWithin)
	defer cancel()
	_, _ = e.AskAsSystem(ctx, counter, id.ID{}, &usg.Command{Body: &usg.Command_Correct{Correct: correction}})
	return got, err
}

// search finds articles that the customers of the inbox may read. Errors: *protocol.Error.
func (r *modelRun) search(ctx context.Context, q Query) (found []Article, _ error) {
	reply, err := service.AskArticles(ctx, r.svc.Backend, q.Command(ctx, r.inbox, r.svc.Meaning))
	if err != nil {
		return nil, err
	}
	for _, f := range reply.GetFound() {
		name := id.Format(id.Articles, id.FromBytes(f.Article.Id))
		url := r.svc.ArticleURL(r.inbox, id.FromBytes(f.Article.Id))
		found = append(found, Article{ID: name, Title: f.Article.Title, Text: f.Article.Text, URL: url})
	}
	return found, nil
}

// modelError converts an error of an assistant's method. It leaves out the address of the model's server, and what that has said.
func modelError(err error) *protocol.Error {
	if own, ok := errors.AsType[*protocol.Error](err); ok || err == nil {
		return own
	}
	if failed, _ := errors.AsType[*openai.Error](err); failed != nil && failed.OfNetwork {
		return protocol.NewError(protocol.ModelFailed).Say("The model's server cannot be reached, or has not answered in time.")
	}
	return protocol.NewError(protocol.ModelFailed).Say("The model has not answered: %s.", err)
}

// maxPublicEvents is how many of the newest events of a conversation an assistant reads.
const maxPublicEvents = 200

// publicEvents returns the newest events that the customer can read. Beside the calls of its tools,
// nothing else of a conversation's log reaches a model.
func publicEvents(ctx context.Context, e *service.Env, v *conv.View) ([]event.Event, *protocol.Error) {
	h := actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}, Public: true, Before: v.Pub + 1, Limit: maxPublicEvents}
	events, err := e.Backend.History(ctx, h)
	return events, service.Fault(err)
}

// linesOf returns the messages among events as the customer sees them, without names and files. The subject of a ticket comes first, as a line of
// whoever has written the first message. Texts are masked again, because they may be older than that setting of the inbox.
func linesOf(e *service.Env, v *conv.View, events []event.Event) (lines []Line) {
	scope := wire.ScopeOf(centre.ProgramReader, v, e.Backend.Config())
	begun := map[uint64]Call{} // by seq
	for i := range events {
		call := endedCall(v, &events[i], begun)
		if call != nil {
			call.Arguments = MaskData(e.Masker(v), call.Arguments)
			call.Result = MaskData(e.Masker(v), call.Result)
			lines = append(lines, Line{Call: call})
		}
		text, ok := publicText(v, &events[i])
		if ok {
			p := events[i].Body.(*conv.Event).GetPosted()
			lines = append(lines, Line{
				Customer: wire.Author(scope, events[i].By).Kind == "customer", Text: e.Masker(v).Mask(text), Additions: p.Additions, Via: p.Via,
			})
		}
	}
	if v.Subject != "" && len(lines) > 0 {
		lines = slices.Insert(lines, 0, Line{Customer: lines[0].Customer, Text: e.Masker(v).Mask(v.Subject)})
	}
	return lines
}

// publicText returns the text of a message that is neither a note nor deleted.
func publicText(v *conv.View, e *event.Event) (string, bool) {
	body, _ := e.Body.(*conv.Event)
	switch p := body.GetPosted(); {
	case p == nil || p.Note || slices.Contains(v.Deleted, e.Seq):
		return "", false
	case p.Text == "":
		return File, true
	default:
		return p.Text, true
	}
}
