package conversation_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

var (
	seller    = name("seller")     // a member of sales only
	salesLead = name("sales lead") // a supervisor of sales only, with access to their own queues
)

// withSales returns a waiting conversation in support. Its inbox leads to sales, and only its topic to support.
func withSales(t fataler, style centre.Style) *talk {
	k := newTalk(t)
	member := []*centre.Member{{Queue: sales.Bytes()}}
	k.cfg.Queues[sales] = &centre.Queue{Id: sales.Bytes()}
	k.cfg.Agents[seller] = &centre.Agent{Id: seller.Bytes(), Role: centre.Role_AGENT, Queues: member}
	k.cfg.Agents[salesLead] = &centre.Agent{
		Id: salesLead.Bytes(), Role: centre.Role_SUPERVISOR, Access: "own_queues", Queues: member,
	}
	k.cfg.Inboxes[inbox].Queue = sales.Bytes()
	k.cfg.Inboxes[inbox].Topics = []*centre.Topic{{Name: "Invoices", Queue: support.Bytes()}}
	k.cfg.Mailboxes = map[id.ID]*centre.Mailbox{inbox: {Smtp: &centre.Smtp{From: "help@shop.example"}}}
	begin := start(style)
	begin.GetStart().Topic = "Invoices"
	k.do(event.Entity(id.Ref{Kind: id.Contact, ID: contact}), begin)
	return k
}

// staffCommands are commands that change a conversation, or send it somewhere.
func staffCommands(by id.ID) []*conv.Command {
	transcript := &conv.Command_Transcript{Transcript: &conv.Transcript{To: "somebody@example.org"}}
	return []*conv.Command{
		assign(by), assign(ana), unassign, reopen, resolve, say("Hello"), note("A note"), mute, setPriority(2),
		setStatus(conv.Status_PENDING, ""), transfer(sales, ""), transfer(support, ""), {Body: transcript},
		{Body: &conv.Command_Delete{Delete: &conv.Delete{}}}, {Body: &conv.Command_Erase{Erase: &conv.Erase{}}},
	}
}

// hasAccess reports whether a person may read the conversation, or delete and erase it.
func (k *talk) hasAccess(person id.ID) bool {
	v := k.s.View()
	return conversation.SeenBy(v, k.cfg, person) || conversation.LedBy(v, k.cfg, person)
}

func TestSettingsGiveNoAccessToAnotherQueue(t *testing.T) {
	changes := map[string]func(*centre.Config){
		"the queue loses its members": func(c *centre.Config) {
			c.Agents[ana].Queues, c.Agents[bo].Queues, c.Agents[sue].Queues = nil, nil, nil
			c.Queues[support].Fallback = sales.Bytes()
		},
		"the topic is renamed":     func(c *centre.Config) { c.Inboxes[inbox].Topics[0].Name = "Bills" },
		"the topic leads to sales": func(c *centre.Config) { c.Inboxes[inbox].Topics[0].Queue = sales.Bytes() },
	}
	for what, change := range changes {
		t.Run(what, func(t *testing.T) {
			k := withSales(t, centre.Style_LIVE_RETURN)
			k.do(fromAgent, offer(r1, ana, 1))
			k.do(event.Agent(ana), accept(r1))
			k.do(event.Agent(ana), resolve)
			k.cfg.Agents[ana].Deactivated = true
			change(k.cfg)
			for _, who := range []id.ID{seller, salesLead} {
				if k.hasAccess(who) {
					t.Errorf("%q has access", who[:])
				}
				if _, err := k.try(event.Agent(who), reopen); !errors.Is(err, conversation.ErrNotMember) {
					t.Errorf("%q reopens it: %v", who[:], err)
				}
			}
			k.do(customer, say("One more thing"))
			if what == "the topic is renamed" {
				k.waitsIn(t, support)
			} else {
				k.waitsIn(t, sales)
			}
			if moved := id.FromBytes(k.s.View().Queue) == sales; k.hasAccess(seller) != moved {
				t.Errorf("access does not follow the queue %q", k.s.View().Queue)
			}
		})
	}
}

func TestARenamedTopicMovesNoConversationUntilItsQueueIsArchived(t *testing.T) {
	k := withSales(t, centre.Style_LIVE_RETURN)
	k.cfg.Agents[ana].Queues, k.cfg.Agents[bo].Queues, k.cfg.Agents[sue].Queues = nil, nil, nil
	k.cfg.Inboxes[inbox].Topics[0].Name = "Bills"
	k.do(fromAgent, reroute)
	k.waitsIn(t, support)
	k.cfg.Inboxes[inbox].Topics, k.cfg.Queues[support].Archived = nil, true
	k.do(fromAgent, reroute)
	k.waitsIn(t, sales)
}

// I18: a person gains a conversation only through a change of their own role, memberships or teams, or through an
// event of that conversation. Nobody can cause such an event without seeing the conversation.
func TestAccessFollowsWhatIsRecorded(t *testing.T) {
	people := []id.ID{ana, bo, sue, stranger, seller, salesLead}
	rapid.Check(t, func(rt *rapid.T) {
		styles := []centre.Style{centre.Style_LIVE, centre.Style_LIVE_RETURN, centre.Style_MESSAGING}
		k := withSales(rt, rapid.SampledFrom(styles).Draw(rt, "style"))
		person := func(rt *rapid.T) id.ID { return rapid.SampledFrom(people).Draw(rt, "person") }
		grant := func() {
			for _, e := range k.last {
				if c, ok := e.Body.(*agt.Command); ok && c.GetReserve() != nil {
					k.answered(e, "", &agt.Reply{Granted: true})
				}
			}
		}
		rt.Repeat(map[string]func(*rapid.T){
			"a setting changes": func(rt *rapid.T) {
				outsiders := slices.DeleteFunc(slices.Clone(people), k.hasAccess)
				changed := changeConfig(rt, k.cfg, person)
				for _, p := range outsiders {
					if k.hasAccess(p) && !slices.Contains(changed, p) {
						rt.Fatalf("%q gains %v", p[:], k.s.View())
					}
				}
			},
			"an agent acts": func(rt *rapid.T) {
				by := person(rt)
				cmd := rapid.SampledFrom(staffCommands(by)).Draw(rt, "command")
				sees := k.hasAccess(by)
				k.try(event.Agent(by), cmd)
				if !sees && len(k.shown)+len(k.last) > 0 {
					rt.Fatalf("%q does not see the conversation, but %v writes %v", by[:], cmd, k.wrote())
				}
				grant()
			},
			"the customer writes": func(*rapid.T) {
				k.try(customer, say("Hello?"))
				grant()
			},
			"the queue passes it on": func(*rapid.T) { k.do(fromAgent, reroute) },
			"time passes":            func(*rapid.T) { k.advance(time.Minute) },
		})
	})
}

// changeConfig makes a random change, and returns the people whose own role, memberships or teams it has changed.
func changeConfig(rt *rapid.T, c *centre.Config, person func(*rapid.T) id.ID) (changed []id.ID) {
	queue := func() id.ID { return rapid.SampledFrom([]id.ID{support, sales}).Draw(rt, "queue") }
	who := person(rt)
	switch rapid.IntRange(0, 8).Draw(rt, "change") {
	case 0:
		c.Inboxes[inbox].Queue = queue().Bytes()
	case 1:
		topic := rapid.SampledFrom([]string{"Invoices", "Bills"}).Draw(rt, "topic")
		c.Inboxes[inbox].Topics = []*centre.Topic{{Name: topic, Queue: queue().Bytes()}}
	case 2:
		c.Queues[queue()].Fallback = queue().Bytes()
	case 3:
		c.Inboxes[inbox].Archived = !c.Inboxes[inbox].Archived
	case 4: // only a queue without members can be archived
		emptied := queue()
		for _, a := range c.Agents {
			a.Queues = slices.DeleteFunc(slices.Clone(a.Queues), func(m *centre.Member) bool {
				return id.FromBytes(m.Queue) == emptied
			})
		}
		c.Queues[emptied].Archived = rapid.Bool().Draw(rt, "archived")
	case 5:
		c.Agents[who].Deactivated = !c.Agents[who].Deactivated
		return []id.ID{who}
	case 6:
		c.Agents[who].Queues = []*centre.Member{{Queue: queue().Bytes()}}
		return []id.ID{who}
	case 7:
		c.Agents[who].Role = rapid.SampledFrom([]centre.Role{centre.Role_AGENT, centre.Role_SUPERVISOR}).Draw(rt, "role")
		c.Agents[who].Access = rapid.SampledFrom([]string{"own_queues", "all_queues"}).Draw(rt, "access")
		return []id.ID{who}
	case 8:
		team := &centre.Team{Members: [][]byte{person(rt).Bytes()}, Supervisors: [][]byte{who.Bytes()}}
		c.Teams = map[id.ID]*centre.Team{name("team"): team}
		return []id.ID{who}
	}
	return nil
}
