package history_test

import (
	"slices"
	"testing"
	"time"

	"parley/bench/history"
	"parley/bench/people"
	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/org"
	"parley/engine/report"
)

func TestTheSizeOfALargeCentre(t *testing.T) {
	for _, c := range []struct {
		conversations, queues int
		span                  time.Duration
	}{
		{1, 2, 43200 * time.Millisecond},
		{2000, 20, 144 * time.Minute},
		{20_000, 200, 144 * time.Minute},
		{1_000_000, 200, 5 * 24 * time.Hour},
		{10_000_000, 200, 50 * 24 * time.Hour},
	} {
		large := history.LargeCentreFor(c.conversations)
		if span := large.Span(c.conversations); large.Queues != c.queues || span != c.span {
			t.Errorf("%d conversations have %d queues and take %v", c.conversations, large.Queues, span)
		}
	}
}

func configOf(t *testing.T, large history.LargeCentre) *centre.Config {
	t.Helper()
	m, end := org.New(), entity.Position{}
	for _, command := range slices.Concat(large.Commands()...) {
		in := entity.Input{By: event.System, Body: command}
		out, err := m.Decide(in, &entity.Env{ClusterVersion: entity.Version})
		if err != nil {
			t.Fatalf("%v: %v", command, err)
		}
		for i := range out.Events {
			var e event.Event
			end.Next(&e, &out.Events[i], &in, time.Time{})
			m.Evolve(&e)
		}
	}
	return m.Config()
}

// Every step of every dialogue is accepted by the rules, the newest conversations are not finished, and the reports
// have something of each kind to count.
func TestThePastIsWhatTheRulesDecide(t *testing.T) {
	corpus, err := people.Corpus("")
	if err != nil {
		t.Fatal(err)
	}
	p := &history.Past{
		Config: configOf(t, history.LargeCentre{Queues: 2}), Shards: id.DefaultShards, Corpus: corpus,
		Until: time.UnixMilli(1_764_000_000_000), Span: 30 * time.Hour, Count: 400,
	}
	statuses, numbers, measured := map[conv.Status]int{}, map[uint64]bool{}, map[report.Kind]int{}
	var tickets, labelled, withReason int
	for range p.Count {
		c, err := p.Next()
		if err != nil {
			t.Fatal(err)
		}
		s, progress := conversation.New(), &report.Progress{}
		for i := range c.Events {
			s.Evolve(&c.Events[i])
			out, _ := progress.Apply(&c.Events[i])
			for _, m := range out {
				measured[m.Kind]++
			}
		}
		if last := c.Events[len(c.Events)-1].At; last.After(p.Until.Add(history.PastMargin)) {
			t.Errorf("a conversation ends at %v", last)
		}
		v := s.View()
		statuses[v.Status]++
		numbers[c.Number] = true
		tickets += int(v.Kind)
		labelled += min(len(v.Labels), 1)
		withReason += min(len(v.Attributes), 1)
	}
	if statuses[conv.Status_NEW] != 2 || statuses[conv.Status_OPEN] != 2 || statuses[conv.Status_CLOSED] != p.Count-4 {
		t.Errorf("the statuses are %v", statuses)
	}
	if len(numbers) != p.Count || tickets < 20 || labelled < 200 || withReason < 300 {
		t.Errorf("%d numbers, %d tickets, %d with labels and %d with a reason",
			len(numbers), tickets, labelled, withReason)
	}
	for _, kind := range []report.Kind{
		report.Kind_ABANDONED, report.Kind_TRANSFERRED, report.Kind_RATED,
		report.Kind_FIRST_REPLY_TARGET, report.Kind_NEXT_REPLY_TARGET, report.Kind_RESOLUTION_TARGET,
	} {
		if measured[kind] < 5 {
			t.Errorf("%d of the kind %v", measured[kind], kind)
		}
	}
	if held := checkAgents(t, p); held != measured[report.Kind_HELD] {
		t.Errorf("agents had %d conversations, and the conversations say %d", held, measured[report.Kind_HELD])
	}
}

// checkAgents checks that each agent's time runs forward and ends offline. It returns how many conversations they had.
func checkAgents(t *testing.T, p *history.Past) (held int) {
	t.Helper()
	for log, err := range p.Agents() {
		if err != nil {
			t.Fatal(err)
		}
		m := agent.New()
		for i, e := range log.Events {
			m.Evolve(&e)
			if i > 0 && e.At.Before(log.Events[i-1].At) {
				t.Fatalf("an agent's event at %v follows one at %v", e.At, log.Events[i-1].At)
			}
			if e.Body.(*agt.Event).GetConfirmed() != nil {
				held++
			}
		}
		if v := m.View(log.Agent, p.Config); v.Presence != agt.Presence_OFFLINE || v.Workload != 0 {
			t.Errorf("an agent is %v with %d conversations", v.Presence, v.Workload)
		}
	}
	return held
}
