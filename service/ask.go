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

// Ask sends a command, and waits for the reply. It records that in the execution to which ctx belongs, if there is one.
func (x *Exec) Ask(ctx context.Context, a actors.Ask) (event.Message, *protocol.Error) {
	if running, ok := ctx.Value(execKey{}).(*Exec); ok {
		running.submitted.Store(true)
	}
	answer := backend.Await(ctx, x.Backend, a)
	if answer.Refusal != nil {
		return nil, x.refused(&answer)
	}
	return answer.Reply, Fault(answer.Err)
}

// Wait is Ask for a command of the caller that has no key.
func (x *Exec) Wait(ctx context.Context, target id.Ref, body event.Message) (event.Message, *protocol.Error) {
	return x.Ask(ctx, actors.Ask{Target: target, By: x.Caller.Author(), Body: body})
}

// AskArticles asks the knowledge base for somebody who has no account.
func AskArticles(ctx context.Context, b backend.Backend, body *art.Command) (*art.Reply, *protocol.Error) {
	answer, err := (&Env{Backend: b}).AskAsSystem(ctx, articles.Base, id.ID{}, body)
	reply, _ := answer.(*art.Reply)
	return reply, err
}

// VersionOK is the Plan.OK of a change of the configuration.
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

// Position returns the position of a reply in the numbering of the caller's audience.
func (x *Exec) Position(r *conv.Reply) uint64 {
	if x.Caller.Role == Customer {
		return r.GetPub()
	}
	return r.GetSeq()
}

// Load reads the view of an entity. It may block. Errors: not_found, and those of the backend.
func Load[V event.Message](ctx context.Context, b backend.Backend, ref id.Ref) (v V, _ *protocol.Error) {
	m, err := b.View(ctx, ref)
	if err != nil {
		return v, Fault(err)
	}
	v, ok := m.(V)
	if !ok {
		return v, protocol.NewError(protocol.Internal)
	}
	return v, nil
}

// ViewOf reads the view of an entity. It is nil if nobody has used the entity yet.
func ViewOf[V event.Message](ctx context.Context, b backend.Backend, ref id.Ref) (v V, err *protocol.Error) {
	m, bad := b.View(ctx, ref)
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

// AskAs is AskAsSystem for any author.
func (e *Env) AskAs(ctx context.Context, by event.Author, target id.Ref, key id.ID, body event.Message) (event.Message, *protocol.Error) {
	return (&Exec{Env: e, Caller: &Caller{}}).Ask(ctx, actors.Ask{Target: target, By: by, Key: key, Body: body})
}
