package conv

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
)

// ErasesText reports whether the state lacks the texts that it had before this event.
func (x *Event) ErasesText() bool {
	set := x.GetContactSet()
	return x.GetErased() != nil || x.GetMessageRedacted() != nil ||
		set.GetReplacesName() || set.GetReplacesEmail()
}

// Clear empties those of some names and addresses that are outdated.
func (x *EraseOutdated) Clear(texts ...*string) {
	for _, text := range texts {
		if slices.Contains(x.Texts, *text) {
			*text = ""
		}
	}
}

// Current returns the attributes that are not outdated.
func (x *EraseOutdated) Current(values []*centre.Value) []*centre.Value {
	return slices.DeleteFunc(slices.Clone(values), func(v *centre.Value) bool {
		return slices.ContainsFunc(x.Attributes, func(old *centre.Value) bool { return proto.Equal(v, old) })
	})
}

// HasInherited reports whether an attribute is a copy from an erased conversation.
func (x *EraseOutdated) HasInherited(v *centre.Value) bool {
	return slices.ContainsFunc(x.Inherited, func(old *centre.Value) bool { return proto.Equal(v, old) })
}
