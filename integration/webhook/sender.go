// Package webhook sends events to other systems as Standard Webhooks. ../DESIGN.md has the decisions.
package webhook

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	hooks "parley/engine/webhook"
	"parley/gateway/protocol"
	"parley/internal/outgoing"
	"parley/service/backend"
	"parley/service/wire"
)

// Bounds of one request.
const (
	answerWithin = 15 * time.Second
	maxAnswer    = 16 << 10 // bytes that are read; the connection of a longer answer is closed
)

// Options configure a Sender. Client and Now have no default.
type Options struct {
	Client     *outgoing.Client
	Now        func() time.Time
	Logger     *slog.Logger          // nil: discarded
	Registerer prometheus.Registerer // nil: metrics are kept and not published
	// AskOthers returns the answers of the other nodes to a question, which they give with Sender.Answer; nil: there are none.
	AskOthers  func(ctx context.Context, question []byte) [][]byte
	MaxWaiting int // deliveries of one webhook on this node, beyond which it is disabled; 0 = 500,000
}

// Sender sends the signed requests of one node, and remembers the latest ones. It is safe for use from any goroutine.
type Sender struct {
	// Backend must be set before the first effect is executed. The node is created with the sender's handler, so New cannot take it.
	Backend backend.Backend

	opts    Options
	recent  recent
	metrics *metrics
}

// New returns a sender.
func New(o Options) *Sender {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	o.MaxWaiting = cmp.Or(o.MaxWaiting, 500_000)
	return &Sender{opts: o, metrics: newMetrics(o.Registerer)}
}

// Failure is the error of a request that its receiver has not accepted.
type Failure struct {
	Attempt    protocol.Attempt
	RetryAfter time.Duration // as the receiver has asked; 0 = it has not
	Err        error         // why there was no answer; nil if there was one
}

func (f *Failure) Error() string {
	if f.Err != nil {
		return f.Attempt.Error
	}
	return fmt.Sprintf("the answer was %d %s", f.Attempt.Status, http.StatusText(f.Attempt.Status))
}

func (f *Failure) Unwrap() error { return f.Err }

// read returns an event in the form in which it is sent, or nil if it is not sent, and its time.
func (s *Sender) read(ctx context.Context, to *centre.Integration, source id.Ref, seq uint64) (*protocol.Hook, time.Time, error) {
	events, err := s.Backend.History(ctx, actors.History{Target: source, After: seq - 1, Limit: 1})
	if err != nil {
		return nil, time.Time{}, err
	}
	if len(events) == 0 {
		return nil, time.Time{}, fmt.Errorf("webhook: %s has no event %d", source, seq)
	}
	if w := to.GetWebhook(); w != nil && !hooks.Wants(w, &events[0]) { // it was changed while the event waited
		return nil, time.Time{}, nil
	}
	events, err = backend.FillReferences(ctx, s.Backend, source.ID, events, backend.FullAccess)
	if err != nil {
		return nil, time.Time{}, err
	}
	var view event.Message
	if source.Kind != id.Agent { // after the event, so that it tells of every erasure that has begun since
		if view, err = s.Backend.View(ctx, source); err != nil {
			return nil, time.Time{}, err
		}
	}
	return wire.Hook(source, &events[0], view, s.Backend.Config()), events[0].At, nil
}

// Post sends a request about an entity to an integration, and records the attempt. Errors: *Failure.
func (s *Sender) Post(ctx context.Context, to *centre.Integration, about id.Ref, h *protocol.Hook) (*outgoing.Answer, error) {
	answer, attempt, err := s.post(ctx, to, about, h)
	s.record(to, attempt)
	return answer, err
}

func (s *Sender) post(ctx context.Context, to *centre.Integration, about id.Ref, h *protocol.Hook) (*outgoing.Answer, protocol.Attempt, error) {
	began := s.opts.Now()
	attempt := protocol.Attempt{At: began.UnixMilli(), ID: h.ID, Type: h.Type}
	if !about.ID.IsZero() {
		attempt.Of = about.String()
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	var answer *outgoing.Answer
	body, err := protocol.AppendJSON(nil, h)
	if err == nil {
		secrets := to.Secrets(backend.ValidSecretKeys(s.Backend, began), began)
		answer, err = s.opts.Client.Post(ctx, outgoing.Signed{URL: to.Url, ID: h.ID, Secrets: secrets, At: began, Body: body, Limit: maxAnswer})
	}
	attempt.TookMs = s.opts.Now().Sub(began).Milliseconds()
	if err != nil {
		attempt.Error = outgoing.Describe(err)
		return nil, attempt, &Failure{Attempt: attempt, Err: err}
	}
	if h.Type == protocol.HookTest { // it has nothing personal
		body = nil
	}
	attempt.OK, attempt.Status, attempt.Answer = answer.OK(), answer.Status, excerpt(answer.Body, body)
	if !answer.OK() {
		return answer, attempt, &Failure{Attempt: attempt, RetryAfter: answer.RetryAfter}
	}
	return answer, attempt, nil
}

// Test implements integrations.Hooks.
func (s *Sender) Test(ctx context.Context, to *centre.Integration, key id.ID) protocol.Attempt {
	h := &protocol.Hook{ID: "evt_" + key.String(), Type: protocol.HookTest, Timestamp: wire.HookTime(s.opts.Now()), Data: protocol.OfIntegration{ID: to.Ref().String()}}
	_, attempt, _ := s.post(ctx, to, id.Ref{}, h) // the attempt describes a failure
	s.record(to, attempt)
	return attempt
}

// failureOf returns the Failure in an error, or nil.
func failureOf(err error) *Failure {
	f, _ := errors.AsType[*Failure](err)
	return f
}
