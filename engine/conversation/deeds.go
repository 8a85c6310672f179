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
		d.noteDeed(by, had, &agt.Deed{Body: &agt.Deed_Assigned{Assigned: d.deedOf(had, to)}})
	case !had.IsZero():
		d.noteDeed(by, had, &agt.Deed{Body: &agt.Deed_TakenOver{TakenOver: d.deedOf(had, id.ID{})}})
	}
}

// noteTransferred reports that the sender has put the conversation into its present queue.
func (d *draft) noteTransferred(had id.ID) {
	d.noteDeed(d.in.By.ID, had, &agt.Deed{Body: &agt.Deed_Transferred{Transferred: d.deedOf(had, d.queue)}})
}

func (d *draft) noteResolved(by, had id.ID) {
	d.noteDeed(by, had, &agt.Deed{Body: &agt.Deed_Resolved{Resolved: d.deedOf(had, id.ID{})}})
}

func (d *draft) deedOf(had, to id.ID) *agt.Deed_Conversation {
	return &agt.Deed_Conversation{Id: d.env.Self.ID.Bytes(), Number: d.number, Owner: had.Bytes(), To: to.Bytes()}
}

func (d *draft) noteDeed(by, had id.ID, deed *agt.Deed) {
	if !by.IsZero() && by != had && d.env.ClusterVersion >= 3 {
		d.send(id.Agent, by, &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: deed}})
	}
}
