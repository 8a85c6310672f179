package conversations

import (
	"context"
	"time"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// A message to a merged chat is stored twice if its customer cannot read the target. Deleting or
// masking one copy does the same to the other.

// otherCopyWithin limits the time for changing the other copy.
const otherCopyWithin = 30 * time.Second

// copyCommand returns the command that changes a message of a conversation.
type copyCommand func(context.Context, *event.Event, *conv.View) (*conv.Command, error)

// changeOtherCopy returns the Plan.Then that changes the other copy of a message, or nil if there
// is none. After an error the client repeats its command, and so this step.
func changeOtherCopy(
	x *service.Exec, message *event.Event, change copyCommand,
) func(event.Message) func() *protocol.Error {
	p := postedOf(message)
	other := id.Ref{Kind: id.Conversation, ID: id.FromBytes(p.GetCopyOf().GetConversation())}
	if path := p.GetMergedFrom().GetPath(); len(path) > 0 && p.Note && p.Via == "" {
		other.ID = id.FromBytes(path[0])
	}
	if other.ID.IsZero() {
		return nil
	}
	run := func() *protocol.Error {
		ctx, cancel := context.WithTimeout(context.Background(), otherCopyWithin)
		defer cancel()
		v, failed := service.ViewOf[*conv.View](ctx, x.Backend, other)
		if v == nil || v.ErasedAt != 0 {
			return failed
		}
		found, err := findOtherCopy(ctx, x, other.ID, message)
		if found == nil {
			return service.Fault(err)
		}
		command, err := change(ctx, found, v)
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

func findOtherCopy(
	ctx context.Context, x *service.Exec, in id.ID, message *event.Event,
) (found *event.Event, err error) {
	err = backend.EachEvent(ctx, x.Backend, in, false, func(e *event.Event) bool {
		of := postedOf(e).GetCopyOf()
		isCopy := of.GetSeq() == message.Seq && id.FromBytes(of.Conversation) == x.Target.ID
		isOriginal := e.Seq == postedOf(message).CopyOf.GetSeq() && postedOf(e).GetMergedFrom() != nil
		if isCopy || isOriginal {
			found = new(*e)
		}
		return found == nil
	})
	return found, err
}

func deleteCopy(x *service.Exec) copyCommand {
	return func(ctx context.Context, e *event.Event, v *conv.View) (_ *conv.Command, err error) {
		ref := conversation.RefOf(e, v.Contact)
		ref.Files, err = filesOnlyOf(ctx, x.Env, e, v)
		return &conv.Command{Body: &conv.Command_DeleteMessage{DeleteMessage: ref}}, err
	}
}

func redactCopy(x *service.Exec, ranges []*conv.TextRange) copyCommand {
	return func(_ context.Context, e *event.Event, v *conv.View) (*conv.Command, error) {
		return &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: &conv.Redaction{
			Message: conversation.RefOf(e, v.Contact), Ranges: ranges, AskedBy: x.Caller.ID.Bytes(),
		}}}, nil
	}
}
