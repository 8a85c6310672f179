package conversation

import (
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// QuotedSince is the cluster version from which a conversation records where its e-mails are quoted.
const QuotedSince = quotedSince

// recordQuoted records that another conversation has got an answer to an e-mail of this one. An erasure
// reads these events to find the quotations. It also adds those that it finds itself, so an erased
// conversation records them too.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, entity.ErrInvalid.
func (d *draft) recordQuoted(q *conv.Quoted) error {
	switch other := idOf(q.Conversation); {
	case d.in.By != event.System:
		return entity.ErrForbidden
	case d.env.ClusterVersion < QuotedSince:
		return entity.ErrClusterVersion
	case other.IsZero() || other == d.env.Self.ID:
		return entity.ErrInvalid
	}
	d.emit(&conv.Event{Body: &conv.Event_Quoted{Quoted: q}})
	return nil
}

// applyQuoted changes nothing in the state.
func (c *core) applyQuoted() {}
