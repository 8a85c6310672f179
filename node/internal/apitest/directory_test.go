package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// hire adds agents with the names "Temp 000" and so on. Those with an even number serve the queue.
func (h *testCentre) hire(n int, queue string) (ids []string) {
	admin := h.agent(3)
	for i := range n {
		a := protocol.AgentConfig{Name: fmt.Sprintf("Temp %03d", i), Login: fmt.Sprint("temp", i), Role: "agent"}
		if i%2 == 0 {
			a.Queues = []protocol.Member{{Queue: queue}}
		}
		ids = append(ids, done[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: a}).ID)
		h.pass(20 * time.Millisecond)
	}
	return ids
}

func (h *testCentre) shortPage(person int) (*wsClient, protocol.HelloOK) {
	l, _, err := h.dial("")
	h.ok(err)
	return l, done[protocol.HelloOK](l, "hello", protocol.Hello{Role: "agent", Token: h.token(person), Short: true})
}

// pushesOf returns the bodies of one kind of push that a client has received.
func pushesOf[T any](l *wsClient, ev string) (bodies []T) {
	got, _ := l.received()
	for _, f := range got {
		if f.Ev == ev {
			var body T
			l.h.ok(json.Unmarshal(f.Body, &body))
			bodies = append(bodies, body)
		}
	}
	return bodies
}

func namesOf(agents []protocol.Colleague) (names []string) {
	for _, a := range agents {
		names = append(names, a.Name)
	}
	return names
}

func TestTheShortFormHasABoundedNumberOfAgents(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, hello := h.shortPage(0)
		whole := done[protocol.ConfigOK](marta, "config", protocol.Empty{})
		small := done[protocol.ShortConfigOK](marta, "short_config", protocol.ShortConfig{})
		if c := hello.Centre; len(c.Agents) > 0 || len(c.Queues) != len(whole.Queues) || c.AgentCount != len(whole.Agents) || c.Name != whole.Settings.Name {
			t.Errorf("hello has %+v", c)
		}
		if c := small.Config; c.MoreAgents || len(c.Agents) != len(whole.Agents) || len(c.Centre.Queues) != len(whole.Queues) || len(c.Labels) != len(whole.Labels) {
			t.Errorf("a small centre: %+v", c)
		}
		h.changeQueue("Sales", func(q *protocol.Queue) { q.ReplyMS = new(int64(10_000)) })
		if again := done[protocol.ShortConfigOK](marta, "short_config", protocol.ShortConfig{ETag: small.ETag}); again.Config != nil || again.Changes != nil || again.ETag != small.ETag {
			t.Errorf("after a change that the console does not show: %+v", again)
		}

		self := small.Config.Agents[slices.IndexFunc(small.Config.Agents, func(a protocol.Colleague) bool { return a.ID == hello.Self.ID })]
		h.hire(200, self.Queues[0])
		large := done[protocol.ShortConfigOK](marta, "short_config", protocol.ShortConfig{}).Config
		names := namesOf(large.Agents)
		if !large.MoreAgents || len(names) != 51 || !slices.Contains(names, self.Name) || !slices.Contains(names, "Temp 010") || slices.Contains(names, "Temp 011") {
			t.Errorf("a large centre: %v, more %v", names, large.MoreAgents)
		}
	})
}

func TestShortConfigSendsOnlyTheChangedParts(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin, marta := h.agent(3), h.agent(0)
		whole := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		etag := done[protocol.ShortConfigOK](marta, "short_config", protocol.ShortConfig{}).ETag
		changes := func() (parts []string, values string) {
			ok := done[protocol.ShortConfigOK](marta, "short_config", protocol.ShortConfig{ETag: etag})
			for _, p := range ok.Changes {
				parts, values = append(parts, p.Field+p.IDEnding), values+fmt.Sprint(p.Value)
			}
			etag = ok.ETag
			return parts, values
		}
		h.changeQueue("Sales", func(q *protocol.Queue) { q.Name = "Orders" })
		if parts, values := changes(); fmt.Sprint(parts) != "[queues]" || !strings.Contains(values, "Orders") {
			t.Errorf("after a queue was renamed: %v %s", parts, values)
		}

		ids := h.hire(80, whole.Queues[0].ID)
		if parts, _ := changes(); len(parts) != 1+16 || parts[0] != "centre" {
			t.Errorf("after the list of agents became long: %v", parts)
		}
		done[protocol.VersionOK](admin, "put_agent",
			protocol.PutAgent{ID: ids[7], Name: "Renamed", Login: "temp7", Role: "agent"})
		if parts, values := changes(); fmt.Sprint(parts) != "[agents"+ids[7][len(ids[7])-1:]+"]" || !strings.Contains(values, "Renamed") {
			t.Errorf("after an agent was renamed: %v %s", parts, values)
		}
		if e := marta.call("short_config", protocol.ShortConfig{ETag: strings.Repeat("x", 2000)}).Error; e == nil || e.Details["field"] != "etag" {
			t.Errorf("a long etag: %v", e)
		}
	})
}

func TestAnArchivedQueueLeavesTheBoard(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin, _ := h.shortPage(3)
		queue := protocol.Queue{Name: "Seasonal", Pool: done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Pools[0].ID}
		queue.ID = done[protocol.VersionOK](admin, "put_queue", protocol.PutQueue{Queue: queue}).ID
		done[protocol.Empty](admin, "watch", protocol.Watch{View: "queues"})
		shown := func() bool {
			h.pass(5 * time.Second)
			pushes := pushesOf[protocol.QueuesPush](admin, "queues")
			last := pushes[len(pushes)-1]
			return !last.All || slices.ContainsFunc(last.Queues, func(q protocol.QueueRow) bool { return q.ID == queue.ID })
		}
		if !shown() {
			t.Fatal("the queue is not shown")
		}
		queue.Archived = new(true)
		done[protocol.VersionOK](admin, "put_queue", protocol.PutQueue{Queue: queue})
		if shown() {
			t.Error("the archived queue is shown")
		}
		if c := done[protocol.ShortConfigOK](admin, "short_config", protocol.ShortConfig{}).Config; !slices.Equal(c.Archived, []string{queue.ID}) {
			t.Errorf("archived: %v", c.Archived)
		}
	})
}

func TestWatchersOfTheShortFormGetOnlyChanges(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		config := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		ids := h.hire(3, config.Queues[0].ID)
		long := h.agent(2)
		short, _ := h.shortPage(2)
		menu, _ := h.shortPage(0)
		for _, l := range []*wsClient{long, short} {
			done[protocol.Empty](l, "watch", protocol.Watch{View: "queues"})
			done[protocol.Empty](l, "watch", protocol.Watch{View: "agents"})
		}
		done[protocol.Empty](menu, "watch", protocol.Watch{View: "agents", Agents: ids[1:]})
		h.pass(5 * time.Second)
		for _, i := range []int{0, 2} {
			done[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{ID: ids[i], Name: "Left",
				Login: fmt.Sprint("temp", i), Role: "agent", Deactivated: true})
		}
		h.changeQueue("Sales", func(q *protocol.Queue) { q.Name = "Orders" })
		h.pass(5 * time.Second)

		var gone []string
		for _, p := range pushesOf[protocol.AgentsPush](short, "agents")[1:] {
			if gone = append(gone, p.Gone...); p.All {
				t.Errorf("all agents are sent again: %+v", p)
			}
		}
		if len(gone) != 2 || !slices.Contains(gone, ids[0]) || !slices.Contains(gone, ids[2]) {
			t.Errorf("gone: %v", gone)
		}
		if !slices.ContainsFunc(pushesOf[protocol.AgentsPush](long, "agents")[1:], func(p protocol.AgentsPush) bool { return p.All && len(p.Agents) == len(config.Agents)+1 }) {
			t.Error("the default form does not have the remaining agents")
		}
		if p := pushesOf[protocol.AgentsPush](menu, "agents"); len(p) != 2 || len(p[0].Agents) != 2 || !p[0].All || len(p[1].Agents) > 0 || !slices.Equal(p[1].Gone, ids[2:]) {
			t.Errorf("a watcher of two agents gets %+v", p)
		}

		changes, whole := pushesOf[protocol.QueuesPush](short, "queues"), pushesOf[protocol.QueuesPush](long, "queues")
		first, last := changes[0], changes[len(changes)-1]
		if !first.All || len(first.Queues) != len(config.Queues) || last.All || len(last.Queues) != 1 || last.Queues[0].Name != "Orders" {
			t.Errorf("queues in the short form: first %+v, last %+v", first, last)
		}
		if last := whole[len(whole)-1]; last.All || len(last.Queues) != len(config.Queues) {
			t.Errorf("queues in the default form: %+v", last)
		}
	})
}
