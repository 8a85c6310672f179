package channels

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
)

// maxSideHops is how many merges and closed tickets the answer of a third party follows. After
// that it stays in the last conversation.
const maxSideHops = 100

// SideTarget is where an e-mail of a side conversation is stored.
type SideTarget struct {
	View   *conv.View
	Thread *conv.SideThread // in the conversation that the e-mail names

	// The caller sets these two for each message.
	Subject string // if it is not that of the side conversation
	Further bool   // it is not the first message of its e-mail

	origin           *conv.SideOrigin
	askedIn          id.ID
	merged           [][]byte // the chain of merged conversations by which the answer comes to View
	blindCopied      []string // of the conversation that the e-mail names, for conversation.BlindCopySide
	automatic        bool
	customer, copied []string // addresses, of all conversations on the way
}

// IsCustomer reports whether an address is known as the customer's.
func (t *SideTarget) IsCustomer(address string) bool {
	return conversation.HasMailbox(t.customer, address)
}

// addPeople adds the customer and the people in copy of a conversation, which may be nil.
func (t *SideTarget) addPeople(v *conv.View) {
	for _, address := range []string{v.GetEmail(), v.GetRecord().GetEmail()} {
		if address != "" && !t.IsCustomer(address) {
			t.customer = append(t.customer, address)
		}
	}
	t.copied = append(t.copied, v.GetCopied()...)
}

func (t *SideTarget) moveTo(next *conv.View) {
	if bytes.Equal(t.View.MergedInto, next.Id) {
		t.merged = append(t.merged, t.View.Id)
	} else {
		t.merged = nil
	}
	t.View = next
	t.addPeople(next)
}

// originOf returns the side conversation of a sender. Each recipient of a blind copy gets their
// own, because they do not know of each other.
func (t *SideTarget) originOf(sender string) *conv.SideOrigin {
	i := slices.IndexFunc(t.blindCopied, func(a string) bool { return spelling.SameMailbox(a, sender) })
	if i < 0 {
		return t.origin
	}
	return &conv.SideOrigin{Conversation: t.origin.Conversation, BlindCopy: uint32(i + 1)}
}

// LocateSide returns the conversation that takes an answer to a side conversation. That of a closed
// conversation goes to its linked ticket, unless the target of its merge goes on. It creates the
// ticket unless the answer is automatic. side may be conversation.BlindCopySide.
//
// Errors: not_found, also for a deleted conversation, and those of the backend.
func (svc *Service) LocateSide(
	ctx context.Context, c id.ID, side uint32, automatic bool,
) (*SideTarget, *protocol.Error) {
	v, err := svc.undeleted(ctx, c.Bytes())
	thread := conversation.SideByID(v.GetSides(), side)
	if v != nil && side == conversation.BlindCopySide {
		thread = &conv.SideThread{Subject: v.Subject}
	}
	if thread == nil {
		return nil, cmp.Or(err, protocol.NewError(protocol.NotFound))
	}
	target := &SideTarget{
		View: v, Thread: thread, askedIn: c, automatic: automatic,
		origin: cmp.Or(thread.Origin, &conv.SideOrigin{Conversation: c.Bytes(), Id: side}),
	}
	if side == conversation.BlindCopySide {
		target.blindCopied = v.BlindCopied
	}
	first, err := svc.undeleted(ctx, thread.Origin.GetConversation())
	if err != nil {
		return nil, err
	}
	target.addPeople(first)
	target.addPeople(v)
	for hops := 0; target.View.Status == conv.Status_CLOSED && hops < maxSideHops; hops++ {
		shown, err := svc.isShownInTarget(ctx, target.View)
		if shown || err != nil {
			return target, err
		}
		next, err := svc.sideSuccessor(ctx, target.View)
		switch {
		case err != nil:
			return nil, err
		case next != nil:
			target.moveTo(next)
		case automatic:
			return target, nil
		default:
			target.merged = nil
			target.View, err = svc.beginSideTicket(ctx, target.View)
			return target, err
		}
	}
	return target, nil
}

// isShownInTarget reports whether a closed conversation keeps answers for an open target to show.
func (svc *Service) isShownInTarget(ctx context.Context, v *conv.View) (bool, *protocol.Error) {
	if svc.Backend.ClusterVersion() < conversation.ReferencesSince {
		return false, nil
	}
	chain, err := svc.MergeChain(ctx, v)
	return chain[len(chain)-1].Status != conv.Status_CLOSED, err
}

// sideSuccessor returns where the side conversations of a closed conversation continue, or nil.
func (svc *Service) sideSuccessor(ctx context.Context, v *conv.View) (*conv.View, *protocol.Error) {
	if svc.Backend.ClusterVersion() < conversation.ReferencesSince {
		next, err := svc.undeleted(ctx, v.MergedInto)
		if next != nil || err != nil {
			return next, err
		}
	}
	return svc.undeleted(ctx, v.SideTicket)
}

// undeleted returns a conversation, or nil if it is deleted or does not exist. c may be empty.
func (svc *Service) undeleted(ctx context.Context, c []byte) (*conv.View, *protocol.Error) {
	if len(c) == 0 {
		return nil, nil
	}
	ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(c)}
	v, err := service.ViewOf[*conv.View](ctx, svc.Backend, ref)
	if v.GetDeletedAt() != 0 {
		return nil, nil
	}
	return v, err
}

// beginSideTicket returns a new ticket for the side conversations of a closed conversation. If none
// can begin, it returns the closed conversation, which then keeps the answer and tells its agent.
func (svc *Service) beginSideTicket(ctx context.Context, closed *conv.View) (*conv.View, *protocol.Error) {
	ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(closed.Id)}
	request := &conv.Command_SideTicket{SideTicket: &conv.SideTicket{Deleted: closed.SideTicket}}
	answer, err := svc.AskAsSystem(ctx, ref, id.ID{}, &conv.Command{Body: request})
	if err != nil {
		return closed, service.Passing(err)
	}
	reply, _ := answer.(*conv.Reply)
	ticket, err := svc.undeleted(ctx, reply.GetConversation())
	return cmp.Or(ticket, closed), err
}

// AddSideReply adds a message of a third party. Its files are stored with the target.
//
// Errors: the refusals of the conversation, and those of the backend.
func (svc *Service) AddSideReply(
	ctx context.Context, key id.ID, to *SideTarget, p *conv.Post,
) *protocol.Error {
	ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(to.View.Id)}
	reply := &conv.SideReply{
		Origin: to.originOf(p.GetPeople().GetFrom()), Thread: to.Thread,
		Customer: to.customer, Copied: to.copied,
		Subject: to.Subject, Message: p, Automatic: to.automatic, Further: to.Further,
		AskedIn: to.askedIn.Bytes(),
	}
	if len(to.merged) > 0 {
		reply.MergedFrom, reply.Source = to.merged[0], to.merged[len(to.merged)-1]
	}
	if len(to.Thread.MergedFrom) > 0 { // the e-mail names a conversation that has got it by a merge
		reply.MergedFrom = to.Thread.MergedFrom
	}
	_, err := svc.AskAsSystem(ctx, ref, key, &conv.Command{Body: &conv.Command_SideReply{SideReply: reply}})
	return err
}
