package webhook

import (
	"context"
	"errors"
	"hash/crc32"
	"net/http"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/hook"
	"parley/engine/org"
	hooks "parley/engine/webhook"
	"parley/internal/backoff"
)

// The schedule of an event that fails.
const (
	firstRetry  = 2 * time.Second
	longestWait = 15 * time.Minute
	askedWait   = time.Hour   // the longest that Retry-After can ask for
	limitedFor  = time.Minute // the longest that an answer 429 holds up the other conversations
	retryFor    = 72 * time.Hour
)

// Why a webhook is stopped, as in protocol.Webhook.
const (
	stoppedGone    = "gone"
	stoppedBacklog = "backlog"
)

var errLimited = errors.New("the receiver has asked for a pause")

// Handler returns the handler of the effects on webhooks. Its policy applies only to events that cannot be read: deliver has its own schedule
// for those that the receiver does not take.
func (s *Sender) Handler() actors.Handler {
	return actors.Handler{
		Kind: id.Webhook, Command: func() event.Message { return &hook.Delivery{} }, Do: s.deliver,
		Retry:    actors.RetryPolicy{Timeout: 10 * time.Minute, First: 100 * time.Millisecond, Most: time.Minute, Deadline: retryFor},
		Detached: true, Parallel: 1024, Merge: merge, Waiting: s.countWaiting,
	}
}

func merge(earlier, later event.Message) {
	a, b := earlier.(*hook.Delivery), later.(*hook.Delivery)
	a.Seqs, a.Config = append(a.Seqs, b.Seqs...), max(a.Config, b.Config)
}

// deliver sends the events of an effect one after the other. It notes its progress in the effect's body, which lasts while this node leads
// the source, so that a failure repeats no earlier event.
func (s *Sender) deliver(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	d := e.Body.(*hook.Delivery)
	for ; len(d.Seqs) > 0; d.Seqs, d.Failures = d.Seqs[1:], 0 {
		config := s.Backend.Config()
		to := config.Integration(e.Target)
		switch {
		case config.Version < d.Config: // this node's copy of the configuration is older than that of the last leader
			return nil, actors.ErrBusy
		case !to.Active():
			return nil, nil
		case s.recent.waiting(e.Target.ID) > s.opts.MaxWaiting:
			s.stop(to, stoppedBacklog)
		}
		if wait := s.recent.limited(to, s.opts.Now()); wait > 0 {
			return nil, &actors.RetryError{Err: errLimited, After: wait}
		}
		h, at, err := s.read(ctx, to, source, d.Seqs[0])
		if err != nil {
			return nil, err
		}
		if h == nil || config.Settings.GetPause().Withholds(at.UnixMilli()) && !hooks.IsErasure(h.Type) {
			continue
		}
		_, attempt, err := s.post(ctx, to, source, h)
		if ctx.Err() != nil { // the node stops, or does not lead the source any more
			return nil, ctx.Err()
		}
		var wait time.Duration
		if f := failureOf(err); f != nil {
			d.Failures++
			if wait = s.retry(to, f, at, d.Failures); wait > 0 {
				attempt.NextAt = s.opts.Now().Add(wait).UnixMilli()
			}
		}
		s.record(to, attempt)
		if wait > 0 {
			return nil, &actors.RetryError{Err: err, After: wait}
		}
	}
	return nil, nil
}

// retry returns how long a failed event waits for its next attempt, or 0 if there is none. at is the time of the event.
func (s *Sender) retry(to *centre.Integration, f *Failure, at time.Time, failures uint32) time.Duration {
	switch {
	case f.Attempt.Status == http.StatusGone:
		s.stop(to, stoppedGone)
	case s.opts.Now().Sub(at) >= retryFor:
		s.metrics.givenUp.Inc()
		return 0
	}
	if f.Attempt.Status == http.StatusTooManyRequests && f.RetryAfter > 0 {
		s.recent.limit(to, s.opts.Now().Add(min(f.RetryAfter, limitedFor)))
	}
	wait := backoff.Delay(firstRetry, longestWait, failures-1)
	// Conversations that have failed together must not come back together.
	wait -= wait / 2000 * time.Duration(crc32.ChecksumIEEE([]byte(f.Attempt.ID))%1000)
	return max(wait, min(f.RetryAfter, askedWait))
}

// stop disables a webhook, unless its address has changed meanwhile. If that fails, the next attempt asks again.
func (s *Sender) stop(to *centre.Integration, why string) {
	if !s.recent.mayStop(to.Ref().ID, s.opts.Now()) {
		return
	}
	s.opts.Logger.Warn("a webhook is disabled, and gets no events until an administrator enables it", "webhook", to.Ref(), "why", why)
	change := &cfg.ChangeIntegration{Id: to.Id, What: &cfg.ChangeIntegration_Stop{Stop: &cfg.StopWebhook{Url: to.Url, Why: why}}}
	s.Backend.Ask(actors.Ask{Target: org.Self, By: event.System, Body: &cfg.Command{Body: &cfg.Command_ChangeIntegration{ChangeIntegration: change}}, Done: func(actors.Answer) {}})
}
