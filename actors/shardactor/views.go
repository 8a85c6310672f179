package shardactor

import (
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/backoff"
)

// scheduleView schedules the view that is sent after events of agents and queues. Several events share one view.
func (p *publisher) scheduleView(t *topic) {
	every := p.s.lease.host.Types[t.ref.Kind].ViewEvery
	if every == 0 {
		return
	}
	if t.owed {
		return
	}
	t.owed = true
	at := t.shown.Add(every)
	if now := p.s.lease.host.Now(); at.Before(now) {
		at = now
	}
	p.s.at(at, func(s *shardActor) { s.publisher.publishView(t) })
}

// publishNow publishes the view of an entity after a change that is not in the log. It does not delay the view after the next event.
func (p *publisher) publishNow(r id.Ref) {
	if t := p.topics[r]; t != nil {
		p.sendView(t)
	}
}

func (p *publisher) publishView(t *topic) {
	if p.topics[t.ref] != t {
		return
	}
	t.shown, t.owed = p.s.lease.host.Now(), false
	p.sendView(t)
}

func (p *publisher) sendView(t *topic) {
	l := p.s.lease
	c := entityactor.ViewCall(entityactor.InternalCall, t.ref, l.host.Now().Add(viewWait), func(view event.Message, seq uint64, a actors.Answer) {
		l.tell(func(s *shardActor) {
			if a.Err != nil || a.Refusal != nil {
				s.publisher.retryView(t, a)
				return
			}
			t.tries, t.stale = 0, false
			s.addStaffing(t.ref, view)
			for sub := range t.subs {
				if !sub.opening && !sub.gone.Load() {
					sub.to.View(view)
				}
			}
			if seq < t.seq { // subscribers drop a view that an event has overtaken
				s.publisher.scheduleView(t)
			}
		})
	})
	c.Read.Unconfirmed = true
	p.s.take(c)
}

// retryView is called if a view could not be created. It tries again a few times. After that, subscribers receive the view after
// the next event, or when the entity is released from quarantine. They have already received the events.
func (p *publisher) retryView(t *topic, a actors.Answer) {
	p.failed(a)
	final := a.Refusal != nil || a.Err == actors.ErrQuarantined || a.Err == actors.ErrInternal
	if final || t.tries >= viewTries {
		t.tries, t.stale = 0, true
		return
	}
	if !t.owed {
		t.owed = true
		p.s.after(viewRetryDelay(&t.tries), func(s *shardActor) { s.publisher.publishView(t) })
	}
}

// viewRetryDelay returns the delay after a failed attempt to create a view.
func viewRetryDelay(tries *int) time.Duration {
	wait := backoff.Delay(viewRetry, viewRetryLast, *tries)
	*tries++
	return wait
}

func (p *publisher) failed(a actors.Answer) {
	result := "refused"
	if a.Err != nil {
		result = actors.ErrorName(a.Err)
	}
	p.s.lease.host.Metrics.viewFailures.WithLabelValues(result).Inc()
}
