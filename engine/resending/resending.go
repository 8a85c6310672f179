// Package resending keeps the progress of sending a webhook's events again. Its entity has the id of the webhook, and requests one step after
// the other from integration/webhook.
package resending

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/rsd"
)

// The schedule of steps that make no progress.
const (
	firstWait   = time.Second
	longestWait = 5 * time.Minute
	askedWait   = time.Hour // the longest that a receiver can ask for
	// GiveUpAfter is how long a run goes on while its receiver accepts nothing.
	GiveUpAfter = 24 * time.Hour
)

// Of returns the entity of a webhook.
func Of(webhook id.ID) id.Ref { return id.Ref{Kind: id.Resend, ID: webhook} }

// Type describes the entity to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Resend,
		New:        func() entity.Machine { return &State{run: &rsd.Run{}} },
		Command:    func() event.Message { return &rsd.Command{} },
		Event:      func() event.Message { return &rsd.Event{} },
		Reply:      func() event.Message { return &rsd.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(c *centre.Config, i id.ID) bool { return c.Integrations[i].IDKind() == id.Webhook },
		EmptyView:  func() event.Message { return &rsd.Run{} },
		View:       func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).run },
		Since:      entity.SinceOf(&rsd.Event{}, map[protoreflect.Name]uint32{"changed": 4}),
	}
}

// State implements entity.Machine.
type State struct {
	run *rsd.Run // it is replaced, and never changed
}

// Decide starts or cancels a run, or continues it. A new run replaces the present one. The service has checked the sender's permission.
//
// Errors: entity.ErrClusterVersion, entity.ErrUnknownCommand.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	next, now := event.Clone(s.run), env.Now.UnixMilli()
	running := next.Status == rsd.Status_RUNNING
	cmd, _ := in.Body.(*rsd.Command)
	switch {
	case env.ClusterVersion < centre.Integrations.Since:
		return entity.Outcome{}, entity.ErrClusterVersion
	case in.Wake:
		if next.NextAt == 0 || next.NextAt > now && !env.TooFar(next.NextAt, askedWait) {
			return entity.Outcome{}, nil
		}
		next.NextAt = 0
	case in.Answered != nil:
		if !running || in.Answered.Effect.Subject != id.FromBytes(next.Id) {
			return entity.Outcome{}, nil
		}
		advance(next, in.Answered, now)
	case cmd.GetStart() > 0:
		next = &rsd.Run{Id: env.NewID().Bytes(), Status: rsd.Status_RUNNING, Since: cmd.GetStart(), Until: now, ChangedAt: now}
	case !cmd.GetCancel():
		return entity.Outcome{}, entity.ErrUnknownCommand
	case !running:
		return entity.Outcome{}, nil
	default:
		next.Status, next.NextAt, next.ChangedAt = rsd.Status_CANCELLED, 0, now
	}
	out := entity.Outcome{Events: []entity.New{{Body: &rsd.Event{Body: &rsd.Event_Changed{Changed: next}}}}}
	if next.Status == rsd.Status_RUNNING && next.NextAt == 0 { // with a subject of its own, a run does not wait for the one that it replaces
		out.Effects = []entity.Send{{Target: id.Ref{Kind: id.ResendStep, ID: env.Self.ID}, Subject: id.FromBytes(next.Id), Body: next}}
	}
	return out, nil
}

// advance adds the result of a step to a run. The next step follows at once, unless this one has failed and the receiver has accepted nothing.
func advance(run *rsd.Run, a *entity.Answered, now int64) {
	var step rsd.Step
	if a.Code != "" || step.UnmarshalVT(a.Reply) != nil {
		run.Status, run.Error, run.ChangedAt = rsd.Status_FAILED, string(a.Code), now
		return
	}
	run.Status, run.Progress, run.Error = step.Status, step.Progress, step.Error
	run.Sent += uint64(step.Sent)
	run.GivenUp += uint64(step.GivenUp)
	wait := min(step.WaitMs, askedWait.Milliseconds())
	switch {
	case step.Sent > 0 || step.Refused > 0 || step.Error == "" || step.Status != rsd.Status_RUNNING:
		run.Failures, run.ChangedAt = 0, now
	case now-run.ChangedAt >= GiveUpAfter.Milliseconds():
		run.Status, run.ChangedAt = rsd.Status_FAILED, now
	default:
		wait = max(wait, min(longestWait, firstWait<<min(run.Failures, 20)).Milliseconds())
		run.Failures++
	}
	if run.Status == rsd.Status_RUNNING && wait > 0 {
		run.NextAt = now + wait
	}
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	if body, _ := e.Body.(*rsd.Event); body.GetChanged() != nil {
		s.run = body.GetChanged()
	}
}

// Wake returns the time of a step that waits.
func (s *State) Wake() time.Time {
	if s.run.NextAt == 0 {
		return time.Time{}
	}
	return time.UnixMilli(s.run.NextAt).UTC()
}

// Dirty returns nil, because the head row has everything.
func (*State) Dirty() []entity.Row { return nil }

// Head encodes the run.
func (s *State) Head() []byte { return entity.EncodeRow(s.run) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	if err := s.run.UnmarshalVT(head); err != nil {
		return fmt.Errorf("resending: head row: %w", err)
	}
	return nil
}

// LoadRow refuses every row.
func (*State) LoadRow(rest, _ []byte, _ bool) error {
	return fmt.Errorf("resending: unknown row %q", rest)
}
