package conversations

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
)

// maxAnnounced is how many conversations one announce can name. All are asked at once, so a shard without a leader delays the answer only once.
const maxAnnounced = 50

// announceWithin outlasts the deadline of a call, so that the caller learns which conversations did not answer.
const announceWithin = 10 * time.Second

func announce(ctx context.Context, x *service.Exec, b *protocol.Announce) (*protocol.AnnounceOK, *protocol.Error) {
	if len(b.Convs) == 0 || len(b.Convs) > maxAnnounced {
		return nil, service.Invalid("convs").With("limit", maxAnnounced)
	}
	var r service.Reader
	text := r.Text(strings.TrimSpace(b.Text), 0, x.TextLimit)
	targets := make([]id.Ref, len(b.Convs))
	for i, name := range b.Convs {
		targets[i] = id.Ref{Kind: id.Conversation, ID: r.ID(id.Conversation, "convs", name)}
	}
	if r.Err != nil {
		return nil, r.Err
	}
	errs := make([]*protocol.Error, len(targets))
	var all panics.Group
	for i, target := range targets {
		all.Go(func() { errs[i] = announceIn(ctx, x, target, text) })
	}
	all.Wait()
	if !slices.ContainsFunc(errs, func(e *protocol.Error) bool { return e == nil || e.Code != protocol.NotFound }) {
		return nil, errs[0]
	}
	ok := &protocol.AnnounceOK{}
	for i, err := range errs {
		switch {
		case err == nil:
			ok.Sent++
		case err.Code == protocol.KeyReused:
			ok.Repeated++
		default:
			ok.Failed = append(ok.Failed, protocol.ConvError{Index: i, Error: *err})
		}
	}
	return ok, nil
}

// announceIn sends the text to one conversation. The key follows from the text, and the system is the sender, because entities remember keys
// by sender: so a repetition is recognised from any tab, node or colleague.
//
// Errors: key_reused if the conversation has the text already, not_found if the caller may not read it, and its refusals.
func announceIn(ctx context.Context, x *service.Exec, target id.Ref, text string) *protocol.Error {
	key := service.HashedKey(x.Backend.Derive("announce", append(target.ID.Bytes(), text...)).Bytes())
	c := &conv.Announce{Text: text, By: x.Caller.ID.Bytes(), Attempt: x.Unique().Bytes()}
	_, err := x.AskAsSystem(ctx, target, key, &conv.Command{Body: &conv.Command_Announce{Announce: c}})
	if err == nil || err.Row().Do == protocol.Retry {
		return err
	}
	_, hidden := x.View(ctx, target.ID)
	return cmp.Or(hidden, err)
}
