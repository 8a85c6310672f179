package conversation

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/que"
)

// A merge records what it changes, so that an undo can restore that. A value that somebody has
// changed since the merge is the target's own, and stays.

// ReversibleSince is the cluster version from which a merge records what it changes.
const ReversibleSince = 8

// separateContacts separates the customer records that were merged for a merge. contact is the
// record that was merged into the other one, or empty.
func (d *draft) separateContacts(contact []byte) {
	if len(contact) > 0 {
		separate := &ctc.Command_Separate{Separate: &ctc.Separate{Contact: contact}}
		d.send(id.Contact, idOf(contact), &ctc.Command{Body: separate})
	}
}

// changesBy returns what a source is about to add to this conversation, or nil before ReversibleSince.
// A value that an earlier source has added counts for both, and so stays until both have left.
func (d *draft) changesBy(c *conv.AddSource, labels [][]byte, values []*centre.Value) *conv.MergeChanges {
	if d.env.ClusterVersion < ReversibleSince {
		return nil
	}
	changes := &conv.MergeChanges{Labels: slices.Clone(labels)}
	for _, label := range c.Labels {
		if d.hasInheritedLabel(label) {
			changes.Labels = append(changes.Labels, label)
		}
	}
	for _, v := range values {
		changes.Attributes = append(changes.Attributes, v.Key)
	}
	for _, v := range c.Attributes {
		if d.hasInheritedAttribute(v.Key) && proto.Equal(v, centre.ValueOf(d.attributes, v.Key)) {
			changes.Attributes = append(changes.Attributes, v.Key)
		}
	}
	return changes
}

func (c *core) hasInheritedLabel(label []byte) bool {
	return slices.ContainsFunc(c.merged, func(s *conv.MergeSource) bool {
		return slices.Contains(id.ListFromBytes(s.Changes.GetLabels()), idOf(label))
	})
}

func (c *core) hasInheritedAttribute(key string) bool {
	return slices.ContainsFunc(c.merged, func(s *conv.MergeSource) bool {
		return slices.Contains(s.Changes.GetAttributes(), key)
	})
}

// removeInherited removes the labels and attributes of a source that has left.
func (d *draft) removeInherited(changes *conv.MergeChanges) {
	labels, values := &centre.LabelChange{}, &centre.ValueChange{}
	for _, label := range changes.GetLabels() {
		if !d.hasInheritedLabel(label) {
			labels.Remove = append(labels.Remove, label)
		}
	}
	for _, key := range changes.GetAttributes() {
		if !d.hasInheritedAttribute(key) && centre.ValueOf(d.attributes, key) != nil {
			values.Values = append(values.Values, &centre.Value{Key: key})
		}
	}
	d.emitProperties(labels, values)
}

// reopenForSource reopens a resolved or parked target.
func (d *draft) reopenForSource(byCustomer bool) {
	reversible := d.env.ClusterVersion >= ReversibleSince
	d.comeBack(&conv.Reopened{ByCustomer: byCustomer, ForMerge: true, Reversible: reversible})
}

// restoreStatus parks or resolves a target that only its sources had reopened, unless one of the
// remaining sources has work. before may be nil.
func (d *draft) restoreStatus(before *conv.StatusBeforeMerge) {
	switch {
	case before == nil || d.ended():
	case before.Status == conv.Status_RESOLVED:
		if !slices.ContainsFunc(d.merged, isUnfinished) {
			d.finishWith(&conv.Resolved{By: before.Reason, Restored: true}, before.EndedAt, d.actor)
		}
	case !slices.ContainsFunc(d.merged, awaitsReaction) && d.mayReturn():
		d.parkAgain(&conv.StatusSet{Status: before.Status, Until: before.SnoozedUntil})
	}
}

// parkAgain parks the conversation for its last agent, also if it still waits for that agent.
func (d *draft) parkAgain(set *conv.StatusSet) {
	waits := d.status == conv.Status_NEW
	d.endOffer(conv.OfferEnd_SUPERSEDED)
	d.endSeek("ended")
	d.leaveQueue(d.queuedN, que.LeftWhy_MERGED)
	set.Unmerged = true
	d.park(set) // a snooze that is over ends at the next wake-up
	if waits {  // as in leaveWith, a public event tells the customer's page that it is in no queue
		assigned := &conv.Assigned{Agent: d.lastAgent.Bytes(), How: conv.How_RETURNED}
		d.emit(&conv.Event{Body: &conv.Event_Assigned{Assigned: assigned}})
	}
}

// trackMergeChanges keeps what an undo restores up to date. It runs before the event is applied.
func (c *core) trackMergeChanges(body *conv.Event, by event.Author) {
	switch b := body.Body.(type) {
	case *conv.Event_Reopened:
		if b.Reopened.Reversible {
			c.beforeMerge = &conv.StatusBeforeMerge{
				Status: c.status, Reason: c.reason, SnoozedUntil: c.snoozedUntil, EndedAt: c.endedAt,
			}
		}
	case *conv.Event_StatusSet:
		if b.StatusSet.Unmerged && c.status == conv.Status_NEW {
			c.stop()
		}
		c.beforeMerge = nil
	case *conv.Event_Resolved, *conv.Event_Closed, *conv.Event_BotAssigned, *conv.Event_KindSet,
		*conv.Event_ReplyFailed:
		c.beforeMerge = nil
	case *conv.Event_Posted:
		kind := b.Posted.Kind()
		if kind != conv.Reference && kind != conv.ColleagueNote && !by.IsAutomatic() || kind == conv.SideMessage {
			c.beforeMerge = nil
		}
	case *conv.Event_Labelled:
		removed := id.ListFromBytes(b.Labelled.Remove)
		c.editChanges(func(m *conv.MergeChanges) {
			m.Labels = slices.DeleteFunc(m.Labels, func(l []byte) bool { return slices.Contains(removed, idOf(l)) })
		})
	case *conv.Event_AttributesSet:
		c.editChanges(func(m *conv.MergeChanges) {
			m.Attributes = slices.DeleteFunc(m.Attributes, func(key string) bool {
				// The merge itself sets only attributes that have no value.
				return centre.ValueOf(c.attributes, key) != nil &&
					slices.ContainsFunc(b.AttributesSet.Values, func(v *centre.Value) bool { return v.Key == key })
			})
		})
	}
}

func (c *core) editChanges(edit func(*conv.MergeChanges)) {
	for _, s := range c.merged {
		if s.Changes != nil {
			c.changeSource(s, func(s *conv.MergeSource) { edit(s.Changes) })
		}
	}
}

// withdrawReferences ends the wait for replies to the later messages of a source that leaves.
func (c *core) withdrawReferences(times []int64) {
	// A full list may lack a message of this conversation's own customer, which must not be forgotten.
	if len(times) == 0 || len(c.awaiting) >= maxAwaiting {
		return
	}
	c.awaiting = slices.Clone(c.awaiting)
	for _, at := range times {
		if i := slices.Index(c.awaiting, at); i >= 0 {
			c.awaiting = slices.Delete(c.awaiting, i, i+1)
		}
	}
	for _, s := range c.merged {
		if slices.Contains(times, s.OwnUnansweredSince) {
			c.changeSource(s, func(s *conv.MergeSource) { s.OwnUnansweredSince = 0 })
		}
	}
	if !slices.Contains(times, c.unansweredSince) {
		return
	}
	var since int64
	if len(c.awaiting) > 0 {
		since = c.awaiting[0]
	}
	c.moveUnanswered(since)
}
