package reports

import (
	"context"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/audit"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/planning"
	"parley/index"
)

// This file finds out why the replay with the saved settings differs from what happened.

const (
	fewChats      = 50 // with fewer, three chats change a share by more than the 5 points of a good fit
	maxAuditPages = 25
)

// causes are the reasons that apply to all queues of a replay.
type causes struct{ settingsChanged, hiddenQueues bool }

// reasons returns the values of protocol.Comparison.Reasons.
func (c causes) reasons(actual *planning.Figures, fit planning.Fit) (reasons []string) {
	if fit == planning.Good {
		return nil
	}
	add := func(reason string, applies bool) {
		if applies {
			reasons = append(reasons, reason)
		}
	}
	notable := func(chats int) bool { return chats > actual.Chats()/50 }
	add("imported", notable(actual.Imported))
	add("settings_changed", c.settingsChanged)
	add("assigned_by_hand", notable(actual.ByHand))
	add("hidden_queues", c.hiddenQueues)
	add("few_chats", actual.Chats() < fewChats)
	add("estimates", len(reasons) == 0)
	return reasons
}

// settingsChanged reports whether the audit log has a change that affects the replay, and is later than its first chat or the import of
// that chat. Imported chats do not depend on the saved limits and members.
func (r *replay) settingsChanged(ctx context.Context, onlyImports bool) bool {
	q := &audit.Query{Kinds: []audit.EntryKind{audit.EntryKind_SETTINGS, audit.EntryKind_RIGHTS}, Since: r.FirstRecorded() + 1, Limit: audit.MaxLimit}
	for range maxAuditPages {
		page, _ := index.Audit.Ask(ctx, r.Backend, q) // a partial page may lack a reason, which is no cause to refuse the replay
		if slices.ContainsFunc(page.Entries, func(e *audit.Entry) bool { return r.affects(e, onlyImports) }) {
			return true
		}
		if len(page.Entries) <= audit.MaxLimit {
			break
		}
		q.After = page.Entries[len(page.Entries)-1].Position()
	}
	return false
}

// affects reports whether an entry of the audit log changes how the replayed chats are routed.
func (r *replay) affects(e *audit.Entry, onlyImports bool) bool {
	if rule := e.After.GetRulePut(); rule != nil {
		return e.Before == nil || changes(e, func(field string) bool { return field != "name" })
	}
	if e.Before == nil { // a new object has no part in the time before it
		return false
	}
	oneOf := func(names ...string) func(string) bool {
		return func(field string) bool { return slices.Contains(names, field) }
	}
	switch b := e.After.GetBody().(type) {
	case *cfg.Event_QueuePut:
		cosmetic := oneOf("name", "greeting", "reminder", "required_attributes", "service_level_goal", "service_level_ms")
		return r.replays(id.FromBytes(b.QueuePut.Id)) && changes(e, func(field string) bool { return !cosmetic(field) && !strings.HasPrefix(field, "alert_") })
	case *cfg.Event_InboxPut:
		return !onlyImports && changes(e, oneOf("queue", "topics", "style"))
	case *cfg.Event_AgentPut:
		member := r.serves(r.present.Agent(id.FromBytes(b.AgentPut.Id))) || r.serves(e.Before.GetAgentPut())
		return member && (changes(e, oneOf("skills")) || !onlyImports && changes(e, oneOf("queues", "limit", "deactivated")))
	case *cfg.Event_SettingsPut:
		return !onlyImports && changes(e, oneOf("limit"))
	}
	return false
}

// changes reports whether an entry changes a field that matters. Apart from the id, an entry has only the fields that have changed.
func changes(e *audit.Entry, matters func(field string) bool) (found bool) {
	for _, side := range []*cfg.Event{e.Before, e.After} {
		audit.Object(side).Range(func(f protoreflect.FieldDescriptor, _ protoreflect.Value) bool {
			found = found || f.Name() != "id" && matters(string(f.Name()))
			return !found
		})
	}
	return found
}
