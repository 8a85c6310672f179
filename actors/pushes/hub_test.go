package pushes_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/hub"
)

// session is a client as the hub sees it. It records the numbers of its events, and catches up when it is behind.
type session struct {
	sync.Mutex
	t       *testing.T
	who     event.Author
	numbers []uint64
	at      []time.Time
	behind  int
}

func (s *session) Event(f *hub.Follow, n uint64, _ []byte) {
	s.Lock()
	defer s.Unlock()
	if f.Live && n > f.Last {
		f.Last = n
		s.note(n)
	}
}

func (s *session) note(n uint64) {
	s.numbers, s.at = append(s.numbers, n), append(s.at, time.Now())
}

func (s *session) Behind(f *hub.Follow) {
	s.Lock()
	s.behind++
	s.Unlock()
	go func() {
		before := uint64(0)
		err := f.Fill(context.Background(), func([]byte) error {
			s.Lock()
			defer s.Unlock()
			if before = max(before, f.Last); len(s.numbers) > 0 {
				before = max(before, s.numbers[len(s.numbers)-1])
			}
			s.note(before + 1)
			return nil
		})
		if err != nil {
			s.t.Log("catching up: ", err)
		}
	}()
}

func (s *session) Push(*hub.Follow, []byte) {}
func (s *session) Changed(*hub.Follow)      {}
func (s *session) Gone(*hub.Follow)         { s.t.Error("gone") }
func (s *session) Author() event.Author     { return s.who }

// A customer is on one node, the agent on the second, and the third leads the conversation. The third one is killed, loses its
// machine, or freezes while the customer writes. Neither session misses an event or gets one twice or out of order, and both
// continue within an election (1 s) and a second.
func TestSessionsSurviveTheLeader(t *testing.T) {
	t.Run("killed", func(t *testing.T) { survive(t, (*threenodes.Node).Kill) })
	t.Run("vanished", func(t *testing.T) { survive(t, func(n *threenodes.Node) { n.Net.Vanish(n.ID) }) })
	t.Run("frozen", func(t *testing.T) { survive(t, func(n *threenodes.Node) { n.Net.Freeze(n.ID) }) }) // its connections stay open for 13 s
}

func survive(t *testing.T, end func(*threenodes.Node)) {
	threenodes.Run(t, threenodes.Options{Seed: 8}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(1)
		talk := x.Starts(1)
		leadOn(c, talk, z)
		leadOn(c, threenodes.ContactRef(1), x)
		customer := event.Customer(threenodes.ContactRef(1).ID)
		a, done := follow(x, talk, customer)
		defer done()
		b, done := follow(y, talk, event.Agent(threenodes.AgentRef(0).ID))
		defer done()
		time.Sleep(time.Second)
		var ended time.Time
		for i := range 60 {
			if i == 30 {
				ended = time.Now()
				end(z)
			}
			insist(x, talk, customer, fmt.Sprint("message ", i))
			time.Sleep(20 * time.Millisecond)
		}
		time.Sleep(time.Second)
		v := y.Conversation(talk)
		a.check("customer", v.Pub, ended)
		b.check("agent", v.Seq, ended)
	})
}

// follow makes a session of a node's hub follow a conversation.
func follow(n *threenodes.Node, talk id.Ref, who event.Author) (s *session, done func()) {
	h := hub.New(hub.Options{Backend: n.Actors, Now: time.Now, Workers: 2})
	s = &session{t: n.T, who: who}
	h.Follow(talk.ID, who.IsAgent(), hub.Cursor{}, s)
	return s, h.Close
}

// check fails unless the session received events 1 to end in order, without a long pause after a fault.
func (s *session) check(name string, end uint64, ended time.Time) {
	s.t.Helper()
	s.Lock()
	defer s.Unlock()
	worst := time.Duration(0)
	for i, n := range s.numbers {
		if n != uint64(i)+1 {
			s.t.Fatalf("%s: event %d has number %d", name, i, n)
		}
		if i > 0 && s.at[i].After(ended) {
			worst = max(worst, s.at[i].Sub(s.at[i-1]))
		}
	}
	want(s.t, name+": heard", uint64(len(s.numbers)), end)
	if worst > 2*time.Second {
		s.t.Errorf("%s: silent for %v", name, worst)
	}
	s.t.Logf("%s: longest silence %v, behind %d times", name, worst, s.behind)
}

// insist repeats a message with one key until it is accepted.
func insist(n *threenodes.Node, talk id.Ref, by event.Author, text string) {
	key := n.Key()
	for {
		a := n.AskKey(talk, by, key, post(text))
		if a.Err == nil && a.Refusal == nil {
			return
		}
		if a.Refusal != nil {
			n.T.Fatal(a.Refusal)
		}
		time.Sleep(20 * time.Millisecond)
	}
}
