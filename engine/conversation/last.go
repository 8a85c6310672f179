package conversation

import (
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// lastMessage is what lists show of the last message. It is a part of the state itself, so that a message is applied without an allocation.
type lastMessage struct {
	text        string           // shortened
	additions   []*conv.Addition // those in the shortened text
	via         string
	attachments []*conv.Attachment
	by          id.ID // an agent or a program
	deleted     bool
	exists      bool
}

func lastOf(m *conv.Posted) lastMessage {
	if m == nil {
		return lastMessage{}
	}
	return lastMessage{text: m.Text, additions: m.Additions, via: m.Via, attachments: m.Attachments, by: idOf(m.By), deleted: m.Deleted, exists: true}
}

func (l *lastMessage) message() *conv.Posted {
	if !l.exists {
		return nil
	}
	return &conv.Posted{Text: l.text, Additions: l.additions, Via: l.via, Attachments: l.attachments, By: l.by.Bytes(), Deleted: l.deleted}
}
