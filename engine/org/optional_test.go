package org_test

import (
	"errors"
	"testing"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

// If a command lacks an optional setting, which its sender may not know, the setting does not change. A missing setting of the
// first release gets its default.
func TestOptionalSettingsStayAsTheyAre(t *testing.T) {
	s := seeded(t)
	queue := func() *centre.Queue { return s.Machine.(*org.Machine).Config().Queue(sales) }
	for _, step := range []struct {
		name     string
		change   func(q *centre.Queue)
		given    []string
		pullOnly bool
		priority int32
	}{
		{"set", func(q *centre.Queue) { q.PullOnly, q.Priority = true, 7 }, []string{"pull_only"}, true, 7},
		{"not known to the sender", func(q *centre.Queue) { q.Name = "Shop" }, nil, true, 0},
		{"set to its zero", func(q *centre.Queue) {}, []string{"pull_only"}, false, 0},
		{"not known to the sender, not set", func(q *centre.Queue) { q.Priority = 3 }, nil, false, 3},
		{"a value counts without its name", func(q *centre.Queue) { q.PullOnly = true }, nil, true, 0},
	} {
		sent := aQueue()
		step.change(sent)
		was := sent.PullOnly
		c := put(sent)
		c.Given = step.given
		if _, err := s.Command(event.Agent(boss), c); err != nil {
			t.Fatalf("%s: %v", step.name, err)
		}
		if q := queue(); q.PullOnly != step.pullOnly || q.Priority != step.priority {
			t.Errorf("%s: pull_only %v, priority %d", step.name, q.PullOnly, q.Priority)
		}
		if sent.PullOnly != was {
			t.Errorf("%s: the command was changed", step.name)
		}
	}
	before := len(s.Log)
	if _, err := s.Command(event.Agent(boss), put(aQueue())); err != nil || len(s.Log) != before {
		t.Errorf("the same queue without the optional setting: %v, %d events", err, len(s.Log)-before)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}

// A setting can be changed only when every node knows it.
func TestSettingsWaitForTheClusterVersion(t *testing.T) {
	q, i := aQueue(), anInbox()
	q.PullOnly, i.Proactive = true, "Questions?"
	assistant := func(maxTokens int32, extraBody string) *cfg.Command {
		a := &centre.Assistant{Url: "https://model.test", Model: "m", MaxTokens: maxTokens, ExtraBody: extraBody}
		bot := &centre.Integration{Id: []byte("the id of a bot."), Name: "Ada", Kind: &centre.Integration_Bot{Bot: &centre.Bot{Assistant: a}}}
		return &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: bot}, Create: true}
	}
	unchecked := aMailbox()
	unchecked.Imap.CheckedBy = centre.CheckedByNone
	for _, tt := range []struct {
		name    string
		command *cfg.Command
		since   uint32
	}{
		{"pull_only", put(q), 3}, {"proactive", put(i), 2}, {"checked_by: none", put(unchecked), 8},
		{"assistant", assistant(0, ""), 4}, {"model.max_tokens", assistant(4096, ""), 5}, {"model.extra_body", assistant(0, `{"seed":1}`), 5},
	} {
		for version := uint32(1); version <= entity.Version; version++ {
			m := seeded(t).Machine
			_, err := m.Decide(entity.Input{By: event.System, Body: tt.command}, &entity.Env{ClusterVersion: version})
			if early := version < tt.since; early != errors.Is(err, entity.ErrClusterVersion) || !early && err != nil {
				t.Errorf("%s in version %d: %v", tt.name, version, err)
			}
		}
	}
}
