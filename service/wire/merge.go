package wire

import (
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// conversationID returns the id of a conversation as text, or "" for none.
func conversationID(b []byte) string { return id.Format(id.Conversation, id.FromBytes(b)) }

func mergedBody(m *conv.Merged) protocol.MergedBody {
	return protocol.MergedBody{
		Conv: conversationID(m.Conversation), Number: m.Number,
		Into: conversationID(m.Into), IntoNumber: m.IntoNumber,
	}
}

// mergedFrom returns the merged conversation to which the customer has sent a message, or "".
func mergedFrom(e *event.Event, p *conv.Posted) string {
	from := p.GetMergedFrom()
	beginsFollowUp := from.GetNumber() == 0 && e.Imported == nil
	if len(from.GetPath()) == 0 || beginsFollowUp {
		return ""
	}
	return conversationID(from.Path[0])
}

// mergedThrough returns the direct source through which a reference has come, or "" for other messages.
func mergedThrough(p *conv.Posted) string {
	if p.Kind() != conv.Reference {
		return ""
	}
	path := p.MergedFrom.Path
	return conversationID(path[len(path)-1])
}

func archiveRelayed(a *protocol.ArchivedEvent, b *conv.Relayed) {
	if b.Note == nil || b.Original != 0 {
		a.Type = ""
		return
	}
	a.Value = conversationID(b.Note.Conversation)
}

func (r *archiveReader) leavesOutRelayed(e *protocol.ArchivedEvent) bool {
	return e.Type == "relayed" && !r.supportsMerges()
}

// relayed returns the event by which an erasure or an export finds a customer's notes in a target.
func (r *archiveReader) relayed(e *protocol.ArchivedEvent) *conv.Relayed {
	target, err := id.Parse(id.Conversation, e.Value)
	if err != nil {
		r.fail("value", e.Value)
	}
	return &conv.Relayed{Note: &conv.MessageCopy{Conversation: target.Bytes()}}
}

func (r *archiveReader) supportsMerges() bool {
	return r.supportsSince(conversation.MergeSince, "merges")
}

func mergedSources(v *conv.View) (all []protocol.MergedConversation) {
	for _, s := range v.Merged {
		source := protocol.MergedConversation{Conv: conversationID(s.Conversation), Number: s.Number}
		all = append(all, source)
	}
	return all
}
