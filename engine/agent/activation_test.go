package agent_test

import (
	"errors"
	"testing"
	"time"

	"parley/engine/agent"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/engine/stage"
)

// The entity never sees the agent deactivated. Only the count tells what has happened.
func TestADeactivationThatWasUndoneEndsWhatWasOpen(t *testing.T) {
	s := ready(t)
	must(t, s, event.Author{}, open(1, time.Hour))
	must(t, s, event.Agent(ana), subscribe(subscription(1, "https://push.example.com/a")))
	must(t, s, event.System, res(reserve(1, 100, care)))
	s.Config.Agents[ana].Deactivations++

	password := &agt.SetPassword{Encoded: "$argon2id$x", Keep: hash(1)}
	_, err := s.Command(event.Agent(ana), &agt.Command{Body: &agt.Command_SetPassword{SetPassword: password}})
	if !errors.Is(err, agent.ErrNotSignedIn) {
		t.Errorf("a new password before the wake-up: %v", err)
	}
	_, err = s.Command(event.Agent(ana), subscribe(subscription(1, "https://push.example.com/b")))
	if !errors.Is(err, entity.ErrForbidden) {
		t.Errorf("a push subscription before the wake-up: %v", err)
	}
	if out := must(t, s, event.System, renew(1, s.Now.Add(time.Hour), 2*time.Hour)); len(out.Events) > 0 {
		t.Errorf("a renewal before the wake-up: %v", out.Events)
	}

	out, v := s.Wake(), view(s)
	if len(out.Effects) != 1 || v.Presence != agt.Presence_OFFLINE || len(v.Tokens)+len(v.PushSubscriptions) > 0 {
		t.Errorf("effects %v, view %v", out.Effects, v)
	}
	if out := s.Wake(); len(out.Events) > 0 {
		t.Errorf("the next wake-up: %v", out.Events)
	}
	if err := s.Check(); err != nil {
		t.Error(err)
	}
}

func TestASignInAfterTheReactivationOutlivesALateWakeUp(t *testing.T) {
	s := ready(t)
	must(t, s, event.Author{}, open(1, time.Hour))
	s.Config.Agents[ana].Deactivations++
	must(t, s, event.Author{}, open(2, time.Hour))
	session := &agt.Connected{Session: stage.ID(2).Bytes(), TokenHash: hash(2)}
	must(t, s, event.Agent(ana), &agt.Command{Body: &agt.Command_Connected{Connected: session}})
	s.Wake()
	if has(s, 1) || !has(s, 2) || view(s).Presence != agt.Presence_ACCEPTING {
		t.Errorf("view %v", view(s))
	}
}

// A token of cluster version 5 does not say whether it is older than the agent's last deactivation.
func TestAnUpgradeSignsNobodyOut(t *testing.T) {
	s := ready(t)
	s.Config.Agents[ana].Deactivations = 2
	s.Version = 5
	must(t, s, event.System, open(1, time.Hour))
	s.Version = entity.Version
	if out := s.Wake(); len(out.Events) > 0 {
		t.Errorf("after the upgrade: %v", out.Events)
	}
	must(t, s, event.System, renew(1, s.Now.Add(time.Hour), 2*time.Hour))
	s.Config.Agents[ana].Deactivations++
	s.Wake()
	if has(s, 1) {
		t.Error("a renewed token has outlived a deactivation")
	}
}
