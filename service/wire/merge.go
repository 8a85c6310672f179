package wire

import (
	"parley/engine/conversation"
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
