package org_test

import (
	"errors"
	"testing"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/cfg"
	"parley/engine/rules"
	"parley/engine/stage"
	"parley/engine/synthetic"
)

func TestOnlyMarkedObjectsNameAMarkedQueue(t *testing.T) {
	marked := synthetic.ProbeQueue.Bytes()
	inbox := func(self []byte, change func(*centre.Inbox)) *cfg.Command {
		i := anInbox()
		i.Id, i.Name = self, "Other"
		change(i)
		return put(i)
	}
	for name, command := range map[string]func(self []byte) *cfg.Command{
		"inbox": func(self []byte) *cfg.Command {
			return inbox(self, func(i *centre.Inbox) { i.Queue = marked })
		},
		"topic": func(self []byte) *cfg.Command {
			return inbox(self, func(i *centre.Inbox) { i.Topics = []*centre.Topic{{Name: "Refund", Queue: marked}} })
		},
		"fallback": func(self []byte) *cfg.Command {
			return put(&centre.Queue{Id: self, Name: "Other", Pool: pool.Bytes(), Fallback: marked})
		},
		"overflow": func(self []byte) *cfg.Command {
			steps := []*centre.OverflowStep{{Queue: marked, AfterMs: 60_000}}
			return put(&centre.Queue{Id: self, Name: "Other", Pool: pool.Bytes(), Overflow: steps})
		},
		"transfer": func(self []byte) *cfg.Command {
			r := aRule(1)
			r.Id, r.Actions = self, []*act.Action{{Do: act.Do_TRANSFER, Id: marked}}
			return putRule(r)
		},
		"condition": func(self []byte) *cfg.Command {
			r, queue := aRule(1), id.Format(id.Queue, synthetic.ProbeQueue)
			r.Id, r.All = self, []*rules.Condition{{Field: "queue", Op: "is", Value: queue}}
			return putRule(r)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := seeded(t)
			queue := &centre.Queue{Id: marked, Name: "Probe", Pool: pool.Bytes()}
			if _, err := s.Command(event.System, put(queue)); err != nil {
				t.Fatal(err)
			}
			if _, err := s.Command(event.System, command(stage.ID(700).Bytes())); !errors.Is(err, entity.ErrInvalid) {
				t.Errorf("an object of the centre: %v", err)
			}
			if _, err := s.Command(event.System, command(id.ForLoadTest(false, 1, 700).Bytes())); err != nil {
				t.Errorf("an object of a load test: %v", err)
			}
		})
	}
}
