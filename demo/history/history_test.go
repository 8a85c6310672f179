package history_test

import (
	"crypto/sha256"
	"maps"
	"testing"
	"time"

	"parley/demo"
	"parley/demo/history"
	"parley/engine/agent"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/org"
	"parley/engine/report"
)

const week = 7 * 24 * time.Hour

func derive(purpose string, value []byte) id.ID {
	sum := sha256.Sum256(append([]byte(purpose), value...))
	return id.FromBytes(sum[:16])
}

func TestTheHistoryBeginsOnTheMondayOfTheWeekBeforeLast(t *testing.T) {
	for _, until := range []string{"2027-01-04T00:00:00Z", "2027-01-10T23:59:59Z", "2027-01-11T01:00:00+02:00"} {
		at, _ := time.Parse(time.RFC3339, until)
		if got := history.Begin(at).Format(time.RFC3339); got != "2026-12-21T00:00:00Z" {
			t.Errorf("until %s it begins %s", until, got)
		}
	}
}

// The history looks like that of a real centre, and leaves no work behind, at whatever time the demo starts. Last week
// is always the same.
func TestHistory(t *testing.T) {
	var lastWeek map[report.Kind]int
	for _, start := range []string{"2027-01-04T10:40:00Z", "2027-01-10T00:05:00Z", "2025-06-11T19:17:31.5+02:00"} {
		t.Run(start, func(t *testing.T) {
			until, _ := time.Parse(time.RFC3339, start)
			h, err := history.Make(history.Options{Until: until, Shards: 10, Derive: derive})
			if err != nil {
				t.Fatal(err)
			}
			checkNoWorkIsLeft(t, h, until)
			counts := measure(h, history.Begin(until).Add(week))
			t.Log(counts)
			started, abandoned := counts[report.Kind_STARTED], counts[report.Kind_ABANDONED]
			if started < 800 || counts[report.Kind_RATED] < started/4 || abandoned < started/50 || abandoned > started/8 {
				t.Errorf("last week has %v", counts)
			}
			if lastWeek != nil && !maps.Equal(counts, lastWeek) {
				t.Errorf("last week has %v, and at another start %v", counts, lastWeek)
			}
			lastWeek = counts
		})
	}
}

func checkNoWorkIsLeft(t *testing.T, h history.History, until time.Time) {
	t.Helper()
	config, agents := org.New(), 0
	for _, e := range h.Setup[len(h.Setup)-1].Events {
		config.Evolve(&e)
	}
	c := config.Config()
	if shop := c.Inbox(demo.ShopInbox); len(c.Form(shop))+len(shop.Topics) > 0 {
		t.Errorf("the shop has a form: %v", shop)
	}
	for _, l := range h.Logs {
		if last := l.Events[len(l.Events)-1].At; last.After(until) {
			t.Fatalf("%v has an event at %v", l.Ref, last)
		}
		switch l.Ref.Kind {
		case id.Agent:
			agents++
			m := agent.New()
			for i := range l.Events {
				m.Evolve(&l.Events[i])
			}
			v := m.View(l.Ref.ID, config.Config())
			if len(v.Mentions) > 0 {
				t.Errorf("an agent has the notices %v", v.Mentions)
			}
			if v.Presence != agt.Presence_OFFLINE || v.Workload != 0 {
				t.Errorf("an agent is %v with %d conversations", v.Presence, v.Workload)
			}
		case id.Conversation:
			m := conversation.New()
			for i := range l.Events {
				m.Evolve(&l.Events[i])
			}
			if v := m.View(); !conversation.Ended(v) {
				t.Errorf("a conversation is %v", v.Status)
			}
		}
	}
	if agents != 8 {
		t.Errorf("%d agents have worked", agents)
	}
}

// measure counts the measurements of one week.
func measure(h history.History, monday time.Time) map[report.Kind]int {
	counts := map[report.Kind]int{}
	for _, l := range h.Logs {
		p, started := &report.Progress{}, false
		for i := range l.Events {
			measured, _ := p.Apply(&l.Events[i])
			for _, m := range measured {
				if m.Kind == report.Kind_STARTED && started {
					continue // it replaces the first one, because a policy was chosen
				}
				started = true
				if at := time.UnixMilli(m.At); !at.Before(monday) && at.Before(monday.Add(week)) {
					counts[m.Kind]++
				}
			}
		}
	}
	return counts
}
