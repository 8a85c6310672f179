package audit

import (
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// DeedNoted returns the entry of something that an agent did, or nil if the event is none.
func DeedNoted(e *event.Event, agent id.ID) *Entry {
	body, _ := e.Body.(*agt.Event)
	deed := body.GetDeedNoted()
	kind := EntryKind_ENTRY_KIND_UNSET
	switch deed.GetBody().(type) {
	case *agt.Deed_Exported:
		kind = EntryKind_EXPORT
	case *agt.Deed_Observed:
		kind = EntryKind_OBSERVED
	case *agt.Deed_TakenOver:
		kind = EntryKind_TAKE_OVER
	case *agt.Deed_Resolved, *agt.Deed_Transferred, *agt.Deed_Assigned:
		kind = EntryKind_INTERVENTION
	case *agt.Deed_Deleted, *agt.Deed_Restored, *agt.Deed_Erased, *agt.Deed_ErasedContact:
		kind = EntryKind_REMOVAL
	case *agt.Deed_DisplayMade, *agt.Deed_DisplayEnded:
		kind = EntryKind_DISPLAY
	default:
		return nil
	}
	entry := entryOf(e, kind)
	entry.Entity, entry.Deed, entry.By = agent.Bytes(), deed, &event.Actor{Kind: event.Actor_AGENT, Id: agent.Bytes()}
	return entry
}
