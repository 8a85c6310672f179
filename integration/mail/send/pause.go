package send

import (
	"context"
	"errors"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/backoff"
)

// How long an account is paused. SMTP does not say when to come back, so the first pauses are brief: e-mails then leave
// at nearly the allowed rate, whether the server counts them by the second or by the minute.
const (
	minBriefPause  = time.Second
	maxBriefPause  = 10 * time.Second
	briefFor       = 3 * time.Minute  // how long a server may ask to wait before e-mails count as late
	pauseThrottled = time.Minute      // after that
	pauseAfter     = 30 * time.Second // of a server that could not be used
	pauseAccount   = 5 * time.Minute  // of an account that the server refuses
)

const (
	serialFor  = time.Minute // how long a node uses one connection after the server has refused a further one
	maxOutages = 3           // in which the server may refuse the same e-mail before that counts as a failed attempt
)

// outage is a series of failures that concern all e-mails of an account. It ends when the server takes an e-mail, or
// refuses one for a reason of its own.
type outage struct {
	why         *failure  // the last failure; nil = there is no outage
	since, last time.Time // of the first and the last failure
	until       time.Time // the end of the present pause
	brief       bool      // e-mails wait for the end of the pause within their attempts

	// recipient is the only address for which the server has named a rate limit. It is empty if the
	// server has refused anything else.
	recipient string
}

// current reports whether there is an outage that e-mails of this node may still be waiting for.
func (o outage) current(now time.Time) bool {
	return o.why != nil && now.Sub(o.last) < maxRetry+pauseAccount
}

// err returns the error of an e-mail that the outage keeps from being sent.
func (o outage) err() error {
	if o.why.throttled() || errors.Is(o.why, errBusy) {
		return &postponed{o}
	}
	return o.why
}

// postponed is the error of an e-mail that has not failed, but has to wait for the server.
type postponed struct{ outage }

func (p *postponed) Error() string { return p.why.Error() }
func (p *postponed) Unwrap() error { return p.why }

// retryAfter returns when the e-mail is tried again: after a quarter of the time that it has waited in this outage.
// Each attempt of a late e-mail is an event of its conversation, so they must become rare.
func (p *postponed) retryAfter(now, requested time.Time) time.Duration {
	waited := min(now.Sub(p.since), now.Sub(requested))
	return min(max(waited/4, p.until.Sub(now), pauseThrottled), maxRetry)
}

// down returns the error of e-mails during a pause, and otherwise nil.
func (x *server) down(now time.Time) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	if now.Before(x.mu.outage.until) {
		return x.mu.outage.err()
	}
	return nil
}

// pause leaves the server alone for a while, and returns the error of the e-mail that has met f.
// recipient is the address that has met a rate limit, or empty.
func (x *server) pause(now time.Time, f *failure, recipient string) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	o := outage{why: f, since: now, last: now, recipient: recipient}
	if before := x.mu.outage; before.current(now) && before.why.throttled() == f.throttled() {
		o.since = before.since
		if before.recipient != recipient {
			o.recipient = ""
		}
	}
	switch lasted := now.Sub(o.since); {
	case f.ofAccount():
		o.until = now.Add(pauseAccount)
	case !f.throttled():
		o.until = now.Add(pauseAfter)
	case o.recipient != "" && lasted >= warnAfter: // the limit may be that of this mailbox
		x.mu.outage.last = now
		return f
	case lasted >= briefFor:
		o.until = now.Add(pauseThrottled)
	default:
		wait := min(max(lasted, minBriefPause), maxBriefPause)
		o.until = now.Add(backoff.Jitter(wait, x.mu.dice.Int64N)) // so that no node is always the first to come back
		o.brief = true
	}
	if f.tooManyConnections() {
		x.mu.serialUntil = now.Add(serialFor)
	}
	x.mu.outage = o
	x.mu.outage.why = f.withoutRecipient(x.account) // the conversations of other customers show this error too
	return o.err()
}

// resume ends the outage.
func (x *server) resume() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mu.outage = outage{}
}

// hurry ends the pause. A server that has asked to wait is still left alone for a moment, because thousands of e-mails
// can be hurried at once.
func (x *server) hurry() {
	x.mu.Lock()
	defer x.mu.Unlock()
	o := &x.mu.outage
	o.until = time.Time{}
	if o.why != nil && o.why.throttled() {
		o.until = o.last.Add(minBriefPause)
	}
}

// inTurn calls attempt after the end of a brief pause, or when ctx ends. E-mails get their turns in the order in which
// they have come. During an outage they try the server one at a time.
func (s *Sender) inTurn(ctx context.Context, inbox id.ID, attempt func() (event.Message, error)) (event.Message, error) {
	x := s.lastServer(inbox)
	if x == nil {
		return attempt()
	}
	select {
	case x.turn <- struct{}{}:
	case <-ctx.Done():
		return attempt()
	}
	x.mu.Lock()
	o, serialUntil := x.mu.outage, x.mu.serialUntil
	x.mu.Unlock()
	if o.why == nil && !s.Now().Before(serialUntil) {
		<-x.turn
		return attempt()
	}
	defer func() { <-x.turn }()
	if o.brief {
		backoff.Sleep(ctx, o.until.Sub(s.Now()))
	}
	return attempt()
}
