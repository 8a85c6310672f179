package agent_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/engine/routing"
	"parley/engine/stage"
)

func endWrapUp(conversation uint64) *agt.Command {
	return &agt.Command{Body: &agt.Command_EndWrapUp{EndWrapUp: &agt.EndWrapUp{Conversation: stage.ID(conversation).Bytes()}}}
}

// finish lets the agent accept and end a conversation of the queue care.
func finish(t *testing.T, s *stage.Stage, r, conversation uint64) {
	t.Helper()
	must(t, s, event.System, res(reserve(r, conversation, care)))
	must(t, s, talk, confirm(r))
	must(t, s, talk, release(r, agt.ReleaseWhy_ENDED))
}

// withWrapUp returns an agent with a limit of 1, whose queue has a wrap-up of 10 minutes.
func withWrapUp(t *testing.T) *stage.Stage {
	s := ready(t)
	s.Config.Settings.Limit, s.Config.Queues[care].WrapUpMs = 1, 600_000
	return s
}

func wantObstacle(t *testing.T, s *stage.Stage, want routing.Reason) {
	t.Helper()
	c := s.Machine.(*agent.Machine).Candidate(ana, s.Config)
	if got := c.Obstacle(care, false); got != want {
		t.Errorf("obstacle %s, want %s", got, want)
	}
	if err := s.Check(); err != nil {
		t.Error(err)
	}
}

func TestWrapUpKeepsTheCapacityUntilItEnds(t *testing.T) {
	for name, end := range map[string]func(t *testing.T, s *stage.Stage) (told int){
		"the time is over": func(t *testing.T, s *stage.Stage) int {
			s.Advance(10*time.Minute - time.Millisecond)
			if out := s.Wake(); len(out.Events) > 0 {
				t.Errorf("too early: %v", out.Events)
			}
			s.Advance(time.Millisecond)
			if !s.Machine.Wake().Equal(s.Now) {
				t.Errorf("wakes at %s", s.Machine.Wake())
			}
			return len(notifiedConversations(s.Wake()))
		},
		"the agent is done": func(t *testing.T, s *stage.Stage) int {
			return len(notifiedConversations(must(t, s, event.Agent(ana), endWrapUp(100))))
		},
		"the setting is removed": func(_ *testing.T, s *stage.Stage) int {
			s.Config.Queues[care].WrapUpMs = 0
			return len(notifiedConversations(s.Wake()))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := withWrapUp(t)
			finish(t, s, 1, 100)
			wantObstacle(t, s, routing.Reason_WRAP_UP)
			if _, err := s.Command(event.System, res(reserve(2, 101, care))); !errors.Is(err, agent.ErrFull) {
				t.Errorf("a reservation during the wrap-up: %v", err)
			}
			wantTold(t, must(t, s, talk, expect(102, time.Hour)))
			if told := end(t, s); told != 1 {
				t.Errorf("%d waiting conversations were told that the agent has capacity", told)
			}
			wantObstacle(t, s, routing.Reason_REASON_UNSET)
			if v := view(s); v.Workload != 0 || v.IdleSince != s.Now.UnixMilli() || !s.Machine.Wake().IsZero() {
				t.Errorf("afterwards: %v", v)
			}
			if out := must(t, s, event.Agent(ana), endWrapUp(100)); len(out.Events) > 0 {
				t.Errorf("ended twice: %v", out.Events)
			}
		})
	}
}

func TestAReopenedConversationGetsTheCapacityOfItsWrapUp(t *testing.T) {
	s := withWrapUp(t)
	finish(t, s, 1, 100)
	must(t, s, talk, res(reserve(2, 100, care)))
	if v := view(s); v.Workload != 1 || len(v.WrapUps) != 0 {
		t.Errorf("%v", v)
	}
	wantObstacle(t, s, routing.Reason_NO_ROOM)
}

func TestOnlyAnEndedChatHasAWrapUp(t *testing.T) {
	for _, tt := range []struct {
		name                           string
		ticket, offer, guest, signsOut bool
		why                            agt.ReleaseWhy
	}{
		{name: "parked", why: agt.ReleaseWhy_PARKED},
		{name: "transferred", why: agt.ReleaseWhy_MOVED},
		{name: "ticket", ticket: true, why: agt.ReleaseWhy_ENDED},
		{name: "only offered", offer: true, why: agt.ReleaseWhy_ENDED},
		{name: "taking part", guest: true, why: agt.ReleaseWhy_ENDED},
		{name: "signed out", signsOut: true, why: agt.ReleaseWhy_ENDED},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s, r := withWrapUp(t), reserve(1, 100, care)
			if r.Ticket = tt.ticket; tt.guest {
				r.Ask = agt.Ask_TAKE_PART
			}
			must(t, s, talk, res(r))
			if !tt.offer {
				must(t, s, talk, confirm(1))
			}
			if tt.signsOut {
				must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{All: true}}})
			}
			must(t, s, talk, release(1, tt.why))
			if v := view(s); v.Workload != 0 || len(v.WrapUps) != 0 {
				t.Errorf("%v", v)
			}
		})
	}
}
