package loadtest_test

import (
	"fmt"
	"sync"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
)

const cutCustomers = 8

// command is a command that was acknowledged.
type command struct {
	key   id.ID
	acked int64           // by cutRound.clock
	via   *actornode.Node // has answered it
	after *command        // of the same client, which got its answer from the node to which it then sent this one; may be nil
}

// person is a client that stays with one node while that answers, and records its commands.
type person struct {
	client
	record func(*command) // nil: nothing is recorded
	home   int
	last   *command
}

func (s *cutRound) newPerson(name string, n int) *person {
	return &person{client: newClient(s.loadRound, name, n, threenodes.Operator), home: n % len(s.Nodes), record: func(cmd *command) {
		s.commands.Lock()
		defer s.commands.Unlock()
		cmd.acked, s.commands.all = s.clock.Add(1), append(s.commands.all, cmd)
	}}
}

// send repeats a command until it is decided.
func (p *person) send(target id.Ref, body event.Message) actors.Answer {
	cmd := &command{key: p.key(), after: p.last}
	for end := time.Now().Add(patience); ; pass(50 * time.Millisecond) {
		var got chan actors.Answer
		p.pick(p.dice, func(n *threenodes.Node) {
			if p.hubs[p.home] == nil {
				p.home = n.Index
			}
			cmd.via, got = p.Nodes[p.home].Actors, p.Nodes[p.home].Begin(target, p.who, cmd.key, body)
		})
		if cmd.after != nil && cmd.after.via != cmd.via {
			cmd.after = nil // no marker travels with a client
		}
		a := <-got
		if a.Err == nil && a.Refusal == nil && p.record != nil {
			p.last = cmd
			p.record(cmd)
		}
		if a.Err == nil {
			return a
		}
		if !threenodes.Again(a.Err) || time.Now().After(end) {
			p.T.Errorf("%s: %v", p.name, a.Err)
			return a
		}
		p.home = p.dice.IntN(len(p.Nodes))
	}
}

func (p *person) pause(most time.Duration) bool {
	return p.wait(time.Duration(p.dice.Int64N(int64(most))))
}

// startPeople starts customers, agents and an administrator. They stop when the round has enough cuts.
func (s *cutRound) startPeople() *sync.WaitGroup {
	s.Nodes[0].Seed(0)
	admin := s.newPerson("admin", 0)
	admin.enrol([]id.ID{threenodes.Queue.ID})
	var people sync.WaitGroup
	people.Go(admin.reorganise)
	for i := range agents {
		p := s.newPerson("agent", i)
		people.Go(func() { p.work(i) })
	}
	for i := range cutCustomers {
		p := s.newPerson("guest", i)
		people.Go(func() {
			for contact := i; p.pause(300 * time.Millisecond); contact += cutCustomers {
				p.chat(contact)
			}
		})
	}
	return &people
}

// enrol makes all agents members of the queues. They have fewer slots than there are customers.
func (p *person) enrol(queues []id.ID) {
	var members []*centre.Member
	for _, q := range queues {
		members = append(members, &centre.Member{Queue: q.Bytes()})
	}
	for i := range agents {
		p.put(&cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: &centre.Agent{Id: threenodes.AgentRef(i).ID.Bytes(), Name: "Agent",
			Login: fmt.Sprint("agent", i), Role: centre.Role_AGENT, Limit: 1, Queues: members}}})
	}
}

func (p *person) put(c *cfg.Command) {
	if a := p.send(org.Self, c); a.Refusal != nil {
		p.T.Errorf("%v is refused: %v", c, a.Refusal)
	}
}

// reorganise creates one queue after the other, and sends new conversations to the newest.
func (p *person) reorganise() {
	queues := []id.ID{threenodes.Queue.ID}
	for p.pause(2 * time.Second) {
		name := fmt.Sprint("queue ", len(queues))
		q := threenodes.Named(name)
		queues = append(queues, q)
		p.put(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: q.Bytes(), Name: name, Pool: threenodes.Pool.Bytes()}}})
		p.enrol(queues)
		p.put(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{Id: threenodes.Inbox.Bytes(), Name: "site",
			Style: centre.Style_LIVE_RETURN, Queue: q.Bytes(), Anonymous: true}}})
	}
}

// chat is one conversation of a new customer. An agent may resolve it at any time, so commands may be refused.
func (p *person) chat(contact int) {
	self := threenodes.ContactRef(contact)
	p.who = event.Customer(self.ID)
	start := p.StartCommand(contact, "hello")
	start.GetStart().Session = nil // it waits without a connection, also in a restored centre
	reply, _ := p.send(self, start).Reply.(*ctc.Reply)
	talk := id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.GetConversation())}
	for range 2 {
		p.pause(800 * time.Millisecond)
		p.send(talk, post("anybody there?"))
	}
	p.send(talk, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
}

// work accepts most offers, answers, and resolves.
func (p *person) work(agent int) {
	self, session := threenodes.AgentRef(agent), threenodes.AgentSession(agent)
	p.who = event.Agent(self.ID)
	for beat := time.Now(); p.pause(100 * time.Millisecond); {
		if now := time.Now(); !now.Before(beat) {
			beat = now.Add(3 * time.Second)
			p.pick(p.dice, func(n *threenodes.Node) { n.Actors.Beat([]actors.SessionPair{{Entity: self, Session: session}}) })
		}
		v, _ := p.view(self).(*agt.View)
		if v != nil && (v.Presence != agt.Presence_ACCEPTING || !v.Connected) {
			p.send(self, &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: session.Bytes()}}})
			p.send(self, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}})
		}
		for _, r := range v.GetReservations() {
			talk := id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.Conversation)}
			switch {
			case r.Confirmed:
				p.send(talk, post("how can I help?"))
				p.send(talk, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
			case p.dice.IntN(10) == 0:
				p.send(talk, &conv.Command{Body: &conv.Command_Decline{Decline: &conv.Decline{R: r.R}}})
			default:
				p.send(talk, &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.R}}})
			}
		}
	}
}
