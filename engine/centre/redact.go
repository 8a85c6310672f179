package centre

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/id"
	"parley/engine/redact"
	"parley/engine/sensitive"
)

// Masker returns what masks the texts of an inbox, or nil if it masks nothing. The copy must be indexed.
func (c *Config) Masker(inbox id.ID) *redact.Masker { return c.maskers[inbox] }

func indexMaskers(inboxes map[id.ID]*Inbox, earlier *Config) map[id.ID]*redact.Masker {
	all := map[id.ID]*redact.Masker{}
	for i, inbox := range inboxes {
		m := earlier.maskers[i]
		if m == nil || inbox != earlier.Inboxes[i] {
			m = redact.New(inbox.GetRedact(), inbox.GetRedactPatterns())
		}
		if m != nil {
			all[i] = m
		}
	}
	return all
}

// KeepsOriginal reports whether an e-mail is stored as it arrived. masked tells whether a part of its text was masked.
func (i *Inbox) KeepsOriginal(masked bool) bool {
	return i.GetMailOriginals() == "always" || i.GetMailOriginals() != "never" && !masked
}

// Masked returns a copy of a command in which the free text is masked as an inbox requires. It returns the command itself if nothing changes.
func Masked[M proto.Message](c *Config, inbox id.ID, command M) M {
	w := maskWalk{config: c, masker: c.Masker(inbox)}
	if w.masker == nil || !w.message(command.ProtoReflect()) {
		return command
	}
	command, w.write = proto.CloneOf(command), true
	w.message(command.ProtoReflect())
	return command
}

// maskWalk visits the free text of a command. Its methods report whether something has to be masked, and mask it if write is set.
type maskWalk struct {
	config *Config
	masker *redact.Masker
	write  bool
}

func (w maskWalk) message(m protoreflect.Message) (found bool) {
	if v, ok := m.Interface().(*Value); ok {
		return w.value(v)
	}
	var unmasked []string // what the masked fields had
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case f.IsMap():
		case f.Message() != nil && f.IsList():
			for i := range v.List().Len() {
				found = w.message(v.List().Get(i).Message()) || found
			}
		case f.Message() != nil:
			found = w.message(v.Message()) || found
		case f.Kind() == protoreflect.StringKind && sensitive.Of(f) == sensitive.Class_FREE_TEXT:
			masked := w.masker.Mask(v.String())
			if masked == v.String() {
				break
			}
			if found = true; w.write {
				unmasked = append(unmasked, v.String())
				m.Set(f, protoreflect.ValueOfString(masked))
			}
		}
		return true
	})
	for _, text := range unmasked {
		w.maskCopies(m, text)
	}
	return found
}

// maskCopies masks the personal strings of a message that repeat a line of its free text, as the default value of a button repeats the label.
// Other personal strings are identifiers, which masking would make useless.
func (w maskWalk) maskCopies(m protoreflect.Message, text string) {
	lines := strings.Split(text, "\n")
	for f, v := range m.Range {
		if f.Kind() == protoreflect.StringKind && sensitive.Of(f) == sensitive.Class_PERSONAL && (v.String() == text || slices.Contains(lines, v.String())) {
			m.Set(f, protoreflect.ValueOfString(w.masker.Mask(v.String())))
		}
	}
}

// value turns a number that has to be masked into a text, which its attribute then refuses.
func (w maskWalk) value(v *Value) bool {
	text := v.GetText()
	if n, ok := v.GetValue().(*Value_Number); ok && n.Number == math.Trunc(n.Number) {
		text = strconv.FormatFloat(n.Number, 'f', -1, 64)
	}
	masked := w.masker.Mask(text)
	if masked == text {
		return false
	}
	if t := w.config.Attribute(v.Key).GetType(); t == AttributeType_CHOICE || t == AttributeType_DATE {
		return false
	}
	if w.write {
		v.Value = &Value_Text{Text: masked}
	}
	return true
}
