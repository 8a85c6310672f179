package assistant

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
)

// maxOtherConversations is in how many of a customer's newest conversations a change is looked for.
const maxOtherConversations = 20

// maySendChange reports whether the running change of a conversation is sent. It is not if the
// customer has confirmed the same change in another conversation since this one was proposed. Of two
// that run at once, the earlier one is sent, unless the later one has been first to claim its call.
//
// Errors: those of the backend.
func (svc *Service) maySendChange(ctx context.Context, v *conv.View, email string) (bool, *protocol.Error) {
	call := v.ToolCall
	var later []*conv.View
	twin, err := svc.findTwin(ctx, v, email, func(other *conv.View) bool {
		state := conversation.UnsettledState(other, call.Fingerprint, svc.Now().UnixMilli())
		switch {
		case state == conv.ToolState_TOOL_UNKNOWN, conversation.IsDoneSince(other, call.Fingerprint, call.At):
			return true
		case state != conv.ToolState_TOOL_RUNNING:
			return false
		case cmp.Or(cmp.Compare(other.ToolCall.Since, call.Since), bytes.Compare(other.Id, v.Id)) < 0:
			return true
		}
		later = append(later, other)
		return false
	})
	if err != nil {
		return false, err
	}
	if twin != nil {
		return svc.claimCall(ctx, v, twin)
	}
	for _, other := range later {
		sent, err := svc.claimCall(ctx, other, v)
		if err != nil {
			return false, err
		}
		if sent {
			return svc.claimCall(ctx, v, other)
		}
	}
	return svc.claimCall(ctx, v, v)
}

// claimCall claims the open call of v for a conversation, and reports whether that call is sent. It is
// if the first claim was that of v itself, so all nodes and attempts get the same answer.
//
// Errors: those of the backend.
func (svc *Service) claimCall(ctx context.Context, v, claimant *conv.View) (bool, *protocol.Error) {
	key := id.Ref{Kind: id.Identity, ID: svc.Backend.Derive("identity:tool call", svc.callID(v).Bytes())}
	claim := &idn.Command{Body: &idn.Command_Claim{Claim: &idn.Link{Contact: claimant.Id}}}
	reply, err := svc.AskAsSystem(ctx, key, id.ID{}, claim)
	if err != nil {
		return false, err
	}
	return bytes.Equal(reply.(*idn.Reply).Contacts[0], v.Id), nil
}

// findTwin returns another conversation of the customer that has the same change according to
// isTwin, or nil. email is the address that the customer has proven, or "". It reads the conversations, so
// that nothing about a change is stored where an erasure of its conversation would miss it.
//
// Errors: those of the backend.
func (svc *Service) findTwin(
	ctx context.Context, v *conv.View, email string, isTwin func(*conv.View) bool,
) (*conv.View, *protocol.Error) {
	lines, err := svc.otherConversations(ctx, v, email)
	if err != nil {
		return nil, err
	}
	for _, l := range lines {
		ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(l.Conversation)}
		other, err := service.ViewOf[*conv.View](ctx, svc.Backend, ref)
		if err != nil {
			return nil, err
		}
		if isTwin(other) {
			return other, nil
		}
	}
	return nil, nil
}

// otherConversations returns the newest conversations of the customer's record, of those that agents
// have merged with it, and of those that have given an address. Each browser has a record of its own.
func (svc *Service) otherConversations(
	ctx context.Context, v *conv.View, email string,
) ([]*ctc.Line, *protocol.Error) {
	records := [][]byte{v.Contact, conversation.Customer(v).Contact}
	if email != "" {
		claims, err := service.ViewOf[*idn.View](ctx, svc.Backend, contact.Claimed(svc.Backend.Derive, email))
		if err != nil {
			return nil, err
		}
		records = append(records, claims.GetContacts()...)
	}
	var lines []*ctc.Line
	read := map[id.ID]bool{}
	for i := 0; i < len(records); i++ {
		record := id.FromBytes(records[i])
		if read[record] {
			continue
		}
		read[record] = true
		card, err := service.ViewOf[*ctc.View](ctx, svc.Backend, id.Ref{Kind: id.Contact, ID: record})
		if err != nil {
			return nil, err
		}
		lines = append(lines, card.GetConversations()...)
		for _, merged := range card.GetMerged() {
			records = append(records, merged.Contact)
		}
	}
	lines = slices.DeleteFunc(lines, func(l *ctc.Line) bool { return bytes.Equal(l.Conversation, v.Id) })
	slices.SortFunc(lines, func(a, b *ctc.Line) int { return cmp.Compare(b.At, a.At) })
	return lines[:min(len(lines), maxOtherConversations)], nil
}
