package audit

import (
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// DeedNoted returns the entry of something that an agent did, or nil if the event is none.
//
// Version 0.2.0 also notes removals and links for wall displays. These notes have no entry, because Removed and DisplayChanged
// derive it from the event that did it.
func DeedNoted(e *event.Event, agent id.ID) *Entry {
	body, _ := e.Body.(*agt.Event)
	noted := body.GetDeedNoted()
	kind := EntryKind_ENTRY_KIND_UNSET
	switch noted.GetBody().(type) {
	case *agt.AuditAction_Exported, *agt.AuditAction_Forwarded, *agt.AuditAction_CopiesAdded:
		kind = EntryKind_EXPORT
	case *agt.AuditAction_Observed:
		kind = EntryKind_OBSERVED
	case *agt.AuditAction_TakenOver:
		kind = EntryKind_TAKE_OVER
	case *agt.AuditAction_Resolved, *agt.AuditAction_Transferred, *agt.AuditAction_Assigned,
		*agt.AuditAction_Merged, *agt.AuditAction_Unmerged:
		kind = EntryKind_INTERVENTION
	case *agt.AuditAction_PanelButton_:
		kind = EntryKind_PANEL
	case *agt.AuditAction_ToolReview_:
		kind = EntryKind_APPROVAL
	default:
		return nil
	}
	entry := entryOf(e, kind)
	entry.Entity, entry.Deed, entry.By = agent.Bytes(), noted, &event.Actor{Kind: event.Actor_AGENT, Id: agent.Bytes()}
	return entry
}
