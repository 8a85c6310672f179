package feed

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

// Header has the fields of an event by which a consumer decides whether to decode it.
type Header struct {
	Kind   uint32 // as in event.Event; 0 for bytes that are no event
	By     event.Author
	Erased bool
	Public bool // it has a public number, which a note has not
}

// The numbers of fields in event.Envelope and event.Actor.
const (
	envelopePub, envelopeKind, envelopeActor, envelopeErased = 2, 4, 6, 10
	actorKind, actorID                                       = 1, 2
)

// HeaderOf reads the header of an event. Unlike event.Decode it allocates nothing.
func HeaderOf(e journal.Event) (h Header) {
	var actor []byte
	for b := e.Data; len(b) > 0; {
		field, number, data, size := nextField(b)
		if size < 0 {
			return Header{}
		}
		switch b = b[size:]; field {
		case envelopePub:
			h.Public = number > 0
		case envelopeKind:
			h.Kind = uint32(number)
		case envelopeActor:
			actor = data
		case envelopeErased:
			h.Erased = len(data) > 0
		}
	}
	for len(actor) > 0 {
		field, number, data, size := nextField(actor)
		if size < 0 {
			return Header{}
		}
		switch actor = actor[size:]; field {
		case actorKind:
			h.By.Kind = event.Actor_Kind(number)
		case actorID:
			h.By.ID = id.FromBytes(data)
		}
	}
	return h
}

// EventKinds returns the kinds of events by their names in an entity's Event message. It panics if the message has no such field.
func EventKinds(of proto.Message, names ...protoreflect.Name) (kinds []uint32) {
	for _, name := range names {
		kinds = append(kinds, uint32(of.ProtoReflect().Descriptor().Fields().ByName(name).Number()))
	}
	return kinds
}

// nextField reads the first field of an encoded message: a number or bytes. size is negative if the encoding is broken.
func nextField(b []byte) (field protowire.Number, number uint64, data []byte, size int) {
	field, wireType, tag := protowire.ConsumeTag(b)
	switch {
	case tag < 0:
		return 0, 0, nil, tag
	case wireType == protowire.VarintType:
		number, size = protowire.ConsumeVarint(b[tag:])
	case wireType == protowire.BytesType:
		data, size = protowire.ConsumeBytes(b[tag:])
	default:
		size = protowire.ConsumeFieldValue(field, wireType, b[tag:])
	}
	if size < 0 {
		return 0, 0, nil, size
	}
	return field, number, data, tag + size
}
