package service

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"parley/actors"
	"parley/engine/answers"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// canned are the commands about canned responses.
var canned = []*Command{
	query(read[protocol.FindAnswers, protocol.AnswersOK](Command{Name: "answers", Needs: responseRead, Summary: "Search the canned responses that one may use."}, findAnswers)),
	ask[protocol.PutAnswer, protocol.OfAnswer](Command{Name: "put_answer", Needs: responseEdit,
		Summary: "Create or change a canned response: one's own, as a supervisor one of a queue, as an administrator one for everyone."}, putAnswer),
	ask[protocol.ImportAnswers, protocol.ImportedOK](Command{Name: "import_answers", Needs: responseEdit, Summary: "Create or change several canned responses, all or none."}, importAnswers),
	ask[protocol.OfAnswer, protocol.Empty](Command{Name: "delete_answer", Needs: responseEdit, Summary: "Delete a canned response."}, deleteAnswer),
}

// maxImported is how many responses one command brings.
const maxImported = 200

// scope reads who has a response: the entity that holds it, and the queue.
func (r *reader) scope(x *Exec, s protocol.AnswerScope) (id.Ref, []byte) {
	switch {
	case s.Scope == "queue":
		return answers.Shared, r.idBytes(id.Queue, "queue", s.Queue)
	case s.Queue != "":
		r.fail("queue")
	case s.Scope == "everyone":
		return answers.Shared, nil
	case s.Scope != "own":
		r.fail("scope")
	}
	return answers.Own(x.Caller.ID), nil
}

// shortName is a short name as it is kept. People write it with the slash that they type before it.
func shortName(s string) string { return strings.TrimPrefix(strings.TrimSpace(s), "/") }

func putAnswer(_ context.Context, x *Exec, b *protocol.PutAnswer) (plan, *protocol.Error) {
	var r reader
	target, queue := r.scope(x, b.AnswerScope)
	a := &ans.Answer{Short: shortName(b.Short), Text: b.Text, Queue: queue, Actions: r.actions(b.Actions)}
	p := plan{target: target, ok: func(reply event.Message) any {
		a, _ := reply.(*ans.Reply)
		return &protocol.OfAnswer{Answer: id.Format(id.Answers, id.FromBytes(slices.Concat(a.GetIds()...)))}
	}}
	if b.Answer != "" {
		old := r.id(id.Answers, "answer", b.Answer)
		if home := answers.Home(old, x.Caller.ID); home == target {
			a.Id = old.Bytes()
		} else {
			p.then = x.moved(home, removal(old))
		}
	}
	p.body = &ans.Command{Body: &ans.Command_Put{Put: &ans.Put{Answers: []*ans.Answer{a}}}}
	return p, r.err
}

// moved deletes a response or a view from the entity that it has left for another one. A repeat finds it deleted.
func (x *Exec) moved(home id.Ref, removal *ans.Command) func(event.Message) func() *protocol.Error {
	return func(event.Message) func() *protocol.Error {
		return func() *protocol.Error {
			_, err := x.wait(context.Background(), home, removal)
			if err != nil && err.Code == protocol.NotFound {
				return nil
			}
			return err
		}
	}
}

func removal(answer id.ID) *ans.Command {
	return &ans.Command{Body: &ans.Command_Remove{Remove: &ans.Remove{Id: answer.Bytes()}}}
}

func importAnswers(_ context.Context, x *Exec, b *protocol.ImportAnswers) (plan, *protocol.Error) {
	var r reader
	target, queue := r.scope(x, b.AnswerScope)
	if len(b.Answers) == 0 || len(b.Answers) > maxImported {
		r.fail("answers")
	}
	put := &ans.Put{Replace: true}
	for _, a := range b.Answers {
		put.Answers = append(put.Answers, &ans.Answer{Short: shortName(a.Short), Text: a.Text, Queue: queue})
	}
	return plan{target: target, body: &ans.Command{Body: &ans.Command_Put{Put: put}}, ok: func(reply event.Message) any {
		a, _ := reply.(*ans.Reply)
		return &protocol.ImportedOK{Added: int(a.GetAdded()), Changed: int(a.GetChanged())}
	}}, r.err
}

func deleteAnswer(_ context.Context, x *Exec, b *protocol.OfAnswer) (plan, *protocol.Error) {
	var r reader
	answer := r.id(id.Answers, "answer", b.Answer)
	return plan{target: answers.Home(answer, x.Caller.ID), body: removal(answer)}, r.err
}

// findAnswers asks for the shared responses and the caller's own at the same time, and merges them.
func findAnswers(ctx context.Context, x *Exec, b *protocol.FindAnswers) (*protocol.AnswersOK, *protocol.Error) {
	var r reader
	find := &ans.Find{Query: r.limitText("query", b.Query, 200), Limit: pageDefault, ByName: b.Sort == "short"}
	if b.Sort != "" && b.Sort != "match" && b.Sort != "short" {
		r.fail("sort")
	}
	if b.Limit < 0 || b.Limit > answers.MaxFound {
		r.fail("limit")
	}
	if b.Limit > 0 {
		find.Limit = uint32(b.Limit)
	}
	if b.After != "" {
		if find.After = placeOf(b.After); find.After == nil {
			r.fail("after")
		}
	}
	if r.err != nil {
		return nil, r.err
	}
	ok := &protocol.AnswersOK{Answers: []protocol.Canned{}}
	var found []*ans.Found
	var end *ans.Place // of the first page that was cut: the next one goes on behind it
	for _, reply := range x.waitAll(ctx, &ans.Command{Body: &ans.Command_Find{Find: find}}, answers.Own(x.Caller.ID), answers.Shared) {
		if reply.err != nil {
			return nil, reply.err
		}
		a, _ := reply.body.(*ans.Reply)
		found, ok.More = append(found, a.GetFound()...), ok.More || a.GetMore()
		if n := len(a.GetFound()); a.GetMore() && n > 0 && (end == nil || answers.Compare(a.Found[n-1].Place, end) < 0) {
			end = a.Found[n-1].Place
		}
	}
	found = slices.DeleteFunc(found, func(f *ans.Found) bool { return end != nil && answers.Compare(f.Place, end) > 0 })
	slices.SortFunc(found, func(a, b *ans.Found) int { return answers.Compare(a.Place, b.Place) })
	if len(found) > int(find.Limit) {
		found, ok.More = found[:find.Limit], true
	}
	for _, f := range found {
		ok.Answers = append(ok.Answers, x.canned(f))
	}
	rows, cut := fitting(ok.Answers, false)
	ok.Answers, ok.More = rows, ok.More || cut
	return ok, nil
}

func (x *Exec) canned(f *ans.Found) protocol.Canned {
	a, c, me := f.Answer, x.Backend.Config(), x.Caller.ID
	out := protocol.Canned{Answer: id.Format(id.Answers, id.FromBytes(a.Id)), CannedText: protocol.CannedText{Short: a.Short, Text: a.Text}, Actions: wire.Actions(a.Actions), Uses: f.Uses, Cursor: cursorOf(f.Place)}
	queue := id.FromBytes(a.Queue)
	switch {
	case answers.Home(id.FromBytes(a.Id), me) != answers.Shared:
		out.Scope, out.Editing = "own", true
	case queue.IsZero():
		out.Scope, out.Editing = "everyone", c.IsAdministrator(me)
	default:
		out.Scope, out.Queue, out.Editing = "queue", id.Format(id.Queue, queue), c.Manages(me, queue)
	}
	return out
}

func cursorOf(p *ans.Place) string {
	b, _ := p.MarshalVT() // vtprotobuf fails on nothing we put in
	return base64.RawURLEncoding.EncodeToString(b)
}

// placeOf reads a cursor, nil when it is none.
func placeOf(cursor string) *ans.Place {
	b, err := base64.RawURLEncoding.DecodeString(cursor)
	p := &ans.Place{}
	if err != nil || p.UnmarshalVT(b) != nil || len(p.Id) != len(id.ID{}) {
		return nil
	}
	return p
}

// answered is the reply of an entity, or why there is none.
type answered struct {
	body event.Message
	err  *protocol.Error
}

func (x *Exec) answered(a *actors.Answer) answered {
	switch {
	case a.Refusal != nil:
		return answered{err: x.refused(a)}
	case a.Err != nil:
		return answered{err: Fault(a.Err)}
	}
	return answered{body: a.Reply}
}

// waitAll sends one command to several entities and returns their answers in the same order.
func (x *Exec) waitAll(ctx context.Context, body event.Message, targets ...id.Ref) []answered {
	got := make([]chan actors.Answer, len(targets))
	for i, target := range targets {
		got[i] = make(chan actors.Answer, 1)
		submit(ctx, x.Backend, actors.Ask{Target: target, By: x.Caller.Author(), Body: body, Done: func(a actors.Answer) { got[i] <- a }})
	}
	out := make([]answered, len(targets))
	for i := range got {
		select {
		case a := <-got[i]:
			out[i] = x.answered(&a)
		case <-ctx.Done():
			out[i].err = Fault(ctx.Err())
		}
	}
	return out
}

func (x *Exec) wait(ctx context.Context, target id.Ref, body event.Message) (event.Message, *protocol.Error) {
	a := x.waitAll(ctx, body, target)[0]
	return a.body, a.err
}
