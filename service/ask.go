package service

import (
	"context"
	"errors"

	"parley/actors"
	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/art"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// Result is the reply of an entity, or why there is none.
type Result struct {
	Body event.Message
	Err  *protocol.Error
}

func (x *Exec) answered(a *actors.Answer) Result {
	switch {
	case a.Refusal != nil:
		return Result{Err: x.Refused(a)}
	case a.Err != nil:
		return Result{Err: Fault(a.Err)}
	}
	return Result{Body: a.Reply}
}

// WaitAll sends one command to several entities and returns their answers in the same order.
func (x *Exec) WaitAll(ctx context.Context, body event.Message, targets ...id.Ref) []Result {
	got := make([]chan actors.Answer, len(targets))
	for i, target := range targets {
		got[i] = make(chan actors.Answer, 1)
		Submit(ctx, x.Backend, actors.Ask{Target: target, By: x.Caller.Author(), Body: body, Done: func(a actors.Answer) { got[i] <- a }})
	}
	out := make([]Result, len(targets))
	for i := range got {
		select {
		case a := <-got[i]:
			out[i] = x.answered(&a)
		case <-ctx.Done():
			out[i].Err = Fault(ctx.Err())
		}
	}
	return out
}

func (x *Exec) Wait(ctx context.Context, target id.Ref, body event.Message) (event.Message, *protocol.Error) {
	a := x.WaitAll(ctx, body, target)[0]
	return a.Body, a.Err
}

// AskArticles asks the knowledge base for somebody who has no account.
func AskArticles(ctx context.Context, b backend.Backend, body *art.Command) (*art.Reply, *protocol.Error) {
	answer, err := (&Env{Backend: b}).AskAsSystem(ctx, articles.Base, id.ID{}, body)
	reply, _ := answer.(*art.Reply)
	return reply, err
}

func VersionOK(reply event.Message) any {
	a, _ := reply.(*cfg.Reply)
	return &protocol.VersionOK{Version: a.GetVersion()}
}

// SendOK returns the answer, with the position in the numbering of the caller's audience.
func (x *Exec) SendOK(reply event.Message) any {
	r, _ := reply.(*conv.Reply)
	ok := &protocol.SendOK{Seq: x.Position(r), At: r.GetAt()}
	if r.GetMoved() {
		ok.Moved = &protocol.Moved{Conv: id.Format(id.Conversation, id.FromBytes(r.Conversation)), Number: r.Number}
	}
	return ok
}

func (x *Exec) Position(r *conv.Reply) uint64 {
	if x.Caller.Role == Customer {
		return r.GetPub()
	}
	return r.GetSeq()
}

// ViewOf reads the view of an entity. It is nil if nobody has used the entity yet.
func ViewOf[V event.Message](ctx context.Context, e *Env, ref id.Ref) (v V, err *protocol.Error) {
	m, bad := e.Backend.View(ctx, ref)
	if bad != nil && !errors.Is(bad, entity.ErrUnknownEntity) {
		return v, Fault(bad)
	}
	v, _ = m.(V)
	return v, nil
}

// NoteExport returns when the audit log has the export, so that no data leaves without an entry.
func (x *Exec) NoteExport(ctx context.Context, file string) *protocol.Error {
	noted := &agt.AuditAction{Body: &agt.AuditAction_Exported{Exported: file}}
	_, err := x.Wait(ctx, x.Caller.Own(), &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}})
	return err
}

// AskAsSystem sends a command of the cluster itself, and waits for its answer. key may be zero.
func (e *Env) AskAsSystem(ctx context.Context, target id.Ref, key id.ID, body event.Message) (event.Message, *protocol.Error) {
	return e.AskAs(ctx, event.System, target, key, body)
}

// AskAs is askAsSystem for any author.
func (e *Env) AskAs(ctx context.Context, by event.Author, target id.Ref, key id.ID, body event.Message) (event.Message, *protocol.Error) {
	done := make(chan actors.Answer, 1)
	Submit(ctx, e.Backend, actors.Ask{Target: target, By: by, Key: key, Body: body, Done: func(a actors.Answer) { done <- a }})
	select {
	case a := <-done:
		got := (&Exec{Env: e, Caller: &Caller{}}).answered(&a)
		return got.Body, got.Err
	case <-ctx.Done():
		return nil, Fault(ctx.Err())
	}
}
