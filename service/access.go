package service

import (
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// Conversation reads a conversation for somebody who may read it. It may block. Errors: not_found, also for one that they may
// not read, and those of the backend.
func (e *Env) Conversation(ctx context.Context, who *Caller, c id.ID) (*conv.View, *protocol.Error) {
	v, bad := e.LoadConversation(ctx, c)
	if bad != nil {
		return nil, bad
	}
	if err := e.MayRead(ctx, who, v); err != nil {
		return nil, err
	}
	return v, nil
}

// LoadConversation reads a conversation without a check of access. Errors: those of Load.
func (e *Env) LoadConversation(ctx context.Context, c id.ID) (*conv.View, *protocol.Error) {
	return Load[*conv.View](ctx, e.Backend, id.Ref{Kind: id.Conversation, ID: c})
}

// MayRead decides for every command, file and push whether somebody may read a conversation (docs/internals/rules.md 2.5). It returns
// nil, or not_found, which does not reveal that the conversation exists.
//
// Customers read their own ones, except internal tickets, and bots those that they have. For agents the view and the configuration decide in most cases. Otherwise it
// reads the customer's open conversations and then the log, and may block. Errors: also those of the backend.
func (e *Env) MayRead(ctx context.Context, who *Caller, v *conv.View) *protocol.Error {
	return e.mayRead(ctx, who, v, func() (bool, *protocol.Error) {
		card, err := e.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(conversation.Customer(v).Contact)})
		if err != nil {
			return false, Passing(err)
		}
		served, err := e.servedGroups(ctx, who.ID, card)
		return served[e.groupOf(card, v.Contact)], err
	})
}

// mayRead is MayRead with a function that reports whether the agent serves the customer. It is called only if that matters.
func (e *Env) mayRead(ctx context.Context, who *Caller, v *conv.View, serving func() (bool, *protocol.Error)) *protocol.Error {
	if who.Role == Customer {
		if id.FromBytes(v.Contact) != who.ID || v.DeletedAt != 0 || conversation.Internal(v) {
			return protocol.NewError(protocol.NotFound)
		}
		return nil
	}
	sees := conversation.SeenBy(v, e.Backend.Config(), who.ID)
	if who.IsBot() {
		sees = conversation.HasBot(v, who.ID) && e.Backend.Config().ActiveBot(who.ID) != nil
	}
	if v.DeletedAt != 0 && (!sees || e.Now().Sub(time.UnixMilli(v.DeletedAt)) >= conversation.RestoreWithin) {
		return protocol.NewError(protocol.NotFound)
	}
	if sees {
		return nil
	}
	if who.Key != nil { // a program serves nobody and takes part in nothing
		return protocol.NewError(protocol.NotFound)
	}
	may, err := serving()
	if err == nil && !may {
		may, err = e.tookPart(ctx, who.ID, id.FromBytes(v.Id))
	}
	if err == nil && !may {
		err = protocol.NewError(protocol.NotFound)
	}
	return err
}

// Passing returns an error that may go away when the client tries again, and nil for any other.
func Passing(err *protocol.Error) *protocol.Error {
	if err != nil && err.Row().Do == protocol.Retry {
		return err
	}
	return nil
}

// tookPart reports whether an agent ever had a conversation, wrote in it or was mentioned there. It reads the log, because the view
// has only the current participants.
func (e *Env) tookPart(ctx context.Context, agent, c id.ID) (found bool, _ *protocol.Error) {
	err := backend.EachEvent(ctx, e.Backend, c, false, func(event *event.Event) bool {
		found = slices.Contains(conversation.Participants(event), agent)
		return !found
	})
	return found, Fault(err)
}

// hiddenWithin limits how long a refusal waits for the check whether the sender may read the conversation.
const hiddenWithin = 5 * time.Second

// refuse ends a command that its entity refused. A caller who may not read the conversation gets not_found, because any other
// refusal would reveal that it exists. This check may block, so it has its own goroutine.
func (x *Exec) refuse(target id.Ref, a *actors.Answer) {
	if target.Kind != id.Conversation || x.Caller.Role == Customer || x.Caller.IsBot() { // the conversation itself refuses other customers and bots
		x.end(nil, x.refused(a))
		return
	}
	go func() {
		defer x.endOnPanic()
		ctx, cancel := context.WithTimeout(context.Background(), hiddenWithin)
		defer cancel()
		if _, err := x.View(ctx, target.ID); err != nil {
			x.end(nil, err)
			return
		}
		x.end(nil, x.refused(a))
	}()
}

// NeedsAllQueues refuses an administrator whose access is limited to some queues.
func (x *Exec) NeedsAllQueues() *protocol.Error {
	if c := x.Backend.Config(); c.SeesAll(c.Principal(x.Caller.ID)) {
		return nil
	}
	return protocol.NewError(protocol.Forbidden).Say("This command needs access to the conversations of all queues.")
}

// ChannelCustomer returns the customer of a conversation in the caller's messaging channel. A connector reads the files that this customer
// may read. It may block. Errors: not_found, and those of the backend.
func (e *Env) ChannelCustomer(ctx context.Context, connector *Caller, c id.ID) (Caller, *protocol.Error) {
	v, err := e.LoadConversation(ctx, c)
	if err == nil && id.FromBytes(v.Messaging.GetCustomer().GetChannel()) != connector.ID {
		err = protocol.NewError(protocol.NotFound)
	}
	return Caller{Role: Customer, ID: id.FromBytes(v.GetContact())}, err
}

// RowOf converts a conversation that the caller may read.
func (x *Exec) RowOf(ctx context.Context, v *conv.View) protocol.Row {
	return wire.Row(v, x.Backend.Config(), x.Caller.ID, func(pub uint64) uint64 {
		if x.RecentSeq != nil {
			if seq, known := x.RecentSeq(id.FromBytes(v.Id), min(pub, v.Pub)); known {
				return seq
			}
		}
		return backend.Numbers{Backend: x.Backend, View: v}.Seq(ctx, pub)
	})
}
