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
	counts: Kind_CONTACTED, good: repeated, of: []Kind{Kind_CONTACTED},
	Means: "conversations whose customer began another one within seven days, as a share of all that began. " +
		"The last seven days are not final. A conversation counts in the queue of its inbox"}

// The values of a measurement of the kind CONTACTED.
const (
	refused  = -1 // the conversation did not begin after all
	single   = 0
	repeated = 1 // the customer has begun another one within repeatWithin
)

const repeatWithin = int64(7 * 24 * time.Hour / time.Millisecond)

// maxVisits is the number of visits that a Customer keeps. More than one are needed for imports, which come in any order.
const maxVisits = 32

// Apply follows the next event of a contact, and returns the visits whose measurement is new or has changed.
func (x *Customer) Apply(e *event.Event) (changed []*Visit) {
	body, _ := e.Body.(*ctc.Event)
	if e.Seq <= x.Seq {
		return nil
	}
	x.Seq = e.Seq
	switch b := body.GetBody().(type) {
	case *ctc.Event_Starting:
		return x.begin(&Visit{Conversation: b.Starting.Conversation, Inbox: b.Starting.Inbox, At: e.At.UnixMilli(), Seq: e.Seq})
	case *ctc.Event_StartRefused:
		return x.refuse(b.StartRefused.Conversation)
	}
	return nil
}

func (x *Customer) begin(visit *Visit) (changed []*Visit) {
	if slices.ContainsFunc(x.Visits, visit.isSame) { // it was imported again
		return nil
	}
	for _, other := range x.Visits {
		if visit.isRepeatedBy(other) {
			visit.Value = repeated
		}
		if other.Value == single && other.isRepeatedBy(visit) {
			other.Value = repeated
			changed = append(changed, other)
		}
	}
	x.Visits = append(x.Visits, visit)
	slices.SortStableFunc(x.Visits, compareVisits)
	x.Visits = x.Visits[max(len(x.Visits)-maxVisits, 0):]
	return append(changed, visit)
}

func (x *Customer) refuse(conversation []byte) (changed []*Visit) {
	n := slices.IndexFunc(x.Visits, func(v *Visit) bool { return bytes.Equal(v.Conversation, conversation) })
	if n < 0 {
		return nil
	}
	visit := x.Visits[n]
	visit.Value = refused
	x.Visits = slices.Delete(x.Visits, n, n+1)
	for _, other := range x.Visits {
		if other.isRepeatedBy(visit) && !slices.ContainsFunc(x.Visits, other.isRepeatedBy) {
			other.Value = single
			changed = append(changed, other)
		}
	}
	return append(changed, visit)
}

func compareVisits(a, b *Visit) int { return cmp.Compare(a.At, b.At) }

func (x *Visit) isSame(other *Visit) bool { return bytes.Equal(x.Conversation, other.Conversation) }

func (x *Visit) isRepeatedBy(other *Visit) bool {
	isLater := other.At > x.At || other.At == x.At && other.Seq > x.Seq
	return isLater && other.At-x.At <= repeatWithin
}

// Measurement returns what the visit adds to the figure.
func (x *Visit) Measurement() *Measurement {
	return &Measurement{Kind: Kind_CONTACTED, At: x.At, Seq: x.Seq, Value: x.Value, Queue: x.Inbox, Inbox: x.Inbox}
}

// queueOfInbox returns the queue in which the visits of an inbox count.
func (t *Table) queueOfInbox(inbox id.ID) id.ID {
	return id.FromBytes(t.scope.Config.Inbox(inbox).GetQueue())
}

// RecountContact measures the visits of a contact from all of its events. It checks Customer.
func RecountContact(events []event.Event) (out []Recounted) {
	var visits []*Visit
	for _, e := range events {
		body, _ := e.Body.(*ctc.Event)
		start := body.GetStarting()
		visit := &Visit{Conversation: start.GetConversation(), Inbox: start.GetInbox(), At: e.At.UnixMilli(), Seq: e.Seq}
		if start != nil && !slices.ContainsFunc(visits, visit.isSame) {
			visits = append(visits, visit)
		}
		visits = slices.DeleteFunc(visits, func(v *Visit) bool {
			return bytes.Equal(v.Conversation, body.GetStartRefused().GetConversation())
		})
	}
	slices.SortStableFunc(visits, compareVisits)
	for n, v := range visits {
		if n+1 < len(visits) && visits[n+1].At-v.At <= repeatWithin {
			v.Value = repeated
		}
		out = append(out, Recounted{Conversation: id.FromBytes(v.Conversation), Measured: []*Measurement{v.Measurement()}})
	}
	return out
}
