package planning

import (
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/report"
)

// waitEnd is how the wait for the first agent has ended.
type waitEnd uint8

const (
	notStarted waitEnd = iota // the customer could only leave a ticket
	waiting
	answered
	abandoned
	ticket
	automatic // a rule has ended it at its start, or a program has answered and ended it
)

// outcome is what became of a chat. Real and simulated events are measured in the same way, which is that of the reports.
type outcome struct {
	progress report.Progress
	end      waitEnd
	wait     time.Duration       // unset while it waits
	answer   *report.Measurement // of an answered chat
	holds    []hold              // those that have ended
	imported bool                // the last event came by an import
}

// hold is a time in which an agent had a chat.
type hold struct {
	agent, queue id.ID
	span
	endedIn  id.ID // the queue whose wrap-up follows; zero if the chat went on without the agent
	imported bool
}

// span is a time, in Unix milliseconds.
type span struct{ from, to int64 }

func (o *outcome) observe(e *event.Event) {
	if o.end == notStarted {
		o.end = waiting
	}
	if o.progress.Ticket {
		return
	}
	o.imported = e.Imported != nil
	measured, _ := o.progress.Apply(e)
	for _, m := range measured {
		switch m.Kind {
		case report.Kind_ANSWERED:
			o.endWait(answered, m.Value)
			o.answer = m
		case report.Kind_ABANDONED:
			o.endWait(abandoned, m.Value)
		case report.Kind_HELD:
			h := hold{agent: id.FromBytes(m.Agent), queue: id.FromBytes(m.Queue), span: span{m.At - m.Value, m.At}, imported: o.imported}
			if o.progress.Ended {
				h.endedIn = id.FromBytes(m.Queue)
			}
			o.holds = append(o.holds, h)
		}
	}
	if o.progress.Ticket {
		o.endWait(ticket, e.At.UnixMilli()-o.progress.Began)
	} else if o.progress.Ended { // unless the wait has ended above
		o.endWait(automatic, e.At.UnixMilli()-o.progress.Began)
	}
}

func (o *outcome) endWait(end waitEnd, ms int64) {
	if o.end == waiting {
		o.end, o.wait = end, time.Duration(ms)*time.Millisecond
	}
}

// cut ends the open hold at a time.
func (o *outcome) cut(until time.Time) {
	if p := &o.progress; p.Held != 0 {
		o.holds = append(o.holds, hold{agent: id.FromBytes(p.Agent), queue: id.FromBytes(p.Queue), span: span{p.Held, until.UnixMilli()}, imported: o.imported})
		p.Held = 0
	}
}

// threshold returns the threshold of the service level for the chat: that of the queue in which its wait ended, or in which it still waits.
func (o *outcome) threshold(all report.Thresholds, importedAt int64, until time.Time) time.Duration {
	queue, at := o.progress.Queue, until.UnixMilli()
	if o.answer != nil {
		queue, at = o.answer.Queue, o.answer.At
	}
	return time.Duration(all.At(id.FromBytes(queue), max(at, importedAt))) * time.Millisecond
}

// waited returns how long a chat that began at a time has waited by the end of the period.
func (o *outcome) waited(began, until time.Time) time.Duration {
	if o.end == waiting {
		return until.Sub(began)
	}
	return o.wait
}
