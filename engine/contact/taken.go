package contact

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// A merge can be undone, also after others, and after the record has changed. So each merged record keeps the values that came from it, with the value that
// this record had itself. A field that is changed later has nothing from merged records any more. All fields are treated alike, as values with a key. No attribute has a key that begins with a dot.
const (
	nameKey  = ".name"
	emailKey = ".email"
	labelKey = "."
)

func textValue(key, text string) *centre.Value {
	if text == "" {
		return &centre.Value{Key: key}
	}
	return &centre.Value{Key: key, Value: &centre.Value_Text{Text: text}}
}

func labelValue(l []byte, set bool) *centre.Value {
	v := &centre.Value{Key: labelKey + id.Format(id.Label, id.FromBytes(l))}
	if set {
		v.Value = &centre.Value_Checked{Checked: true}
	}
	return v
}

// valuesOf returns the fields that a merge changes.
func valuesOf(m *ctc.Merge) []*centre.Value {
	var out []*centre.Value
	if m.Name != "" {
		out = append(out, textValue(nameKey, m.Name))
	}
	if m.Email != "" {
		out = append(out, textValue(emailKey, m.Email))
	}
	for _, l := range m.Labels.GetAdd() {
		out = append(out, labelValue(l, true))
	}
	for _, l := range m.Labels.GetRemove() {
		out = append(out, labelValue(l, false))
	}
	return append(out, m.Attributes.GetValues()...)
}

// value returns a field of this record, without a value if it is not set.
func (s *State) value(key string) *centre.Value {
	switch {
	case key == nameKey:
		return textValue(key, s.name)
	case key == emailKey:
		return textValue(key, s.email)
	case strings.HasPrefix(key, labelKey):
		l, _ := id.Parse(id.Label, key[len(labelKey):])
		return labelValue(l.Bytes(), slices.Contains(s.labels, l))
	}
	if v := centre.ValueOf(s.attributes, key); v != nil {
		return v
	}
	return &centre.Value{Key: key}
}

func (s *State) setValue(v *centre.Value, proven bool) {
	switch {
	case v.Key == nameKey:
		s.name = v.GetText()
	case v.Key == emailKey:
		s.email, s.emailProven = v.GetText(), proven
	case strings.HasPrefix(v.Key, labelKey):
		l, _ := id.Parse(id.Label, v.Key[len(labelKey):])
		s.labels = slices.DeleteFunc(slices.Clone(s.labels), func(other id.ID) bool { return other == l })
		if v.Value != nil {
			s.labels = append(s.labels, l)
		}
	default:
		s.attributes = (&centre.ValueChange{Values: []*centre.Value{v}}).Apply(s.attributes)
	}
}

func takenOf(m *ctc.Merged, key string) *ctc.Taken {
	for _, t := range m.Taken {
		if t.Value.Key == key {
			return t
		}
	}
	return nil
}

func (s *State) applyMerged(b *ctc.Merge, e *event.Event) {
	next := &ctc.Merged{Contact: b.Contact, At: e.At.UnixMilli(), By: e.By.ID.Bytes(), Authority: b.Authority}
	at := s.indexOfMerged(id.FromBytes(b.Contact))
	if at < 0 {
		at = len(s.merged)
		s.merged = append(slices.Clone(s.merged), next)
	} else { // readers have the present one
		old := s.merged[at]
		next.At, next.By, next.Authority, next.Taken = old.At, old.By, old.Authority, slices.Clone(old.Taken)
	}
	for _, v := range valuesOf(b) {
		t := &ctc.Taken{Value: v, Before: s.value(v.Key), Proven: v.Key == emailKey && s.emailProven}
		for _, m := range s.merged {
			if other := takenOf(m, v.Key); other != nil {
				t.Before, t.Proven = other.Before, other.Proven
				break
			}
		}
		next.Taken = slices.DeleteFunc(next.Taken, func(old *ctc.Taken) bool { return old.Value.Key == v.Key })
		next.Taken = append(next.Taken, t)
		s.setValue(v, false)
	}
	s.merged = slices.Clone(s.merged)
	s.merged[at] = next
}

// confirm records that the customer has given a name or an address that the record has only from a merged one.
// Such a value is the customer's own, and stays when the records are separated.
func (s *State) confirm(name, email string, env *entity.Env) entity.Outcome {
	isTaken := func(key string) bool {
		return slices.ContainsFunc(s.merged, func(m *ctc.Merged) bool { return takenOf(m, key) != nil })
	}
	confirmed := &ctc.Updated{Confirms: true}
	if name == s.name && isTaken(nameKey) {
		confirmed.Name = name
	}
	if email == s.email && isTaken(emailKey) {
		confirmed.Email = email
	}
	if confirmed.Name+confirmed.Email == "" || env.ClusterVersion < conversation.ReversibleSince {
		return entity.Outcome{}
	}
	return wrote(&ctc.Event{Body: &ctc.Event_Updated{Updated: confirmed}})
}

func (s *State) applyConfirmed(b *ctc.Updated) {
	s.forgetTaken(func(t *ctc.Taken) bool {
		return t.Value.Key == nameKey && b.Name != "" || t.Value.Key == emailKey && b.Email != ""
	})
}

// forgetChanged forgets of the fields that no longer have a value of a merged record that they had one.
func (s *State) forgetChanged() {
	current := map[string]bool{}
	for _, m := range s.merged {
		for _, t := range m.Taken {
			current[t.Value.Key] = current[t.Value.Key] || proto.Equal(s.value(t.Value.Key), t.Value)
		}
	}
	s.forgetTaken(func(t *ctc.Taken) bool { return !current[t.Value.Key] })
}

func (s *State) forgetTaken(changed func(*ctc.Taken) bool) {
	for i, m := range s.merged {
		if slices.ContainsFunc(m.Taken, changed) { // readers have the present ones
			s.merged = slices.Clone(s.merged)
			s.merged[i] = &ctc.Merged{
				Contact: m.Contact, At: m.At, By: m.By, Authority: m.Authority,
				Taken: slices.DeleteFunc(slices.Clone(m.Taken), changed),
			}
		}
	}
}

// applySeparated gives the fields that have a value of the record those that they had before, or that of another merged record.
func (s *State) applySeparated(other id.ID) {
	at := s.indexOfMerged(other)
	if at < 0 {
		return
	}
	gone := s.merged[at]
	s.merged = slices.Delete(slices.Clone(s.merged), at, at+1)
	for _, t := range gone.Taken {
		if !proto.Equal(s.value(t.Value.Key), t.Value) {
			continue
		}
		back, proven := t.Before, t.Proven
		for _, m := range s.merged {
			if still := takenOf(m, t.Value.Key); still != nil {
				back, proven = still.Value, false
			}
		}
		s.setValue(back, proven)
	}
}
