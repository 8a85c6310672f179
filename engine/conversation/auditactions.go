package conversation

import (
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// The audit log has what agents do with conversations that are not theirs (F76). The conversation reports it to the agent who did it, because
// only the conversation knows who had it at that moment. In all functions, had is that agent; zero = nobody.

// noteAssigned reports that an agent has taken the conversation from another one, or has assigned it to a third one. by is zero if nobody
// did it by hand.
func (d *draft) noteAssigned(by, to, had id.ID) {
	switch {
	case by != to:
		d.noteAuditAction(by, had, &agt.AuditAction{Body: &agt.AuditAction_Assigned{Assigned: d.auditActionOf(had, to)}})
	case !had.IsZero():
		d.noteAuditAction(by, had, &agt.AuditAction{Body: &agt.AuditAction_TakenOver{TakenOver: d.auditActionOf(had, id.ID{})}})
	}
}

// noteTransferred reports that the sender has put the conversation into its present queue.
func (d *draft) noteTransferred(had id.ID) {
	d.noteAuditAction(d.in.By.ID, had, &agt.AuditAction{Body: &agt.AuditAction_Transferred{Transferred: d.auditActionOf(had, d.queue)}})
}

func (d *draft) noteResolved(by, had id.ID) {
	d.noteAuditAction(by, had, &agt.AuditAction{Body: &agt.AuditAction_Resolved{Resolved: d.auditActionOf(had, id.ID{})}})
}

func (d *draft) auditActionOf(had, to id.ID) *agt.AuditAction_Conversation {
	return &agt.AuditAction_Conversation{Id: d.env.Self.ID.Bytes(), Number: d.number, Owner: had.Bytes(), To: to.Bytes()}
}

func (d *draft) noteAuditAction(by, had id.ID, noted *agt.AuditAction) {
	if !by.IsZero() && by != had && d.env.ClusterVersion >= 3 && d.env.Config.Rules[by] == nil {
		d.send(id.Agent, by, &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}})
	}
}

// noteToolReview reports the sender's decision about the open call, also in their own conversation.
func (d *draft) noteToolReview(approved bool) {
	if d.env.ClusterVersion < FingerprintsSince {
		return
	}
	review := &agt.AuditAction_ToolReview{
		Bot: d.toolCall.Bot, Tool: d.toolCall.Name, Approved: approved,
		Conversation: d.auditActionOf(d.assignee(), id.ID{}),
	}
	d.noteAuditAction(d.in.By.ID, id.ID{}, &agt.AuditAction{Body: &agt.AuditAction_ToolReview_{ToolReview: review}})
}
