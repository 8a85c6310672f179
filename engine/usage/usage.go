// Package usage implements the entity that counts the tokens which an assistant uses in a day. It has the id of the assistant.
package usage

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/usg"
)

// ErrTokenLimit refuses a request of an assistant that has used its tokens for the day.
var ErrTokenLimit = entity.Refuse("token_limit", "the assistant has used its tokens for today")

// Of names the usage of an assistant.
func Of(bot id.ID) id.Ref { return id.Ref{Kind: id.Usage, ID: bot} }

// Type describes the entity to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Usage,
		New:        func() entity.Machine { return &State{} },
		Command:    func() event.Message { return &usg.Command{} },
		Event:      func() event.Message { return &usg.Event{} },
		Reply:      func() event.Message { return &usg.Day{} },
		HeadEvery:  1,
		Since:      entity.SinceOf(&usg.Event{}, map[protoreflect.Name]uint32{"counted": 4}),
		Creates:    func(event.Message) bool { return false },
		Configured: func(c *centre.Config, i id.ID) bool { return c.Assistant(i) != nil },
		EmptyView:  func() event.Message { return &usg.Day{} },
		View:       func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).day() },
	}
}

// State is the last day on which tokens were counted, and the last failure. It implements entity.Machine.
type State struct {
	date     string
	tokens   int64
	failure  string
	failedAt int64
}

func (s *State) day() *usg.Day {
	return &usg.Day{Date: s.date, Tokens: s.tokens, Failure: s.failure, FailedAt: s.failedAt}
}

func (s *State) apply(day *usg.Day) {
	s.date, s.tokens = day.GetDate(), day.GetTokens()
	if day.GetFailure() != "" {
		s.failure, s.failedAt = day.Failure, day.FailedAt
	}
}

// On returns the tokens of a view on the day of a local time.
func On(view *usg.Day, local time.Time) int64 {
	if view.GetDate() != local.Format(time.DateOnly) {
		return 0
	}
	return view.Tokens
}

// Decide counts a request before it is sent, so that simultaneous ones cannot all pass the limit, and corrects the count afterwards.
//
// Errors: entity.ErrForbidden, entity.ErrUnknownCommand, ErrTokenLimit.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake || in.Answered != nil {
		return entity.Outcome{}, nil
	}
	if in.By != event.System {
		return entity.Outcome{}, entity.ErrForbidden
	}
	cmd, _ := in.Body.(*usg.Command)
	switch c := cmd.GetBody().(type) {
	case *usg.Command_Reserve:
		used := On(s.day(), env.LocalTime())
		if used >= env.Config.Assistant(env.Self.ID).TokenLimit() {
			return entity.Outcome{}, ErrTokenLimit
		}
		return counted(&usg.Day{Date: env.LocalTime().Format(time.DateOnly), Tokens: used + c.Reserve}), nil
	case *usg.Command_Correct:
		if c.Correct.GetDate() != s.date {
			return entity.Outcome{}, nil
		}
		return counted(&usg.Day{Date: s.date, Tokens: max(0, s.tokens+c.Correct.GetTokens()), Failure: c.Correct.GetFailure(), FailedAt: c.Correct.GetFailedAt()}), nil
	}
	return entity.Outcome{}, entity.ErrUnknownCommand
}

func counted(day *usg.Day) entity.Outcome {
	return entity.Outcome{Events: []entity.New{{Body: &usg.Event{Body: &usg.Event_Counted{Counted: day}}}}, Reply: day}
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, _ := e.Body.(*usg.Event)
	s.apply(body.GetCounted())
}

// Wake returns zero: the entity has no deadlines.
func (*State) Wake() time.Time { return time.Time{} }

// Dirty returns no rows: the head row has everything.
func (*State) Dirty() []entity.Row { return nil }

// Head encodes the state.
func (s *State) Head() []byte { return entity.EncodeRow(s.day()) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var day usg.Day
	err := day.UnmarshalVT(head)
	s.apply(&day)
	return err
}

// LoadRow returns an error: the entity has only its head row.
func (*State) LoadRow(rest, _ []byte, _ bool) error { return fmt.Errorf("usage: unknown row %q", rest) }
