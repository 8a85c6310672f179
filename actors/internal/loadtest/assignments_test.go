package loadtest_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/gateway/hub"
	"parley/internal/testlevel"
)

const (
	shiftAgents = 20
	shiftLimit  = 2  // of each agent
	shiftLine   = 10 // customers more than the agents can serve at once
	pauseEvery  = 4  // faults

	// restWithin covers the longest lease with the agent's question, an exclusion, a wrap-up and a parked effect.
	restWithin = 3 * time.Minute
)

// shift is a round in which customers keep coming, and agents and nodes keep failing.
type shift struct {
	*loadRound
	absentOneIn int // steps of an agent

	paused   atomic.Bool // no conversation begins or ends, and agents accept every offer
	closing  atomic.Bool // no conversation begins
	resolves atomic.Int64
	contacts atomic.Int64

	started struct {
		sync.Mutex
		all, open []id.Ref
	}
}

// TestAssignmentsUnderFaults checks that no capacity is exceeded, no slot leaks, and no conversation waits while an agent is free. The rounds
// differ in auto-accept, wrap-up and how often agents are absent, and are short because all disks are in memory.
func TestAssignmentsUnderFaults(t *testing.T) {
	testlevel.Slow(t)
	each, total, seen := testlevel.RaceSize(40, testlevel.Size(300, 700)), 0, map[string]int{}
	for round := range uint64(*roundsFlag) {
		seed := *seedFlag + round
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			threenodes.Run(t, threenodes.Options{Seed: seed}, func(c *threenodes.Cluster) {
				s := &shift{loadRound: &loadRound{Cluster: c, dice: rand.New(rand.NewPCG(seed, 7)), gate: make(chan struct{}, 1), over: make(chan struct{}), seen: seen}}
				s.absentOneIn = []int{200, 20}[seed/4%2]
				total += s.run(&centre.Queue{AutoAccept: seed%2 == 1, WrapUpMs: int64((seed+1)/2%2) * 1_000}, each)
			})
		})
	}
	t.Logf("%d assignments, faults: %v", total, seen)
}

// run returns the number of assignments in the logs, which is at least the given one.
func (s *shift) run(q *centre.Queue, assignments int) int {
	s.hubs = make([]*hub.Hub, len(s.Nodes))
	var people, arrivals sync.WaitGroup
	defer people.Wait()
	defer arrivals.Wait()
	defer s.end()
	for _, n := range s.Nodes {
		s.open(n)
	}
	first := s.Nodes[0]
	first.Seed(shiftAgents)
	q.Id, q.Name, q.Pool = threenodes.Queue.ID.Bytes(), "support", threenodes.Pool.Bytes()
	q.OfferMs, q.ExcludeMs, q.FirstReplyMs, q.NextReplyMs = 5_000, 1_000, centre.Off, centre.Off
	first.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: q}})
	first.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: "shop", Limit: shiftLimit, AgentGraceMs: 5_000}}})
	first.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: threenodes.Inbox.Bytes(), Name: "site", Style: centre.Style_MESSAGING, Queue: q.Id, Anonymous: true}}})
	for i := range shiftAgents {
		a := newDesk(s.loadRound, i)
		people.Go(func() { s.work(a) })
	}
	for i := range shiftLine {
		c := newClient(s.loadRound, "line", i, event.Author{})
		arrivals.Go(func() { s.arrive(&c) })
	}
	for faults := 1; s.resolves.Load() < int64(assignments); faults++ {
		pass(time.Duration(200+s.dice.IntN(3000)) * time.Millisecond)
		if s.fault(); faults%pauseEvery == 0 {
			s.pause()
		}
	}
	s.pause()
	s.closing.Store(true)
	arrivals.Wait()
	s.await(func(waiting, held, _ int) bool { return waiting+held == 0 })
	return s.checkCapacity(q.AutoAccept)
}

// arrive begins conversations so that some always wait.
func (s *shift) arrive(c *client) {
	for s.wait(100*time.Millisecond) && !s.closing.Load() {
		s.started.Lock()
		full := len(s.started.open) >= shiftAgents*shiftLimit+shiftLine
		s.started.Unlock()
		if full || s.paused.Load() {
			continue
		}
		contact := threenodes.ContactRef(int(s.contacts.Add(1)))
		c.who = event.Customer(contact.ID)
		a := c.insist(contact, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
			Inbox: threenodes.Inbox.Bytes(), Name: "Cora", Key: c.key().Bytes(), Message: &conv.Post{Text: "Hello"}}}})
		if a.Refusal != nil {
			s.T.Errorf("a customer may not begin: %v", a.Refusal)
			return
		}
		ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(a.Reply.(*ctc.Reply).Conversation)}
		s.started.Lock()
		s.started.all, s.started.open = append(s.started.all, ref), append(s.started.open, ref)
		s.started.Unlock()
	}
}

// wait lets time pass, and reports whether the round goes on.
func (s *shift) wait(d time.Duration) bool {
	select {
	case <-s.over:
		return false
	case <-time.After(d):
		return true
	}
}

// work plays an agent who sometimes ignores or declines an offer, takes a break, signs out or loses the connection.
func (s *shift) work(a *simulatedAgent) {
	session := threenodes.AgentSession(a.at)
	for s.wait(time.Duration(100+a.dice.IntN(200)) * time.Millisecond) {
		a.pick(a.dice, func(n *threenodes.Node) { n.Actors.Beat([]actors.SessionPair{{Entity: a.self, Session: session}}) })
		v, _ := a.view(a.self).(*agt.View)
		if v == nil {
			continue
		}
		if v.Presence != agt.Presence_ACCEPTING || !v.Connected {
			a.comes()
		}
		fails := func(oneIn int) bool { return !s.paused.Load() && a.dice.IntN(oneIn) == 0 }
		switch {
		case fails(s.absentOneIn):
			a.insist(a.self, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_NOT_ACCEPTING}}})
		case fails(s.absentOneIn):
			a.insist(a.self, &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{All: true}}})
		case fails(s.absentOneIn):
			a.insist(a.self, &agt.Command{Body: &agt.Command_Disconnected{Disconnected: &agt.Disconnected{Session: session.Bytes()}}})
			s.wait(time.Duration(a.dice.IntN(10_000)) * time.Millisecond)
		case fails(s.absentOneIn):
			s.wait(6 * time.Second) // an offer lapses
		}
		for _, r := range v.Reservations {
			ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.Conversation)}
			switch {
			case !r.Confirmed && fails(20):
				a.ask(ref, a.key(), &conv.Command{Body: &conv.Command_Decline{Decline: &conv.Decline{R: r.R}}})
			case !r.Confirmed: // the offer may not have reached the conversation yet, so a repeated command can get another answer
				a.ask(ref, a.key(), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.R}}})
			case !s.paused.Load() && a.insist(ref, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}).Refusal == nil:
				s.resolved(ref)
			}
		}
		for _, w := range v.WrapUps {
			if fails(4) {
				a.insist(a.self, &agt.Command{Body: &agt.Command_EndWrapUp{EndWrapUp: &agt.EndWrapUp{Conversation: w.Conversation}}})
			}
		}
	}
}

func (s *shift) resolved(ref id.Ref) {
	s.started.Lock()
	defer s.started.Unlock()
	if i := slices.Index(s.started.open, ref); i >= 0 {
		s.started.open = slices.Delete(s.started.open, i, i+1)
		s.resolves.Add(1)
	}
}

// pause stops arrivals and resolutions until nobody waits or every slot is used. No later change can then make up for a lost message.
func (s *shift) pause() {
	s.paused.Store(true)
	defer s.paused.Store(false)
	s.Settle()
	s.await(func(waiting, _, free int) bool { return waiting == 0 || free <= 0 })
}

// await waits until each agent's workload is the number of conversations that name the agent as their owner, and a condition holds.
func (s *shift) await(want func(waiting, held, free int) bool) {
	reader := newClient(s.loadRound, "reader", 0, event.Author{})
	var state string
	for end := time.Now().Add(restWithin); time.Now().Before(end); pass(500 * time.Millisecond) {
		s.started.Lock()
		open := slices.Clone(s.started.open)
		s.started.Unlock()
		waiting, held, owned, leaks := 0, 0, map[id.ID]int32{}, []*agt.View{}
		var example *conv.View
		for _, ref := range open {
			switch v, _ := reader.view(ref).(*conv.View); v.GetStatus() {
			case conv.Status_OPEN:
				owned[id.FromBytes(v.Agent)]++
				held++
			case conv.Status_RESOLVED: // before its customer got the answer to the start
				s.resolved(ref)
			default:
				waiting, example = waiting+1, v
			}
		}
		for i := range shiftAgents {
			a := threenodes.AgentRef(i)
			if v, _ := reader.view(a).(*agt.View); v == nil || v.Workload != owned[a.ID] {
				leaks = append(leaks, v)
			}
		}
		free := shiftAgents*shiftLimit - held
		if len(leaks) == 0 && want(waiting, held, free) {
			return
		}
		state = fmt.Sprintf("%d slots are free, these agents count differently: %v, and %d wait, such as %v", free, leaks, waiting, example)
	}
	s.T.Fatalf("after %v: %s", restWithin, state)
}

// checkCapacity counts what each agent had at the same time, from the logs of the conversations and the wrap-ups in the agent's log. It
// returns the number of assignments. All nodes have the same clock. Without auto-accept a return does not count, because the agent may
// accept the offer that yields to it (T15).
func (s *shift) checkCapacity(autoAccept bool) (assignments int) {
	type change struct {
		at time.Time
		by int
	}
	changes := map[id.ID][]change{}
	s.started.Lock()
	all := slices.Clone(s.started.all)
	s.started.Unlock()
	for _, ref := range all {
		var owner id.ID
		for _, e := range s.history(s.Nodes[0], ref) {
			b := e.Body.(*conv.Event)
			if !owner.IsZero() && (b.GetAssigned() != nil || b.GetUnassigned() != nil || b.GetResolved() != nil) {
				changes[owner], owner = append(changes[owner], change{e.At, -1}), id.ID{}
			}
			if a := b.GetAssigned(); a != nil && (autoAccept || a.How != conv.How_RETURNED) {
				owner = id.FromBytes(a.Agent)
				changes[owner] = append(changes[owner], change{e.At, +1})
				assignments++
			}
		}
	}
	for agent, list := range changes {
		for _, e := range s.history(s.Nodes[0], id.Ref{Kind: id.Agent, ID: agent}) {
			if b := e.Body.(*agt.Event); b.GetReleased().GetWrapUp() != nil {
				list = append(list, change{e.At, +1})
			} else if b.GetWrapUpEnded() != nil {
				list = append(list, change{e.At, -1})
			}
		}
		slices.SortFunc(list, func(a, b change) int { return cmp.Or(a.at.Compare(b.at), a.by-b.by) })
		held := 0
		for _, c := range list {
			if held += c.by; held > shiftLimit {
				s.T.Fatalf("%s has %d at %s", agent, held, c.at)
			}
		}
		if held != 0 {
			s.T.Errorf("%s still has %d", agent, held)
		}
	}
	return assignments
}
