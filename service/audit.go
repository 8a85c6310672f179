package service

import (
	"context"
	"crypto/sha256"
	"encoding/base64"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service/wire"
)

// noted returns the step of a plan that adds a deed of the caller to the audit log. The command has taken effect by then, so it succeeds also
// if the note fails, as it does before cluster version 3. A repeated command is noted once.
func (x *Exec) noted(deed *agt.Deed) func(event.Message) func() *protocol.Error {
	key := x.Key
	if !key.IsZero() { // the command itself may go to the same entity, so the note needs another key
		sum := sha256.Sum256(key[:])
		key = id.FromBytes(sum[:len(key)])
	}
	note := &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: deed}}
	return func(event.Message) func() *protocol.Error {
		return func() *protocol.Error {
			answered := make(chan struct{})
			x.Backend.Ask(actors.Ask{Target: x.Caller.Own(), By: x.Caller.Author(), Key: key, Body: note, Done: func(actors.Answer) { close(answered) }})
			<-answered
			return nil
		}
	}
}

// withRemovalNoted plans a command that deletes, restores or erases a conversation, with its entry in the audit log. It may block.
func withRemovalNoted(c *conv.Command) func(context.Context, *Exec, *protocol.OfConv) (plan, *protocol.Error) {
	return func(ctx context.Context, x *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
		p, err := plain(c)(ctx, x, b)
		if err != nil {
			return p, err
		}
		v, err := viewOf[*conv.View](ctx, x.Env, p.target)
		of := &agt.Deed_Conversation{Id: p.target.ID.Bytes(), Number: v.GetNumber()}
		switch {
		case c.GetErase() != nil && v.GetErasedAt() == 0:
			p.then = x.noted(&agt.Deed{Body: &agt.Deed_Erased{Erased: of}})
		case c.GetDelete() != nil && v.GetDeletedAt() == 0:
			p.then = x.noted(&agt.Deed{Body: &agt.Deed_Deleted{Deleted: of}})
		case c.GetRestore() != nil && v.GetDeletedAt() != 0:
			p.then = x.noted(&agt.Deed{Body: &agt.Deed_Restored{Restored: of}})
		}
		return p, err
	}
}

// auditLog returns a page of the audit log.
func auditLog(ctx context.Context, x *Exec, b *protocol.Audit) (*protocol.AuditOK, *protocol.Error) {
	q, bad := auditQuery(b)
	if bad != nil {
		return nil, bad
	}
	page, partial := index.Audit.Ask(ctx, x.Backend, q)
	ok := &protocol.AuditOK{Entries: []protocol.AuditEntry{}, Partial: partial}
	for _, e := range page.Entries {
		entry := wire.AuditEntry(e, x.Backend.Config())
		entry.Cursor = base64.RawURLEncoding.EncodeToString(e.Position())
		ok.Entries = append(ok.Entries, entry)
	}
	most := min(int(q.Limit), len(ok.Entries))
	fit, cut := fitting(ok.Entries[:most], false)
	ok.Entries, ok.More = fit, cut || most < len(page.Entries)
	return ok, nil
}

func auditQuery(b *protocol.Audit) (*audit.Query, *protocol.Error) {
	r := listReader{}
	q := &audit.Query{Who: r.filter(id.Agent, "who", b.Who), Since: b.Since, Until: b.Until, Limit: uint32(r.pageLimit(b.Limit))}
	if b.Kind != "" {
		kind, known := wire.EntryKindOf(b.Kind)
		if !known {
			r.fail("kind")
		}
		q.Kinds = []audit.EntryKind{kind}
	}
	if b.After != "" {
		after, err := base64.RawURLEncoding.DecodeString(b.After)
		if err != nil || len(after) != audit.PositionSize {
			r.fail("after")
		}
		q.After = after
	}
	switch {
	case b.Since < 0:
		r.fail("since")
	case b.Until < 0:
		r.fail("until")
	case b.Until > 0 && b.Until <= b.Since:
		return nil, invalid("until").Say("The time has to end after it begins.")
	}
	if r.err != nil {
		return nil, r.err.Say("The value of %s is not allowed.", r.err.Details["field"])
	}
	return q, nil
}
