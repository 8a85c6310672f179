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
const (
	refused  = -1 // the conversation did not begin after all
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
		return x.begin(startOf(e, b.Starting))
	case *ctc.Event_StartRefused:
		return x.refuse(b.StartRefused.Conversation)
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

func (x *ContactHistory) refuse(conversation []byte) (changed []*Start) {
	n := slices.IndexFunc(x.Starts, func(v *Start) bool { return bytes.Equal(v.Conversation, conversation) })
	if n < 0 {
		return nil
	}
	start := x.Starts[n]
	start.Value = refused
	x.Starts = slices.Delete(x.Starts, n, n+1)
	for _, other := range x.Starts {
		if other.isRepeatedBy(start) && !slices.ContainsFunc(x.Starts, other.isRepeatedBy) {
			other.Value = single
			changed = append(changed, other)
		}
	}
	return append(changed, start)
}

func compareStarts(a, b *Start) int { return cmp.Compare(a.At, b.At) }

func (x *Start) isSame(other *Start) bool { return bytes.Equal(x.Conversation, other.Conversation) }

func (x *Start) isRepeatedBy(other *Start) bool {
	isLater := other.At > x.At || other.At == x.At && other.Seq > x.Seq
	return isLater && other.At-x.At <= repeatWithin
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
	for _, e := range events {
		body, _ := e.Body.(*ctc.Event)
		starting := body.GetStarting()
		start := startOf(&e, starting)
		if starting != nil && !slices.ContainsFunc(starts, start.isSame) {
			starts = append(starts, start)
		}
		starts = slices.DeleteFunc(starts, func(v *Start) bool {
			return bytes.Equal(v.Conversation, body.GetStartRefused().GetConversation())
		})
	}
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
