package webhook

import (
	"time"

	"parley/engine/id"
)

// A backlog of this many events is logged, and again after this time if it still grows. The alert ParleyWebhooksBehind has the same number.
const (
	backlogFrom = 1000
	warnEvery   = 10 * time.Minute
)

// countWaiting is actors.Handler.Waiting for effects on a webhook.
func (s *Sender) countWaiting(target id.Ref, by, merged int) {
	s.metrics.waiting.WithLabelValues(target.Kind.String()).Add(float64(by))
	s.metrics.events.Add(float64(by + merged))
	s.recent.Lock()
	defer s.recent.Unlock()
	r := s.recent.receiver(target.ID)
	r.waiting += by
	r.events += by + merged
	if r.events > backlogFrom && by+merged > 0 && s.opts.Now().Sub(r.warnedAt) >= warnEvery {
		r.warnedAt = s.opts.Now()
		s.opts.Logger.Warn("a webhook is behind: its receiver fails or is too slow", "webhook", target, "events", r.events)
	}
}
