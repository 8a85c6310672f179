package loadtest_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/org"
	"parley/engine/rules"
	"parley/gateway/hub"
	"parley/internal/testlevel"
)

const (
	ruleCustomers = 8
	ruleQuestions = 5 // of each customer
	ruleDelay     = 12 * time.Second
)

var (
	answerRule, remindRule = threenodes.Named("answer"), threenodes.Named("remind")
	remindedLabel          = threenodes.Named("reminded")
	secondQueue            = threenodes.Named("second")
)

// ruleRound is a round in which each question of a customer makes one rule act at once and another one later.
type ruleRound struct {
	*loadRound
	sending chan struct{} // receives when a question is about to be sent
	outages []outage
}

// outage is the time from the beginning of a fault until all nodes are ready again.
type outage struct{ from, to time.Time }

// TestRulesActOnceUnderFaults checks that a rule acts exactly once for each cause, also in the logs of other entities. A rule with a delay
// never acts early, and within a second unless it is due during a fault.
func TestRulesActOnceUnderFaults(t *testing.T) {
	testlevel.Slow(t)
	seen := map[string]int{}
	for round := range uint64(testlevel.Size(1, 40)) {
		seed := *seedFlag + round
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			threenodes.Run(t, threenodes.Options{Seed: seed}, func(c *threenodes.Cluster) {
				s := &ruleRound{sending: make(chan struct{}), loadRound: &loadRound{Cluster: c, dice: rand.New(rand.NewPCG(seed, 8)),
					gate: make(chan struct{}, 1), done: make(chan struct{}), over: make(chan struct{}), seen: seen}}
				s.run()
			})
		})
	}
	t.Log(seen)
	for _, what := range []string{"killed", "all killed", "due during a fault", "due after a fault"} {
		if seen[what] == 0 {
			t.Errorf("never happened: %s", what)
		}
	}
}

func (s *ruleRound) run() {
	s.hubs = make([]*hub.Hub, len(s.Nodes))
	var people, asking sync.WaitGroup
	defer people.Wait()
	defer s.end()
	for _, n := range s.Nodes {
		s.open(n)
	}
	s.configure()
	agent := newDesk(s.loadRound, 0)
	agent.comes()
	people.Go(func() { s.stayConnected(agent) })
	var all []*customer
	for i := range ruleCustomers {
		c := newCustomer(s.loadRound, i)
		all = append(all, c)
		asking.Go(func() { s.askQuestions(c) })
	}
	people.Go(func() { asking.Wait(); close(s.done) })
	for n := 0; s.failAtARule(n); n++ {
		pass(time.Duration(s.dice.IntN(3000)) * time.Millisecond)
	}
	pass(2 * ruleDelay) // a timer that has come back would act now
	s.AtRest()
	agentLog := s.history(s.Nodes[0], agent.self)
	for _, c := range all {
		log := s.history(s.Nodes[0], c.where)
		s.checkActions(c, log, agentLog)
		s.checkDelays(c, log)
	}
}

// configure saves the rules. The queues make no offers, so only a rule gives a conversation to the agent.
func (s *ruleRound) configure() {
	s.Nodes[0].Seed(1)
	put := func(c *cfg.Command) { s.Nodes[0].Must(org.Self, threenodes.Operator, c) }
	agent := &centre.Agent{Id: threenodes.AgentRef(0).ID.Bytes(), Name: "Agent", Login: "agenta", Role: centre.Role_AGENT, Limit: -1}
	for n, queue := range []id.ID{threenodes.Queue.ID, secondQueue} {
		put(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: queue.Bytes(), Name: fmt.Sprint("Queue ", n), Pool: threenodes.Pool.Bytes(),
			PullOnly: true, FirstReplyMs: centre.Off, NextReplyMs: centre.Off}}})
		agent.Queues = append(agent.Queues, &centre.Member{Queue: queue.Bytes()})
	}
	put(&cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: "shop", Limit: ruleCustomers}}})
	put(&cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: agent}})
	put(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: threenodes.Inbox.Bytes(), Name: "site", Style: centre.Style_MESSAGING, Queue: threenodes.Queue.ID.Bytes(), Anonymous: true}}})
	put(&cfg.Command{Body: &cfg.Command_PutLabel{PutLabel: &centre.Label{Id: remindedLabel.Bytes(), Name: "Reminded"}}})
	ifQuestion := func(n int) []*rules.Condition {
		return []*rules.Condition{{Field: "text", Op: "is", Value: question(n)}}
	}
	for _, r := range []*rules.Rule{
		{Id: answerRule.Bytes(), Name: "Answer", Actions: []*act.Action{{Do: act.Do_REPLY, Text: "Thank you"}, {Do: act.Do_REMOVE_LABEL, Id: remindedLabel.Bytes()}}},
		{Id: remindRule.Bytes(), Name: "Remind", AfterMs: ruleDelay.Milliseconds(),
			Actions: []*act.Action{{Do: act.Do_NOTE, Text: "Still waiting"}, {Do: act.Do_NOTIFY, Id: agent.Id}, {Do: act.Do_ADD_LABEL, Id: remindedLabel.Bytes()}}},
		{Id: threenodes.Named("transfer").Bytes(), Name: "Transfer", All: ifQuestion(1), Actions: []*act.Action{{Do: act.Do_TRANSFER, Id: secondQueue.Bytes()}}},
		{Id: threenodes.Named("assign").Bytes(), Name: "Assign", All: ifQuestion(3), Actions: []*act.Action{{Do: act.Do_ASSIGN, Id: agent.Id}}},
	} {
		r.On = rules.Trigger_CUSTOMER_MESSAGE
		put(&cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}})
	}
	s.Eventually("all nodes know the rules", time.Second, func() bool {
		return !slices.ContainsFunc(s.Nodes, func(n *threenodes.Node) bool { return len(n.Actors.Config().Rules) < 4 })
	})
}

func question(n int) string { return fmt.Sprint("Question ", n) }

func (s *ruleRound) stayConnected(a *simulatedAgent) {
	for ; ; pass(time.Second) {
		a.pick(a.dice, func(n *threenodes.Node) {
			n.Actors.Beat([]actors.SessionPair{{Entity: a.self, Session: threenodes.AgentSession(a.at)}})
		})
		if v, _ := a.view(a.self).(*agt.View); v != nil && (v.Presence != agt.Presence_ACCEPTING || !v.Connected) {
			a.comes()
		}
	}
}

// askQuestions sends each question after the delayed rule has acted on the one before, whose delay would otherwise begin again.
func (s *ruleRound) askQuestions(c *customer) {
	for n := range ruleQuestions {
		pass(time.Duration(c.dice.IntN(8000)) * time.Millisecond)
		select {
		case s.sending <- struct{}{}:
		default:
		}
		var a actors.Answer
		if n > 0 {
			a = c.insist(c.where, post(question(n)))
		} else if a = c.insist(threenodes.ContactRef(c.at), &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
			Inbox: threenodes.Inbox.Bytes(), Name: "Cora", Key: c.key().Bytes(), Message: &conv.Post{Text: question(0)}}}}); a.Refusal == nil {
			c.where = id.Ref{Kind: id.Conversation, ID: id.FromBytes(a.Reply.(*ctc.Reply).Conversation)}
		}
		if a.Refusal != nil {
			s.T.Errorf("%s, question %d: %v", c.name, n, a.Refusal)
			return
		}
		// Nothing reads the conversation before the rule is due, so only its stored timer can wake it.
		pass(ruleDelay + 2*time.Second)
		for end := time.Now().Add(patience); time.Now().Before(end); pass(time.Second) {
			if v, _ := c.view(c.where).(*conv.View); len(v.GetLabels()) > 0 {
				break
			}
		}
	}
}

// failAtARule causes a fault in the milliseconds in which a rule acts and its effects are on their way. Two of three faults are power
// failures. It returns false when all questions were asked.
func (s *ruleRound) failAtARule(n int) bool {
	select {
	case <-s.done:
		return false
	case <-s.sending:
	}
	if s.dice.IntN(3) == 0 {
		pass(ruleDelay)
	}
	pass(time.Duration(s.dice.IntN(4000)) * time.Microsecond)
	from, down := time.Now(), time.Duration(300+s.dice.IntN(3000))*time.Millisecond
	switch n % 3 {
	case 0:
		s.seen["killed"]++
		s.away(down, (*threenodes.Node).Kill, s.Nodes[s.dice.IntN(len(s.Nodes))])
	case 1:
		s.seen["all killed"]++
		s.away(down, (*threenodes.Node).Kill, s.Nodes...)
	default:
		s.fault()
	}
	s.Settle()
	s.outages = append(s.outages, outage{from, time.Now()})
	return true
}

// checkActions counts what the rules have done in the logs of a conversation and of the agent.
func (s *ruleRound) checkActions(c *customer, log, agentLog []event.Event) {
	got := map[string]int{}
	for _, e := range log {
		switch b := e.Body.(*conv.Event); {
		case b.GetRuleActed() != nil:
			got[s.Nodes[0].Actors.Config().Rules[id.FromBytes(b.GetRuleActed().Rule)].Name]++
		case b.GetPosted() != nil && e.By.IsCustomer():
			got["questions"]++
		case b.GetPosted().GetNote():
			got["notes"]++
		case b.GetPosted() != nil:
			got["replies"]++
		case len(b.GetLabelled().GetAdd()) > 0:
			got["labels"]++
		case b.GetTransferred() != nil:
			got["transfers"]++
		case b.GetAssigned() != nil:
			got["assignments"]++
		case b.GetActionRefused() != nil:
			got["refused: "+b.GetActionRefused().Code]++
		}
	}
	for _, e := range agentLog {
		switch b := e.Body.(*agt.Event); c.where.ID {
		case id.FromBytes(b.GetMentioned().GetConversation()):
			got["mentions"]++
		case id.FromBytes(b.GetReserved().GetConversation()):
			got["reservations"]++
		}
	}
	const each = ruleQuestions
	want := map[string]int{"questions": each, "Answer": each, "replies": each, "Remind": each, "notes": 2 * each, "mentions": each, "labels": each,
		"Transfer": 1, "transfers": 1, "Assign": 1, "assignments": 1, "reservations": 1}
	if !maps.Equal(got, want) {
		s.T.Errorf("%s: got %v, want %v", c.name, got, want)
	}
}

// checkDelays compares the time at which each rule has acted with that of its cause. All nodes have the same clock.
func (s *ruleRound) checkDelays(c *customer, log []event.Event) {
	var asked time.Time
	for _, e := range log {
		b := e.Body.(*conv.Event)
		if b.GetPosted() != nil && e.By.IsCustomer() {
			asked = e.At
		}
		if b.GetRuleActed() == nil {
			continue
		}
		if id.FromBytes(b.GetRuleActed().Rule) != remindRule {
			if !e.At.Equal(asked) {
				s.T.Errorf("%s: a rule without a delay has acted after %v", c.name, e.At.Sub(asked))
			}
			continue
		}
		due := asked.Add(ruleDelay)
		latest := due.Add(time.Second)
		for _, o := range s.outages {
			switch {
			case o.from.Before(latest) && o.to.After(due):
				latest = o.to.Add(time.Second)
				s.seen["due during a fault"]++
			case o.from.After(asked) && o.to.Before(due):
				s.seen["due after a fault"]++
			}
		}
		if e.At.Before(due) || e.At.After(latest) {
			s.T.Errorf("%s: the rule has acted %v after it was due, and %v are allowed", c.name, e.At.Sub(due), latest.Sub(due))
		}
	}
}
