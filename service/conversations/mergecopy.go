package conversations

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// A message to a merged conversation has a counterpart in the target: a copy or a reference.
// Deleting or masking one of the two does the same to the other.

// counterpartWithin limits the time for changing the counterpart.
const counterpartWithin = 30 * time.Second

// messageCommand returns the command that changes a message of a conversation.
type messageCommand func(context.Context, *event.Event, *conv.View) (*conv.Command, error)

// changeCounterpart returns the Plan.Then that changes the counterpart of a message, or nil if it
// can have none. After an error the client repeats its command, and so this step.
func changeCounterpart(
	x *service.Exec, message *event.Event, change messageCommand,
) func(event.Message) func() *protocol.Error {
	if !mayHaveCounterpart(message) {
		return nil
	}
	run := func() *protocol.Error {
		ctx, cancel := context.WithTimeout(context.Background(), counterpartWithin)
		defer cancel()
		at, err := locateCounterpart(ctx, x, message)
		if at == nil {
			return service.Fault(err)
		}
		other := id.Ref{Kind: id.Conversation, ID: id.FromBytes(at.Conversation)}
		v, failed := service.ViewOf[*conv.View](ctx, x.Backend, other)
		if v == nil || v.ErasedAt != 0 {
			return failed
		}
		found, err := x.Backend.History(ctx, actors.History{Target: other, After: at.Seq - 1, Limit: 1})
		if err != nil || len(found) == 0 || !mayHaveCounterpart(&found[0]) { // a restore reuses seqs
			return service.Fault(err)
		}
		command, err := change(ctx, &found[0], v)
		if err != nil {
			return service.Fault(err)
		}
		_, failed = x.AskAsSystem(ctx, other, id.ID{}, command)
		return failed
	}
	return func(event.Message) func() *protocol.Error { return run }
}

func postedOf(e *event.Event) *conv.Posted {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted()
}

func mayHaveCounterpart(message *event.Event) bool {
	p := postedOf(message)
	return p.GetWhileMerged() || p.GetCopyOf() != nil || p.GetMergedFrom().GetNumber() != 0
}

// locateCounterpart returns nil if the message has none.
func locateCounterpart(
	ctx context.Context, x *service.Exec, message *event.Event,
) (at *conv.MessageCopy, err error) {
	p := postedOf(message)
	switch {
	case p.CopyOf != nil:
		return p.CopyOf, nil
	case p.Kind() == conv.Reference:
		return conversation.Referenced(message), nil
	case p.WhileMerged:
		err = backend.EachEventAfter(ctx, x.Backend, x.Target, message.Seq, func(e *event.Event) bool {
			body, _ := e.Body.(*conv.Event)
			if body.GetRelayed().GetOriginal() == message.Seq {
				at = body.GetRelayed().Note
			}
			return at == nil
		})
		return at, err
	}
	source := p.MergedFrom.Path[0]
	err = backend.EachEvent(ctx, x.Backend, id.FromBytes(source), false, func(e *event.Event) bool {
		of := postedOf(e).GetCopyOf()
		if of.GetSeq() == message.Seq && id.FromBytes(of.Conversation) == x.Target.ID {
			at = &conv.MessageCopy{Conversation: source, Seq: e.Seq}
		}
		return at == nil
	})
	return at, err
}

// withContent returns a message as the caller reads it.
//
// Errors: invalid for a reference whose original the caller does not get, and those of the backend.
func withContent(
	ctx context.Context, x *service.Exec, message *event.Event,
) (*event.Event, *protocol.Error) {
	events := []event.Event{*message}
	filled, err := backend.FillReferences(ctx, x.Backend, x.Target.ID, events, x.AccessOf(x.Caller))
	if err != nil {
		return nil, service.Fault(err)
	}
	if conversation.Referenced(message) != nil && filled[0].Body == message.Body {
		return nil, service.Invalid("seq").
			Say("The message is deleted, or belongs to a conversation to which you have no access.")
	}
	return &filled[0], nil
}

func deleteCounterpart(x *service.Exec) messageCommand {
	return func(ctx context.Context, e *event.Event, v *conv.View) (_ *conv.Command, err error) {
		ref := conversation.RefOf(e, v.Contact)
		ref.Files, err = filesOnlyOf(ctx, x.Env, e, v)
		return &conv.Command{Body: &conv.Command_DeleteMessage{DeleteMessage: ref}}, err
	}
}

func redactCounterpart(x *service.Exec, ranges []*conv.TextRange) messageCommand {
	return func(_ context.Context, e *event.Event, v *conv.View) (*conv.Command, error) {
		return &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: &conv.Redaction{
			Message: conversation.RefOf(e, v.Contact), Ranges: ranges, AskedBy: x.Caller.ID.Bytes(),
		}}}, nil
	}
}
