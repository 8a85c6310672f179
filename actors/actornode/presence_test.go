package actornode_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// A client that is not listed for 10 s counts as disconnected, and then the grace period runs. After a crash nobody counts as
// disconnected who is listed again.
func TestPresence(t *testing.T) {
	centreBubble(t, 2, func(s *testCentre) {
		s.accepting(0)
		s.accepting(1)
		stop := s.beat(pair(id.Agent, agentID(0), key(9000)))
		time.Sleep(9 * time.Second)
		want(t, "silent for 9 s", s.agent(1).Connected, true)
		time.Sleep(3 * time.Second)
		want(t, "silent for 12 s", s.agent(1).Connected, false)
		want(t, "presence within the grace", s.agent(1).Presence, agt.Presence_ACCEPTING)
		time.Sleep(30 * time.Second)
		want(t, "presence after the grace", s.agent(1).Presence, agt.Presence_OFFLINE)
		want(t, "the listed one", s.agent(0).Connected, true)
		stop()
		s.kill()
		stop = s.beat(pair(id.Agent, agentID(0), key(9000)))
		time.Sleep(time.Minute)
		want(t, "listed after a crash", s.agent(0).Presence, agt.Presence_ACCEPTING)
		stop()
		s.kill()
		time.Sleep(time.Minute + time.Second)
		want(t, "not listed after a crash", s.agent(0).Presence, agt.Presence_OFFLINE)
	})
}

// freezer blocks everybody who reads the clock, like a machine on which all processes are paused.
type freezer struct{ until atomic.Int64 }

func (f *freezer) now() time.Time {
	time.Sleep(time.Until(time.Unix(0, f.until.Load())))
	return time.Now()
}

// A paused machine has received no lists of sessions. It does not take clients for disconnected because of that, after short
// and after long pauses.
func TestStandingStillIsNobodysSilence(t *testing.T) {
	for _, still := range []time.Duration{3 * time.Second, 5 * time.Second, 6 * time.Second, 7 * time.Second, 13 * time.Second} {
		for n := range 25 {
			lists, begins := time.Duration(n%5)*time.Second, time.Duration(n/5)*time.Second+200*time.Millisecond
			var machine freezer
			shopBubble(t, 1, func(o *actornode.Options) { realKinds(o); o.Now = machine.now }, func(s *testCentre) {
				s.accepting(0)
				time.Sleep(lists)
				for range 4 {
					s.node.Beat([]actors.SessionPair{pair(id.Agent, agentID(0), key(9000))})
					time.Sleep(5 * time.Second)
				}
				s.node.Beat([]actors.SessionPair{pair(id.Agent, agentID(0), key(9000))})
				time.Sleep(begins)
				machine.until.Store(time.Now().Add(still).UnixNano())
				time.Sleep(still + 100*time.Millisecond)
				want(t, fmt.Sprintf("connected after %s, %s behind a list, lists %s behind looks", still, begins, lists), s.agent(0).Connected, true)
			})
		}
	}
}

// panickingListener is a subscriber that panics in the goroutine that informs it.
type panickingListener struct{ recorder }

func (p *panickingListener) Events([]event.Event) { panic("poison") }

// The actor of a shard restarts after a panic, together with its entities. No acknowledged data is missing, nothing is stuck,
// and subscribers are told to subscribe again.
func TestShardRestarts(t *testing.T) {
	bubble(t, nil, func(r *rig) {
		a, b := fakeRef(1), fakeRef(2)
		r.reply(a, "add one")
		r.reply(a, "wake 5000")
		other := &recorder{}
		r.node.Subscribe(a, other)
		r.node.Subscribe(a, &panickingListener{})
		synctest.Wait()
		got := r.send(a, key(1), "send %d %s add two", id.Identity, b)
		time.Sleep(10 * time.Second)
		want(t, "restarts", r.metric("parley_actor_restarts_total") > 0, true)
		if s := show(<-got); s != "ok: told 1 two" && s != actors.ErrUnknown.Error() {
			t.Error(s)
		}
		want(t, "same key", show(<-r.send(a, key(1), "send %d %s add two", id.Identity, b)), "ok: told 1 two")
		want(t, "the effect is done once", r.view(b), "two")
		if v := r.view(a); !strings.HasPrefix(v, "one|due") || strings.Count(v, "woke") != 1 {
			t.Errorf("view %s", v)
		}
		want(t, "the other follower", other.lost, error(actors.ErrNotHere))
		want(t, "unfinished effects", r.metric("parley_effects"), 0)
	})
}
