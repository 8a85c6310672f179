package report

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// RepeatContacts is measured in the logs of contacts, because the conversations of a customer lie in all shards.
// These logs know the inbox of a conversation, but not its queue, agent or attributes.
var RepeatContacts = &Metric{Name: "repeat_contacts", Unit: Share, NoAgent: true,
	counts: Kind_CONTACTED, good: repeated, of: []Kind{Kind_CONTACTED}, noTarget: true, inQueueOfInbox: true,
	Means: "conversations whose customer began another one within seven days, as a share of all that began. " +
		"The last seven days are not final. A conversation counts in the queue of its inbox"}

// The values of a measurement of the kind CONTACTED.
// It is withdrawn if the conversation did not begin after all, or is merged into another one.
const (
	single   = 0
	repeated = 1 // the customer has begun another one within repeatWithin
)

const repeatWithin = int64(7 * 24 * time.Hour / time.Millisecond)

// maxStarts is the number of starts that a ContactHistory keeps.
// More than one are needed for imports, which come in any order.
const maxStarts = 32

// Apply follows the next event of a contact, and returns the starts whose measurement is new or has changed.
func (x *ContactHistory) Apply(e *event.Event) (changed []*Start) {
	body, _ := e.Body.(*ctc.Event)
	if e.Seq <= x.Seq {
		return nil
	}
	x.Seq = e.Seq
	switch b := body.GetBody().(type) {
	case *ctc.Event_Starting:
		if !b.Starting.Internal {
			return x.begin(startOf(e, b.Starting))
		}
	case *ctc.Event_StartRefused:
		return x.refuse(b.StartRefused.Conversation)
	case *ctc.Event_ConversationEnded:
		if b.ConversationEnded.Merged {
			return x.setMerged(b.ConversationEnded.Conversation, true)
		}
	case *ctc.Event_Resumed:
		return x.setMerged(b.Resumed.Conversation, false)
	}
	return nil
}

func startOf(e *event.Event, s *ctc.Starting) *Start {
	return &Start{Conversation: s.GetConversation(), Inbox: s.GetInbox(), At: e.At.UnixMilli(), Seq: e.Seq}
}

func (x *ContactHistory) begin(start *Start) (changed []*Start) {
	if slices.ContainsFunc(x.Starts, start.isSame) { // it was imported again
		return nil
	}
	for _, other := range x.Starts {
		if start.isRepeatedBy(other) {
			start.Value = repeated
		}
		if other.Value == single && other.isRepeatedBy(start) {
			other.Value = repeated
			changed = append(changed, other)
		}
	}
	x.Starts = append(x.Starts, start)
	slices.SortStableFunc(x.Starts, compareStarts)
	x.Starts = x.Starts[max(len(x.Starts)-maxStarts, 0):]
	return append(changed, start)
}

func (x *ContactHistory) find(conversation []byte) int {
	return slices.IndexFunc(x.Starts, (&Start{Conversation: conversation}).isSame)
}

func (x *ContactHistory) refuse(conversation []byte) (changed []*Start) {
	n := x.find(conversation)
	if n < 0 {
		return nil
	}
	start := x.Starts[n]
	start.Value = withdrawn
	x.Starts = slices.Delete(x.Starts, n, n+1)
	return append(x.measureAgain(), start)
}

func (x *ContactHistory) setMerged(conversation []byte, merged bool) (changed []*Start) {
	n := x.find(conversation)
	if n < 0 {
		return nil
	}
	x.Starts[n].Merged = merged
	return x.measureAgain()
}

// measureAgain updates the values of the starts, and returns those that have changed.
func (x *ContactHistory) measureAgain() (changed []*Start) {
	for _, start := range x.Starts {
		value := int64(single)
		if start.Merged {
			value = withdrawn
		} else if slices.ContainsFunc(x.Starts, start.isRepeatedBy) {
			value = repeated
		}
		if value != start.Value {
			start.Value = value
			changed = append(changed, start)
		}
	}
	return changed
}

func compareStarts(a, b *Start) int { return cmp.Compare(a.At, b.At) }

func (x *Start) isSame(other *Start) bool { return bytes.Equal(x.Conversation, other.Conversation) }

func (x *Start) isRepeatedBy(other *Start) bool {
	isLater := other.At > x.At || other.At == x.At && other.Seq > x.Seq
	return isLater && !other.Merged && other.At-x.At <= repeatWithin
}

// Measurement returns what the start adds to the figure.
func (x *Start) Measurement() *Measurement {
	return &Measurement{Kind: Kind_CONTACTED, At: x.At, Seq: x.Seq, Value: x.Value, Queue: x.Inbox, Inbox: x.Inbox}
}

// queueOfInbox returns the queue in which the starts of an inbox count.
func (t *Table) queueOfInbox(inbox id.ID) id.ID {
	return id.FromBytes(t.scope.Config.Inbox(inbox).GetQueue())
}

// RecountContact measures the starts of a contact from all of its events. It checks ContactHistory.
func RecountContact(events []event.Event) (out []Recounted) {
	var starts []*Start
	merged := map[string]bool{}
	for _, e := range events {
		body, _ := e.Body.(*ctc.Event)
		if body.GetConversationEnded().GetMerged() {
			merged[string(body.GetConversationEnded().Conversation)] = true
		}
		delete(merged, string(body.GetResumed().GetConversation()))
		starting := body.GetStarting()
		start := startOf(&e, starting)
		if starting != nil && !starting.Internal && !slices.ContainsFunc(starts, start.isSame) {
			starts = append(starts, start)
		}
		starts = slices.DeleteFunc(starts, func(v *Start) bool {
			return bytes.Equal(v.Conversation, body.GetStartRefused().GetConversation())
		})
	}
	starts = slices.DeleteFunc(starts, func(v *Start) bool { return merged[string(v.Conversation)] })
	slices.SortStableFunc(starts, compareStarts)
	for n, v := range starts {
		if n+1 < len(starts) && starts[n+1].At-v.At <= repeatWithin {
			v.Value = repeated
		}
		measured := []*Measurement{v.Measurement()}
		out = append(out, Recounted{Conversation: id.FromBytes(v.Conversation), Measured: measured})
	}
	return out
}
