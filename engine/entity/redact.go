package entity

import (
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/sensitive"
)

// Masker is a Machine whose commands may contain text that must not be stored, such as card numbers.
type Masker interface {
	// Mask returns a masked copy of a command, or the command itself if nothing changes. The host calls it before Decide, except for effects.
	Mask(command event.Message, config *centre.Config) event.Message
}

// Redact removes the sensitive fields from a protobuf message.
func Redact(m event.Message) { sensitive.Clear(m.(proto.Message).ProtoReflect(), sensitive.Erased) }
