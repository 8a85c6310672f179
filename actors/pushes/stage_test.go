package pushes_test

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/pushes"
	"parley/cluster/link"
	"parley/cluster/link/linktest"
	"parley/engine/entities"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

var (
	seeds atomic.Uint32
	talk  = id.Ref{Kind: id.Conversation, ID: id.ID{7}}
)

func random() *rand.ChaCha8 {
	n := seeds.Add(1)
	return rand.NewChaCha8([32]byte{byte(n), byte(n >> 8)})
}

// log is the log of one conversation, shared by all nodes.
type log struct {
	sync.Mutex
	events    [][]byte
	now       atomic.Pointer[leadership]
	recorders map[int]actors.Listener // of the current leader
	next      int
}

// leadership is the current leader and its term. It has its own lock, because it is read while locks of the package are held.
type leadership struct {
	node id.ID
	term uint64
}

// Leader implements pushes.Directory. All nodes know the leader at once.
func (l *log) Leader(uint16) (id.ID, uint64) {
	now := l.now.Load()
	return now.node, now.term
}

// Claim implements pushes.Directory.
func (l *log) Claim(uint16, uint64, id.ID) {}

// testNode is a node whose actors are played by the test. It may lead one shard with one conversation.
type testNode struct {
	actornode.LocalShards
	*pushes.Pushes
	log   *log
	id    id.ID
	links linktest.Links
	up    chan id.ID
	heard atomic.Int32 // volatile messages received here
}

// join starts a node.
func join(t testing.TB, net linktest.Net, l *log, node byte, addr string) *testNode {
	t.Helper()
	n, err := actornode.New(actornode.Options{Types: entities.Types(), Now: time.Now, Rand: random()})
	if err != nil {
		t.Fatal(err)
	}
	s := &testNode{LocalShards: n.LocalShards(), log: l, id: id.ID{node}, up: make(chan id.ID, 10)}
	s.Pushes, err = pushes.New(pushes.Options{Self: s.id, Now: time.Now, Rand: random(), Directory: l})
	if err != nil {
		t.Fatal(err)
	}
	s.links = net.Join(nil, s.id, linktest.Options{Addr: addr, Lanes: []link.Lane{link.Push}, Handler: link.Handler{
		Message: func(from id.ID, _ link.Lane, msg []byte) { s.Message(from, msg) },
		Up:      func(p id.ID) { s.Up(p); s.up <- p },
		Down:    s.Down,
	}})
	s.Start(s, s.links)
	t.Cleanup(n.Stop)
	return s
}

func (s *testNode) end() {
	_ = s.links.Close()
	s.Close()
}

func meet(t testing.TB, a, b *testNode) {
	t.Helper()
	a.links.AddPeer(b.id, b.links.Addr())
	b.links.AddPeer(a.id, a.links.Addr())
	for _, s := range []*testNode{a, b} {
		select {
		case <-s.up:
		case <-time.After(20 * time.Second):
			t.Fatal("not connected")
		}
	}
}

func (s *testNode) Shard(id.Ref) (uint16, error)      { return 1, nil }
func (s *testNode) Mark(id.ID, actors.Volatile)       {}
func (s *testNode) Beat(uint16, []actors.SessionPair) {}

func (s *testNode) NodeLost() {}
func (s *testNode) Volatile(_ id.ID, v actors.Volatile) {
	s.heard.Add(1)
	s.log.tell(func(e actors.Listener) { e.Volatile(v) })
}

func (s *testNode) Leads(shard uint16) (uint64, bool) {
	now := s.log.now.Load()
	return now.term, shard == 1 && now.node == s.id
}

// Listen is the part of a publisher.
func (s *testNode) Listen(_ id.Ref, after uint64, to actors.Listener) (cancel func()) {
	l := s.log
	l.Lock()
	n := l.next
	l.next++
	l.Unlock()
	go func() {
		l.Lock()
		defer l.Unlock()
		end, now := uint64(len(l.events)), l.now.Load()
		switch {
		case now.node != s.id:
			to.Lost(actors.ErrNotHere)
			return
		case after == 0:
			to.Opened(now.term, end, &conv.View{Seq: end})
		default:
			behind, _ := s.DecodeEvents(id.Conversation, l.events[after:])
			to.Resumed(now.term, end, behind, nil)
		}
		l.recorders[n] = to
	}()
	return func() {
		go func() {
			l.Lock()
			defer l.Unlock()
			delete(l.recorders, n)
		}()
	}
}

func (l *log) tell(f func(actors.Listener)) {
	l.Lock()
	defer l.Unlock()
	for _, e := range l.recorders {
		f(e)
	}
}

// say appends an event and sends it to the subscribers.
func (s *testNode) say(t testing.TB, text string) {
	t.Helper()
	l := s.log
	l.Lock()
	defer l.Unlock()
	e := event.Event{Seq: uint64(len(l.events)) + 1, At: time.Unix(1, 0), Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: text}}}}
	data, err := event.Encode(&e)
	if err != nil {
		t.Fatal(err)
	}
	l.events = append(l.events, data)
	for _, r := range l.recorders {
		one, err := s.DecodeEvents(id.Conversation, [][]byte{data})
		if err != nil {
			t.Fatal(err)
		}
		r.Events(one)
	}
}

// lead makes another node the leader of the shard in the next term. Subscribers learn that their subscription has ended.
func (s *testNode) lead() {
	l := s.log
	l.Lock()
	old, term := l.recorders, l.now.Load().term+1
	l.now.Store(&leadership{s.id, term})
	l.recorders = map[int]actors.Listener{}
	for _, e := range old {
		e.Lost(actors.ErrNotHere)
	}
	l.Unlock()
	s.Lead(1, term)
}

func (e *recorder) hears(t *testing.T, n int) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); {
		if len(e.said()) >= n {
			return
		}
		<-time.After(5 * time.Millisecond)
	}
	t.Fatalf("%d of %d messages", len(e.said()), n)
}

// moved follows a conversation whose leader changes, stops and restarts.
func moved(t *testing.T, net linktest.Net) {
	l := &log{recorders: map[int]actors.Listener{}}
	l.now.Store(&leadership{})
	a, b, c := join(t, net, l, 1, ""), join(t, net, l, 2, ""), join(t, net, l, 3, "")
	defer a.end()
	defer c.end()
	meet(t, a, b)
	meet(t, a, c)
	meet(t, b, c)
	b.lead()
	b.say(t, "the first")
	e := &recorder{}
	cancel := a.Subscribe(talk, e)
	for i := range 300 {
		b.say(t, fmt.Sprint(i))
	}
	for e.at() < 301 { // it is not known how many of them the first view includes
		<-time.After(5 * time.Millisecond)
	}
	told := len(e.said())
	c.lead()
	c.say(t, "by another leader")
	e.hears(t, told+1)
	b.lead()
	b.say(t, "back again")
	e.hears(t, told+2)
	a.Volatile(talk.ID, actors.Volatile{Kind: "typing", On: true})
	for e.pushed() == 0 {
		<-time.After(5 * time.Millisecond)
	}
	addr := b.links.Addr()
	b.end()
	l.Lock()
	clear(l.recorders)
	l.Unlock()
	again := join(t, net, l, 2, addr) // it leads at once in the same term, and its numbers start with 1
	defer again.end()
	again.links.AddPeer(a.id, a.links.Addr())
	again.say(t, "by the next run")
	e.hears(t, told+3)
	e.check(t)
	want(t, "opened", e.opened, 1)
	cancel()
	for n := 1; n > 0; {
		<-time.After(5 * time.Millisecond)
		l.Lock()
		n = len(l.recorders)
		l.Unlock()
	}
}
