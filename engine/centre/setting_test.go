package centre_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
)

var messages = map[*centre.Object]proto.Message{
	&centre.Centre: &centre.Settings{}, &centre.Pools: &centre.Pool{}, &centre.Queues: &centre.Queue{}, &centre.Inboxes: &centre.Inbox{}, &centre.Agents: &centre.Agent{},
	&centre.Roles: &centre.CustomRole{}, &centre.Teams: &centre.Team{}, &centre.Labels: &centre.Label{}, &centre.Attributes: &centre.Attribute{},
}

// notSettings are changed by a command of their own, or by the org entity.
var notSettings = []string{"queue.override", "settings.pause", "agent.deactivations"}

// Every field of a configuration message has one entry with its type, and every entry has a field.
func TestEveryFieldHasAnEntry(t *testing.T) {
	for _, o := range centre.Objects {
		fields := messages[o].ProtoReflect().Descriptor().Fields()
		entries := map[string]bool{"id": o.ID != 0}
		for i := range o.Settings {
			s := &o.Settings[i]
			f := fields.ByName(protoreflect.Name(s.Name))
			if f == nil || entries[s.Name] {
				t.Errorf("%s.%s has no field, or a second entry", o.Kind, s.Name)
				continue
			}
			entries[s.Name] = true
			if got := typeOf(f); got != s.Type && !(s.Type == centre.Choice && got == centre.Text) {
				t.Errorf("%s.%s is a %s, its field a %s", o.Kind, s.Name, s.Type, got)
			}
			if s.Label == "" || s.Doc == "" || s.TakesEffect == "" || !strings.HasSuffix(s.Doc, ".") {
				t.Errorf("%s.%s is not described", o.Kind, s.Name)
			}
			if s.Default != 0 && !s.Within(s.Default) {
				t.Errorf("%s.%s: its default is out of its bounds", o.Kind, s.Name)
			}
			if e := f.Enum(); e != nil {
				for n, w := range s.Words {
					if v := e.Values().ByNumber(protoreflect.EnumNumber(n + 1)); v == nil || strings.ToLower(string(v.Name())) != w.Word {
						t.Errorf("%s.%s: the enum has no %s at %d", o.Kind, s.Name, w.Word, n+1)
					}
				}
			}
		}
		for i := range fields.Len() {
			if name := string(fields.Get(i).Name()); !entries[name] && !slices.Contains(notSettings, o.Kind+"."+name) {
				t.Errorf("%s.%s has no entry", o.Kind, name)
			}
		}
	}
}

// The settings pages show the hint beside the control, or the Doc if there is no hint.
func TestHintsAreShort(t *testing.T) {
	for _, o := range centre.Objects {
		for _, s := range o.Settings {
			if hint := cmp.Or(s.Hint, s.Doc); len(strings.Fields(hint)) > 15 {
				t.Errorf("%s.%s needs a hint of at most 15 words: %s", o.Kind, s.Name, hint)
			}
		}
	}
}

// A search over all settings lists them by their labels.
func TestLabelsAreUnique(t *testing.T) {
	seen := map[string]string{}
	for _, o := range centre.Objects {
		for _, s := range o.Settings {
			if other, ok := seen[s.Label]; ok {
				t.Errorf("%s.%s and %s are both called %q", o.Kind, s.Name, other, s.Label)
			}
			seen[s.Label] = o.Kind + "." + s.Name
		}
	}
}

func typeOf(f protoreflect.FieldDescriptor) centre.Type {
	switch k := f.Kind(); {
	case f.IsList() && k == protoreflect.StringKind:
		return centre.List
	case f.IsList() && k == protoreflect.BytesKind:
		return centre.References
	case f.IsList() && f.Message().Name() == "Topic":
		return centre.Topics
	case f.IsList() && f.Message().Name() == "Skill":
		return centre.Skills
	case f.IsList() && f.Message().Name() == "OverflowStep":
		return centre.Overflow
	case f.IsList():
		return centre.Members
	case k == protoreflect.MessageKind:
		return centre.Opening
	case k == protoreflect.EnumKind:
		return centre.Choice
	case k == protoreflect.BoolKind:
		return centre.Flag
	case k == protoreflect.Int32Kind:
		return centre.Number
	case k == protoreflect.Int64Kind:
		return centre.Length
	case k == protoreflect.BytesKind:
		return centre.Reference
	default:
		return centre.Text
	}
}

func TestSettingsInWords(t *testing.T) {
	for _, tt := range []struct{ object, name, values, otherwise string }{
		{"settings", "limit", "1 to 1000", "4"},
		{"queue", "offer_ms", "5 s to 5 min", "30 s"},
		{"queue", "max_wait_ms", "1 s to 7 d", "no limit"},
		{"queue", "agent_lost", "requeue, on_next_message, keep", "requeue"},
		{"queue", "greeting", "up to 10000 characters", "the inbox’s greeting"},
		{"queue", "pull_only", "", ""},
		{"inbox", "close_after_ms", "1 s to 28 d, or -1 = immediately", "live 0 s, live_return 2 h, messaging 4 d"},
		{"inbox", "origins", "up to 100", "any site"},
	} {
		for _, o := range centre.Objects {
			for _, s := range o.Settings {
				if o.Kind == tt.object && s.Name == tt.name && (s.Values() != tt.values || s.Otherwise() != tt.otherwise) {
					t.Errorf("%s.%s: %q, otherwise %q", o.Kind, s.Name, s.Values(), s.Otherwise())
				}
			}
		}
	}
}
