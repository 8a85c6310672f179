package conversation

import (
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file contains T23. Each message of an agent starts the time for the customer's answer. If the queue has a reminder, it is sent
// after half of that time. After all of it the conversation is parked.

// silenceStep returns the time from a message of an agent to the first step, and from the reminder to the second; 0 = there are none.
func (d *draft) silenceStep() time.Duration {
	q := d.env.Config.Queue(d.queue)
	switch {
	case d.status != conv.Status_OPEN || d.ticket() || d.env.ClusterVersion < 4:
		return 0
	case q.GetReminder() != "":
		return q.InactiveAfter() / 2
	}
	return q.InactiveAfter()
}

// silentBy returns the time of the next step after a message that is written now; 0 = never.
func (d *draft) silentBy() int64 {
	if step := d.silenceStep(); step > 0 {
		return d.after(step)
	}
	return 0
}

// silenceDeadline is the time of the next step. It does not count while a resolution can be undone.
func (c *core) silenceDeadline() int64 {
	if c.resolveAt != 0 {
		return 0
	}
	return c.silentUntil
}

// retimeSilence starts the present step again, with the queue's present setting.
func (d *draft) retimeSilence() {
	d.emit(&conv.Event{Body: &conv.Event_SilenceTimed{SilenceTimed: &conv.SilenceTimed{Until: d.silentBy()}}})
}

// silenceOver reminds the customer or parks the conversation.
func (d *draft) silenceOver() {
	switch reminder := d.render(centre.CustomerReader, d.env.Config.Queue(d.queue).GetReminder()); {
	case d.silenceStep() == 0, d.env.Outage.Interrupts(d.silentUntil, d.silenceStep()):
		d.retimeSilence()
	case reminder != "" && !d.reminded:
		p := &conv.Posted{Text: reminder, SilentUntil: d.silentBy()}
		d.emitAs(&conv.Event{Body: &conv.Event_Posted{Posted: p}}, event.System, id.ID{})
	default:
		d.park(&conv.StatusSet{Status: conv.Status_PENDING, Inactive: true})
	}
}
