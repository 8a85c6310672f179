package webhook

import (
	"context"
	"net/http"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/rsd"
	hooks "parley/engine/webhook"
	"parley/index/eventstream"
)

const (
	// maxRefusals is how often a receiver that accepts other events may refuse one before a resending gives it up.
	maxRefusals = 5
	// refusalEvery is the least time between two refusals that count, so that an event outlasts a short lock at the receiver.
	refusalEvery = 30 * time.Second
	// searchAfter is the number of steps without progress after which a probe may send events out of their order.
	searchAfter = 3
	// searchLimit is the limit of the probe's read, which bounds how far it looks.
	searchLimit = 1000
)

// isRefusal reports whether a status blames the request, so that a repetition will probably get it too.
func isRefusal(status int) bool {
	return status/100 == 4 && status != http.StatusRequestTimeout && status != http.StatusGone && status != http.StatusTooManyRequests
}

// countRefusals adds a refusal to some unsent events of a step, and gives up those that have too many.
func countRefusals(step *rsd.Step, refused []*rsd.Unsent, now time.Time) {
	for _, u := range refused {
		u.Refusals, u.RefusedAt = u.Refusals+1, now.UnixMilli()
	}
	p, before := step.Progress, len(step.Progress.Unsent)
	p.Unsent = slices.DeleteFunc(p.Unsent, func(u *rsd.Unsent) bool { return u.Refusals >= maxRefusals })
	step.Refused, step.GivenUp = uint32(len(refused)), uint32(before-len(p.Unsent))
}

// probe reports whether a receiver that has accepted nothing in a step accepts any event. One with a wrong secret refuses all, and must
// lose none. The probe is the event that was accepted last, or else the first one of each type, which is sent again in its turn.
func (s *Sender) probe(ctx context.Context, run *rsd.Run, to *centre.Integration, p *rsd.Progress) bool {
	if p.Accepted != nil {
		if accepted, _ := s.resend(ctx, to, p.Accepted); accepted {
			return true
		}
	}
	if run.Failures < searchAfter {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	for _, e := range s.firstOfEachType(ctx, run, to.GetWebhook()) {
		if accepted, _ := s.resend(ctx, to, unsentOf(&e)); accepted {
			p.Accepted = unsentOf(&e)
			return true
		}
	}
	return false
}

// firstOfEachType returns one event of each type that occurs near the start of a run, or none if they cannot be read.
func (s *Sender) firstOfEachType(ctx context.Context, run *rsd.Run, w *centre.Webhook) []eventstream.Event {
	cursor, _, err := eventstream.Start(ctx, s.Backend, time.UnixMilli(run.Since))
	if err != nil {
		return nil
	}
	found := map[string]bool{}
	page, err := eventstream.Read(ctx, s.Backend, cursor, searchLimit, func(e *event.Event) bool {
		t := hooks.TypeOf(e)
		if found[t] || !inRun(run, w, e) {
			return false
		}
		found[t] = true
		return true
	})
	if err != nil {
		return nil
	}
	return page.Events
}
