package audit_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/sensitive"
)

var integrationKinds = (&centre.Integration{}).ProtoReflect().Descriptor().Oneofs().ByName("kind")

// fill sets every secret, also in the messages inside, and returns their number. Of an integration's kinds it
// sets only the named one, because each replaces the other.
func fill(m protoreflect.Message, kind protoreflect.Name, value string) (n int) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch f := fields.Get(i); {
		case f.IsList(), f.ContainingOneof() == integrationKinds && f.Name() != kind:
		case f.Kind() == protoreflect.MessageKind:
			n += fill(m.Mutable(f).Message(), kind, value)
		case sensitive.Of(f) == sensitive.Class_SECRET:
			m.Set(f, protoreflect.ValueOfString(value))
			n++
		}
	}
	return n
}

// An entry names the secrets that were changed and contains none of them, and neither does what is kept to compare the next change with.
func TestSecretsAreNamedAndNeverKept(t *testing.T) {
	bodies := (&cfg.Event{}).ProtoReflect().Descriptor().Fields()
	all := 0
	kinds := integrationKinds.Fields()
	for i := range bodies.Len() * kinds.Len() {
		body, kind, before := bodies.Get(i/kinds.Len()), kinds.Get(i%kinds.Len()).Name(), (*cfg.Event)(nil)
		for _, c := range []struct {
			value   string
			changed bool
		}{{"first canary", true}, {"second canary", true}, {"second canary", false}, {"", true}} {
			e := &cfg.Event{}
			want := fill(e.ProtoReflect().Mutable(body).Message(), kind, c.value)
			all += want
			if !c.changed {
				want = 0
			}
			entry, now := audit.Configured(&event.Event{Seq: 1, At: time.UnixMilli(1), Body: e}, before)
			if text := entry.String() + now.String(); strings.Contains(text, "canary") || len(entry.Secrets) != want {
				t.Errorf("%s: %d secrets were changed: %s", body.Name(), want, text)
			}
			before = now
		}
	}
	if all == 0 {
		t.Error("no secrets were found")
	}
}

// What decides on an agent's permissions is in a list of its own.
func TestRights(t *testing.T) {
	before := &centre.Agent{Id: []byte{1}, Name: "Ana", Login: "ana", Role: centre.Role_AGENT, Queues: []*centre.Member{{Queue: []byte{2}}}}
	for name, c := range map[string]struct {
		change func(*centre.Agent)
		want   audit.EntryKind
	}{
		"name":       {func(a *centre.Agent) { a.Name = "Anna" }, audit.EntryKind_SETTINGS},
		"role":       {func(a *centre.Agent) { a.Role = centre.Role_SUPERVISOR }, audit.EntryKind_RIGHTS},
		"membership": {func(a *centre.Agent) { a.Queues = nil }, audit.EntryKind_RIGHTS},
		"rank":       {func(a *centre.Agent) { a.Queues = []*centre.Member{{Queue: []byte{2}, Rank: 3}} }, audit.EntryKind_RIGHTS},
	} {
		t.Run(name, func(t *testing.T) {
			after := proto.CloneOf(before)
			c.change(after)
			_, now := audit.Configured(&event.Event{Body: &cfg.Event{Body: &cfg.Event_AgentPut{AgentPut: before}}}, nil)
			entry, _ := audit.Configured(&event.Event{Body: &cfg.Event{Body: &cfg.Event_AgentPut{AgentPut: after}}}, now)
			if got := entry.After.GetAgentPut(); entry.Kind != c.want || got.Login != "" || !slices.Equal(got.Id, before.Id) {
				t.Errorf("%v", entry)
			}
		})
	}
}

// An entry names secrets in alphabetical order, also those that went with a part of the object.
func TestRemovedSecretsAreSorted(t *testing.T) {
	full, empty := &centre.Mailbox{}, &cfg.Event{Body: &cfg.Event_MailboxPut{MailboxPut: &centre.Mailbox{}}}
	all := fill(full.ProtoReflect(), "", "x")
	_, now := audit.Configured(&event.Event{Body: &cfg.Event{Body: &cfg.Event_MailboxPut{MailboxPut: full}}}, nil)
	entry, _ := audit.Configured(&event.Event{Body: empty}, now)
	if len(entry.Secrets) != all || !slices.IsSorted(entry.Secrets) {
		t.Errorf("%v", entry.Secrets)
	}
}
