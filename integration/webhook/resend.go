package webhook

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/rsd"
	hooks "parley/engine/webhook"
	"parley/index/eventstream"
)

// Bounds of one step of a resending.
const (
	stepEvents   = 256             // that are read and not yet sent
	stepRequests = 16              // at a time
	stepFor      = 5 * time.Second // after which it begins no further request, so that its progress is stored and shown
)

// ResendHandler returns the handler of the steps that engine/resending requests.
func (s *Sender) ResendHandler() actors.Handler {
	return actors.Handler{
		Kind: id.ResendStep, Command: func() event.Message { return &rsd.Run{} }, Do: s.resendStep,
		Retry: actors.RetryPolicy{Timeout: 2 * time.Minute, First: 250 * time.Millisecond, Most: 10 * time.Second, Deadline: retryFor},
	}
}

// resendStep reads further events of a run and sends as many as it can. A failure of the receiver is part of the result, which has the
// events that are left.
func (s *Sender) resendStep(ctx context.Context, _ id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	run, config := e.Body.(*rsd.Run), s.Backend.Config()
	to := config.Integrations[e.Target.ID]
	step := &rsd.Step{Status: rsd.Status_RUNNING, Progress: &rsd.Progress{}}
	if run.Progress != nil {
		step.Progress = event.Clone(run.Progress)
	}
	switch {
	case to == nil: // this node's copy of the configuration is older than that of the last leader
		return nil, actors.ErrBusy
	case !to.Active():
		step.Status = rsd.Status_CANCELLED
		return step, nil
	}
	switch err := s.readUnsent(ctx, run, to.GetWebhook(), step.Progress); {
	case errors.Is(err, eventstream.ErrExpired):
		step.Status = rsd.Status_EXPIRED
		return step, nil
	case err != nil && len(step.Progress.Unsent) == 0:
		return nil, err
	}
	refused, accepted := s.sendUnsent(ctx, to, step)
	now := s.opts.Now()
	refused = slices.DeleteFunc(refused, func(u *rsd.Unsent) bool { return now.Sub(time.UnixMilli(u.RefusedAt)).Abs() < refusalEvery })
	if len(refused) > 0 && (accepted || s.probe(ctx, run, to, step.Progress)) {
		countRefusals(step, refused, now)
	}
	if step.Progress.AllRead && len(step.Progress.Unsent) == 0 {
		step.Status = rsd.Status_DONE
	}
	return step, ctx.Err()
}

// readUnsent adds the next events of a run to its progress. Errors: those of the package eventstream.
func (s *Sender) readUnsent(ctx context.Context, run *rsd.Run, w *centre.Webhook, p *rsd.Progress) error {
	if p.AllRead || len(p.Unsent) >= stepEvents {
		return nil
	}
	cursor, err := eventstream.ParseCursor(p.Cursor)
	if p.Cursor == "" {
		var oldest time.Time
		if cursor, oldest, err = eventstream.Start(ctx, s.Backend, time.UnixMilli(run.Since)); oldest.UnixMilli() > run.Since {
			err = eventstream.ErrExpired
		}
	}
	if err != nil {
		return err
	}
	page, err := eventstream.Read(ctx, s.Backend, cursor, stepEvents-len(p.Unsent), func(e *event.Event) bool { return inRun(run, w, e) })
	if err != nil {
		return err
	}
	for _, e := range page.Events {
		p.Unsent = append(p.Unsent, unsentOf(&e))
		p.Reached = max(p.Reached, e.At.UnixMilli())
	}
	p.Cursor, p.AllRead = page.Cursor(len(page.Events)).String(), !page.More && !page.Partial
	if page.Partial {
		return eventstream.ErrPartial
	}
	return nil
}

// inRun reports whether a run sends an event.
func inRun(run *rsd.Run, w *centre.Webhook, e *event.Event) bool {
	return e.At.UnixMilli() >= run.Since && e.At.UnixMilli() <= run.Until && hooks.Wants(w, e)
}

func unsentOf(e *eventstream.Event) *rsd.Unsent {
	return &rsd.Unsent{Kind: uint32(e.Source.Kind), Id: e.Source.ID.Bytes(), Seq: e.Seq}
}

func sourceOf(u *rsd.Unsent) id.Ref { return id.Ref{Kind: id.Kind(u.Kind), ID: id.FromBytes(u.Id)} }

// resend posts one event, and reports whether the receiver has accepted a request. An event that programs do not get, such as one that was
// erased, succeeds without one.
//
// Errors: *Failure, and those of the backend.
func (s *Sender) resend(ctx context.Context, to *centre.Integration, u *rsd.Unsent) (accepted bool, _ error) {
	h, _, err := s.read(ctx, to, sourceOf(u), u.Seq)
	if err != nil || h == nil {
		return false, err
	}
	_, err = s.Post(ctx, to, sourceOf(u), h)
	return err == nil, err
}

// sendUnsent sends the events of a step, those of one entity in order. Entities that have failed come last in the next step. It returns
// the events that the receiver has refused, and whether it has accepted any.
func (s *Sender) sendUnsent(ctx context.Context, to *centre.Integration, step *rsd.Step) (refused []*rsd.Unsent, accepted bool) {
	var sources []id.Ref
	unsent := map[id.Ref][]*rsd.Unsent{}
	for _, u := range step.Progress.Unsent {
		source := sourceOf(u)
		if unsent[source] = append(unsent[source], u); len(unsent[source]) == 1 {
			sources = append(sources, source)
		}
	}
	sent, errs, last := make([]int, len(sources)), make([]error, len(sources)), make([]*rsd.Unsent, len(sources))
	slots, end := make(chan struct{}, stepRequests), s.opts.Now().Add(stepFor)
	var sending sync.WaitGroup
	for n, source := range sources {
		slots <- struct{}{}
		sending.Go(func() {
			defer func() { <-slots }()
			for events := unsent[source]; sent[n] < len(events) && s.opts.Now().Before(end); sent[n]++ {
				var ok bool
				if ok, errs[n] = s.resend(ctx, to, events[sent[n]]); errs[n] != nil {
					return
				}
				if ok {
					last[n] = events[sent[n]]
				}
			}
		})
	}
	sending.Wait()
	var untried, failed []*rsd.Unsent
	for n, source := range sources {
		step.Sent += uint32(sent[n])
		if last[n] != nil {
			step.Progress.Accepted, accepted = last[n], true
		}
		if errs[n] == nil {
			untried = append(untried, unsent[source][sent[n]:]...)
			continue
		}
		failed, step.Error = append(failed, unsent[source][sent[n]:]...), errs[n].Error()
		if f := failureOf(errs[n]); f != nil {
			if isRefusal(f.Attempt.Status) {
				refused = append(refused, unsent[source][sent[n]])
			}
			if step.WaitMs = max(step.WaitMs, f.RetryAfter.Milliseconds()); f.Attempt.Status == http.StatusGone {
				s.stop(to, stoppedGone)
			}
		}
	}
	step.Progress.Unsent = append(untried, failed...)
	return refused, accepted
}
