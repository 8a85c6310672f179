package assistant

import (
	"context"
	"slices"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// assisted is a conversation with the assistant that helps agents.
type assisted struct {
	*modelRun
	view  *conv.View
	lines []Line
}

// assist reads a conversation for the assistant, unless r has failed. Errors: no_assistant, and those of reading it.
func (svc *Service) assist(ctx context.Context, x *service.Exec, r *service.Reader) (*assisted, *protocol.Error) {
	if r.Err != nil {
		return nil, r.Err
	}
	v, bot := x.Conv, x.Backend.Config().AgentAssistant()
	switch {
	case v.DeletedAt != 0:
		return nil, protocol.NewError(protocol.NotFound)
	case bot == nil:
		return nil, protocol.NewError(protocol.NoAssistant)
	}
	events, err := publicEvents(ctx, x.Env, v)
	if err == nil && mayHaveToolSteps(v, x.Backend.Config()) {
		events, err = withToolSteps(ctx, x.Env, v, events)
	}
	if conversation.OnlyInvited(v, x.Backend.Config(), x.Caller.ID) { // such an agent reads no notes
		events = slices.DeleteFunc(events, func(e event.Event) bool { return postedOf(&e).GetNote() })
	}
	run := svc.runAssistant(bot, v)
	run.silence = centre.MaxModelTime // the agent decides how long to wait
	return &assisted{run, v, linesOf(x.Env, v, events)}, err
}

func noMessages() *protocol.Error {
	return service.Invalid("conv").Say("This conversation has no message that the customer can read. The notes of agents are never sent to a model.")
}

func (svc *Service) draftReply(ctx context.Context, x *service.Exec, b *protocol.DraftReply) (*protocol.DraftReplyOK, *protocol.Error) {
	var r service.Reader
	r.Text(b.Text, 1, x.TextLimit)
	a, bad := svc.assist(ctx, x, &r)
	if bad == nil && len(a.lines) == 0 && b.Text == "" {
		bad = noMessages()
	}
	if bad != nil {
		return nil, bad
	}
	draft, err := a.Draft(ctx, a.lines, x.Masker(a.view).Mask(b.Text))
	return &protocol.DraftReplyOK{Text: draft.Text, Sources: sourcesOf(&draft)}, modelError(err)
}

func sourcesOf(reply *Reply) []protocol.Source {
	all := []protocol.Source{}
	for _, a := range reply.Articles {
		all = append(all, protocol.Source{Article: a.ID, Title: a.Title, URL: a.URL, Used: slices.Contains(reply.Sources, a)})
	}
	return all
}

func (svc *Service) summarize(ctx context.Context, x *service.Exec, b *protocol.Summarize) (*protocol.SummarizeOK, *protocol.Error) {
	var r service.Reader
	checkLanguage(&r, b.Language)
	a, bad := svc.assist(ctx, x, &r)
	if bad == nil && len(a.lines) == 0 {
		bad = noMessages()
	}
	if bad != nil {
		return nil, bad
	}
	text, err := a.Summarize(ctx, a.lines, languageName(b.Language), nil)
	return &protocol.SummarizeOK{Text: text}, modelError(err)
}

func (svc *Service) translate(ctx context.Context, x *service.Exec, b *protocol.Translate) (*protocol.TranslateOK, *protocol.Error) {
	var r service.Reader
	checkLanguage(&r, b.Language)
	if b.Seq == 0 {
		r.Text(b.Text, 0, x.TextLimit)
	} else if b.Text != "" {
		r.Fail("text")
	}
	a, bad := svc.assist(ctx, x, &r)
	text, into := b.Text, b.Language
	if bad == nil && b.Seq != 0 {
		text, bad = a.message(ctx, b.Seq)
	}
	if bad == nil && into == "" {
		into, bad = a.customerLanguage(ctx)
	}
	if bad != nil {
		return nil, bad
	}
	text, err := a.Translate(ctx, x.Masker(a.view).Mask(text), languageName(into))
	return &protocol.TranslateOK{Text: text, Language: into}, modelError(err)
}

// message returns the text of a message that the customer can read.
func (a *assisted) message(ctx context.Context, seq uint64) (string, *protocol.Error) {
	events, err := a.svc.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(a.view.Id)}, After: min(seq-1, a.view.Seq), Limit: 1})
	if err != nil {
		return "", service.Fault(err)
	}
	if len(events) > 0 && events[0].Seq == seq {
		if text, ok := publicText(a.view, &events[0]); ok {
			return text, nil
		}
	}
	return "", service.Invalid("seq").Say("This is no message that the customer can read. The notes of agents are never sent to a model.")
}

// customerLanguage asks the model in which language the customer writes. If it cannot tell, that of the conversation is used.
func (a *assisted) customerLanguage(ctx context.Context) (string, *protocol.Error) {
	tag, err := a.Language(ctx, a.lines)
	switch {
	case err != nil || languageName(tag) != "":
		return language.Make(tag).String(), modelError(err)
	case languageName(a.view.Language) != "":
		return a.view.Language, nil
	}
	return "", service.Invalid("language").Say("The language of the customer is not known.")
}

// checkLanguage checks the field of that name, which may be empty.
func checkLanguage(r *service.Reader, tag string) {
	if tag != "" && languageName(tag) == "" {
		r.Fail("language")
	}
}

// languageName returns the English name of a language tag, or an empty string. Models follow a name better than a tag, and a name cannot
// carry instructions into a system prompt.
func languageName(tag string) string {
	parsed, err := language.Parse(tag)
	if err != nil || parsed.IsRoot() {
		return ""
	}
	return display.English.Languages().Name(parsed)
}
