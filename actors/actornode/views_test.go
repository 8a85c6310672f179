package actornode_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
)

// viewRecorder is a subscriber that records views with their times.
type viewRecorder struct {
	mu    sync.Mutex
	views []event.Message
	at    []time.Time
	marks []actors.Volatile
	lost  error
}

func (g *viewRecorder) Opened(event.Message) {}
func (g *viewRecorder) Events([]event.Event) {}
func (g *viewRecorder) Volatile(v actors.Volatile) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.marks = append(g.marks, v)
}

func (g *viewRecorder) View(v event.Message) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.views, g.at = append(g.views, v), append(g.at, time.Now())
}

func (g *viewRecorder) Lost(err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.lost = err
}

// took returns the views since the last call. It fails the test if two of them came within less than every.
func (g *viewRecorder) took(t *testing.T, every time.Duration) []event.Message {
	t.Helper()
	g.mu.Lock()
	defer g.mu.Unlock()
	for i := 1; i < len(g.at); i++ {
		if d := g.at[i].Sub(g.at[i-1]); d < every {
			t.Errorf("view %d came %v after the one before", i, d)
		}
	}
	views := g.views
	g.views, g.at = nil, nil
	return views
}

// Subscribers get the view of an agent at most four times a second, however fast its state changes. The last one is up to
// date.
func TestAgentViewsAreCoalesced(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		s.accepting(0)
		a := id.Ref{Kind: id.Agent, ID: agentID(0)}
		g := &viewRecorder{}
		defer s.node.Subscribe(a, g)()
		time.Sleep(time.Second)
		g.took(t, 0)
		for range 100 {
			s.presents(0, agt.Presence_NOT_ACCEPTING, "")
			s.presents(0, agt.Presence_ACCEPTING, "")
			time.Sleep(20 * time.Millisecond)
		}
		s.presents(0, agt.Presence_BREAK, "lunch")
		time.Sleep(time.Second)
		views := g.took(t, 250*time.Millisecond)
		if n := len(views); n < 8 || n > 10 { // of two seconds, and the last one
			t.Errorf("%d views", n)
		}
		last := views[len(views)-1].(*agt.View)
		want(t, "the last one", last.Presence, agt.Presence_BREAK)
		want(t, "its version", last.Version, s.agent(0).Version)
		time.Sleep(10 * time.Second)
		if n := len(g.took(t, 0)); n > 1 { // no gateway lists the session, so it ends
			t.Errorf("%d views of nothing", n)
		}
	})
}

// Subscribers get the view of a queue every 1.5 s at most, and only if it changed.
func TestQueueDigestsAreCoalesced(t *testing.T) {
	centreBubble(t, 0, func(s *testCentre) {
		g := &viewRecorder{}
		defer s.node.Subscribe(id.Ref{Kind: id.Queue, ID: s.queue}, g)()
		s.begin(0) // the queue learns that it has no agents, and publishes that at once
		time.Sleep(2 * time.Second)
		g.took(t, 0)
		for n := range 24 {
			s.begin(n + 1)
			time.Sleep(400 * time.Millisecond)
		}
		time.Sleep(2 * time.Second)
		views := g.took(t, 1500*time.Millisecond)
		if n := len(views); n < 7 || n > 8 {
			t.Errorf("%d digests in 10 s", n)
		}
		last := views[len(views)-1].(*que.Digest)
		want(t, "waiting", last.Waiting, 25)
		want(t, "listed", len(last.First), 20)
		time.Sleep(20 * time.Second)
		want(t, "digests of nothing", len(g.took(t, 0)), 0)
	})
}

// A view that cannot be made is not tried again and again. It is sent when the entity is released from quarantine.
func TestViewOfAQuarantinedEntity(t *testing.T) {
	agents := func(o *actornode.Options) {
		shown := fakeType(id.Agent, 4)
		shown.ViewEvery = 250 * time.Millisecond
		o.Types = []entity.Type{shown, fakeType(id.Org, 1)}
	}
	bubble(t, agents, func(r *rig) {
		a := ref(id.Agent, 1)
		r.reply(a, "add one")
		g := &viewRecorder{}
		defer r.node.Subscribe(a, g)()
		time.Sleep(time.Second)
		r.reply(a, "add two")
		synctest.Wait()         // otherwise both events may share a view
		r.reply(a, "add three") // its view is put off by 250 ms
		for range 3 {
			r.reply(a, "panic")
		}
		time.Sleep(time.Minute)
		if n := r.metric("parley_view_failures_total"); n < 1 || n > 3 {
			t.Errorf("%v failures", n)
		}
		g.took(t, 250*time.Millisecond)
		late := &viewRecorder{}
		defer r.node.Subscribe(a, late)()
		time.Sleep(time.Second)
		late.mu.Lock()
		want(t, "a new follower is told", late.lost, error(actors.ErrQuarantined))
		late.mu.Unlock()
		r.node.ReleaseLocal(a)
		time.Sleep(time.Second)
		views := g.took(t, 0)
		if len(views) != 1 || views[0].(*textMessage).text != "one|two|three" {
			t.Errorf("shown %v", views)
		}
	})
}
