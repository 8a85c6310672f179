package conversations

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"parley/engine/answers"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ans"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
	"parley/service/wire"
)

// maxImported is how many responses one command brings.
const maxImported = 200

// readScope reads who has a response: the entity that holds it, and the queue.
func readScope(r *service.Reader, x *service.Exec, s protocol.AnswerScope) (id.Ref, []byte) {
	switch {
	case s.Scope == "queue":
		return answers.Shared, r.IDBytes(id.Queue, "queue", s.Queue)
	case s.Queue != "":
		r.Fail("queue")
	case s.Scope == "everyone":
		return answers.Shared, nil
	case s.Scope != "own":
		r.Fail("scope")
	}
	return answers.Own(x.Caller.ID), nil
}

// shortName is a short name as it is kept. People write it with the slash that they type before it.
func shortName(s string) string { return strings.TrimPrefix(strings.TrimSpace(s), "/") }

func putAnswer(_ context.Context, x *service.Exec, b *protocol.PutAnswer) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, queue := readScope(&r, x, b.AnswerScope)
	a := &ans.Answer{Short: shortName(b.Short), Text: b.Text, Queue: queue, Actions: readActions(&r, b.Actions)}
	p := service.Plan{Target: target, OK: func(reply event.Message) any {
		a, _ := reply.(*ans.Reply)
		return &protocol.OfAnswer{Answer: id.Format(id.Answers, id.FromBytes(slices.Concat(a.GetIds()...)))}
	}}
	if b.Answer != "" {
		old := r.ID(id.Answers, "answer", b.Answer)
		if home := answers.Home(old, x.Caller.ID); home == target {
			a.Id = old.Bytes()
		} else {
			p.Then = moved(x, home, removal(old))
		}
	}
	p.Body = &ans.Command{Body: &ans.Command_Put{Put: &ans.Put{Answers: []*ans.Answer{a}}}}
	return p, r.Err
}

// moved deletes a response or a view from the entity that it has left for another one. A repeat finds it deleted.
func moved(x *service.Exec, home id.Ref, removal *ans.Command) func(event.Message) func() *protocol.Error {
	return func(event.Message) func() *protocol.Error {
		return func() *protocol.Error {
			_, err := x.Wait(context.Background(), home, removal)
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

func importAnswers(_ context.Context, x *service.Exec, b *protocol.ImportAnswers) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, queue := readScope(&r, x, b.AnswerScope)
	r.LimitList("answers", len(b.Answers), maxImported)
	put := &ans.Put{Replace: true}
	for _, a := range b.Answers {
		put.Answers = append(put.Answers, &ans.Answer{Short: shortName(a.Short), Text: a.Text, Queue: queue})
	}
	return service.Plan{Target: target, Body: &ans.Command{Body: &ans.Command_Put{Put: put}}, OK: func(reply event.Message) any {
		a, _ := reply.(*ans.Reply)
		return &protocol.ImportedOK{Added: int(a.GetAdded()), Changed: int(a.GetChanged())}
	}}, r.Err
}

func deleteAnswer(_ context.Context, x *service.Exec, b *protocol.OfAnswer) (service.Plan, *protocol.Error) {
	var r service.Reader
	answer := r.ID(id.Answers, "answer", b.Answer)
	return service.Plan{Target: answers.Home(answer, x.Caller.ID), Body: removal(answer)}, r.Err
}

// askOwnAndShared sends a command to the caller's own responses and to the shared ones at the same time, and returns the replies in this order.
func askOwnAndShared(ctx context.Context, x *service.Exec, c *ans.Command) (replies [2]*ans.Reply, _ *protocol.Error) {
	var failed [2]*protocol.Error
	var both panics.Group
	for i, home := range []id.Ref{answers.Own(x.Caller.ID), answers.Shared} {
		both.Go(func() {
			reply, err := x.Wait(ctx, home, c)
			replies[i], _ = reply.(*ans.Reply)
			failed[i] = err
		})
	}
	both.Wait()
	return replies, cmp.Or(failed[:]...)
}

// findAnswers merges the shared responses and the caller's own.
func findAnswers(ctx context.Context, x *service.Exec, b *protocol.FindAnswers) (*protocol.AnswersOK, *protocol.Error) {
	var r service.Reader
	find := &ans.Find{Query: r.LimitText("query", b.Query, 200), ByName: b.Sort == "short"}
	if b.Sort != "" && b.Sort != "match" && b.Sort != "short" {
		r.Fail("sort")
	}
	find.Limit = uint32(cmp.Or(service.InRange(&r, "limit", b.Limit, 0, answers.MaxFound), service.PageDefault))
	if b.After != "" {
		if find.After = placeOf(b.After); find.After == nil {
			r.Fail("after")
		}
	}
	if r.Err != nil {
		return nil, r.Err
	}
	replies, err := askOwnAndShared(ctx, x, &ans.Command{Body: &ans.Command_Find{Find: find}})
	if err != nil {
		return nil, err
	}
	ok := &protocol.AnswersOK{Answers: []protocol.Canned{}}
	var found []*ans.Found
	var end *ans.Place // of the first page that was cut: the next one goes on behind it
	for _, a := range replies {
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
		ok.Answers = append(ok.Answers, cannedOf(x, f))
	}
	rows, cut := service.Fitting(ok.Answers, false)
	ok.Answers, ok.More = rows, ok.More || cut
	return ok, nil
}

func cannedOf(x *service.Exec, f *ans.Found) protocol.Canned {
	a, c, me := f.Answer, x.Backend.Config(), x.Caller.ID
	out := protocol.Canned{
		Answer: id.Format(id.Answers, id.FromBytes(a.Id)), Short: a.Short, Text: a.Text,
		Actions: wire.Actions(a.Actions), Uses: f.Uses, Cursor: cursorOf(f.Place),
	}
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

// countUse has a message that came from a canned response counted once it is accepted.
func (svc *Service) countUse(x *service.Exec, answer id.ID, ok func(event.Message) any) func(event.Message) any {
	if answer.IsZero() {
		return ok
	}
	return func(reply event.Message) any {
		svc.CountUse(answers.Home(answer, x.Caller.ID), answer)
		return ok(reply)
	}
}
