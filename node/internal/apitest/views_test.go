package apitest_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// pageClient is a page that updates its conversations only with the fields that the server sends.
type pageClient[T protocol.Row | protocol.Conv] struct {
	*wsClient
	hello protocol.Hello
	views client.Views[T]
	taken int             // number of frames read
	opens map[uint64]bool // requests that opened a conversation; their answers contain its row
}

func openTab[T protocol.Row | protocol.Conv](h *testCentre, hello protocol.Hello) *pageClient[T] {
	p := &pageClient[T]{hello: hello, views: client.Views[T]{}}
	p.connect(h)
	return p
}

func (p *pageClient[T]) connect(h *testCentre) protocol.HelloOK {
	h.t.Helper()
	var err error
	p.wsClient, _, err = h.dial("")
	h.ok(err)
	p.taken, p.opens = 0, map[uint64]bool{}
	return done[protocol.HelloOK](p.wsClient, "hello", p.hello)
}

// take applies the frames that have arrived since the last call.
func (p *pageClient[T]) take() {
	p.h.t.Helper()
	got, _ := p.received()
	for _, f := range got[p.taken:] {
		if p.opens[f.Re] {
			f = frame{Ev: "row", Body: f.OK}
			var ok protocol.RowOK
			p.h.ok(json.Unmarshal(f.Body, &ok))
			f.Conv = ok.Row.Conv
		}
		p.h.ok(p.views.Take(client.Frame{Ev: f.Ev, Conv: f.Conv, Seq: f.Seq, Body: f.Body, Set: f.Set}))
	}
	p.taken = len(got)
}

// reconnect connects again after a while with the page's cursors. With ahead they are invalid.
func (p *pageClient[T]) reconnect(h *testCentre, away time.Duration, ahead uint64) protocol.HelloOK {
	p.take()
	_ = p.ws.Close()
	h.pass(away)
	p.hello.Resume = nil
	for _, conv := range slices.Sorted(maps.Keys(p.views)) {
		p.hello.Resume = append(p.hello.Resume, protocol.Cursor{Conv: conv, Seq: seq(p.views[conv]) + ahead})
	}
	return p.connect(h)
}

func seq(view any) uint64 {
	if row, agent := view.(protocol.Row); agent {
		return row.Seq
	}
	return view.(protocol.Conv).Seq
}

// randomCentre is a centre with pages whose users act at random.
type randomCentre struct {
	*testCentre
	r         *rand.Rand
	customers []*pageClient[protocol.Conv]
	agents    []*pageClient[protocol.Row] // the last one is a supervisor who opens every conversation
	convs     []string
	done      []string // all steps, to be printed after a failure
}

func (c *randomCentre) people() []string {
	var all []string
	for _, p := range demo.People[:3] {
		all = append(all, id.Format(id.Agent, p.ID))
	}
	return all
}

func one[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

// start starts a conversation of a customer, which the supervisor opens.
func (c *randomCentre) start(p *pageClient[protocol.Conv]) {
	f := p.call("start", protocol.Start{Text: "Hello", Name: "Anna"})
	if f.Error != nil {
		return
	}
	var ok protocol.StartOK
	c.ok(json.Unmarshal(f.OK, &ok))
	p.views[ok.Conv] = protocol.Conv{Conv: ok.Conv} // its events follow, and then the whole object
	c.convs = append(c.convs, ok.Conv)
	c.open(ok.Conv)
}

func (c *randomCentre) open(conv string) {
	sup := c.agents[len(c.agents)-1]
	sup.opens[sup.next+1] = true
	done[protocol.RowOK](sup.wsClient, "open", protocol.OfConv{Conv: conv})
}

func (l *wsClient) frames() []frame {
	got, _ := l.received()
	return got
}

// step does a random step, which may be refused.
func (c *randomCentre) step() {
	customer, n := one(c.r, c.customers), c.r.IntN(len(c.agents))
	agent, conv, who := c.agents[n], one(c.r, c.convs), one(c.r, c.people())
	switch what := c.r.IntN(20); what {
	case 0, 1, 2:
		c.note("customer writes", conv)
		f := customer.call("send", protocol.Send{Conv: conv, Text: fmt.Sprint("customer ", len(c.done))})
		var ok protocol.SendOK
		if f.Error == nil && json.Unmarshal(f.OK, &ok) == nil && ok.Moved != nil && !slices.Contains(c.convs, ok.Moved.Conv) {
			c.convs = append(c.convs, ok.Moved.Conv)
			c.open(ok.Moved.Conv)
		}
	case 3, 4, 5:
		c.note("agent writes", n, conv)
		agent.call("send", protocol.Send{Conv: conv, Text: fmt.Sprint("agent ", len(c.done))})
	case 6:
		c.note("note", n, conv)
		agent.call("note", protocol.Send{Conv: conv, Text: "between us"})
	case 7, 8:
		for _, f := range agent.frames() {
			if o := f.offer(conv); o != "" {
				c.note("accept", n, conv)
				agent.call("accept", protocol.OfOffer{Conv: conv, Offer: o})
				break
			}
		}
	case 9, 10, 11, 12:
		cmd := []string{"resolve", "reopen", "unassign", "pick"}[what-9]
		c.note(cmd, n, conv)
		agent.call(cmd, protocol.OfConv{Conv: conv})
	case 13:
		c.note("assign", n, conv, who)
		agent.call("assign", protocol.Assign{Conv: conv, Agent: who, Forced: c.r.IntN(2) == 0})
	case 14, 15:
		state := one(c.r, []string{"accepting", "accepting", "not_accepting", "break", "call"})
		c.note("presence", n, state)
		s := protocol.SetPresence{State: state}
		if state == "break" {
			s.Reason = "Lunch"
		}
		agent.call("presence", s)
	case 16:
		c.note("customer ends or rates", conv)
		if c.r.IntN(3) == 0 {
			customer.call("end", protocol.OfConv{Conv: conv})
		}
		customer.call("rate", protocol.Rate{Conv: conv, Score: "good", Comment: "Quick"})
		c.start(customer)
	case 17:
		away := one(c.r, []time.Duration{time.Second, 20 * time.Second, 3 * time.Minute})
		c.note("customer reconnects", away)
		for _, v := range customer.reconnect(c.testCentre, away, 0).Conversations {
			if _, known := customer.views[v.Conv]; !known || c.r.IntN(2) == 0 { // a page may also continue from its own cursor
				customer.views[v.Conv] = v
			}
		}
	case 18:
		away, ahead := one(c.r, []time.Duration{time.Second, 20 * time.Second, 3 * time.Minute}), one(c.r, []uint64{0, 0, 1000})
		c.note("agent reconnects", n, away, ahead)
		agent.reconnect(c.testCentre, away, ahead)
		if n == len(c.agents)-1 {
			for _, conv := range c.convs {
				c.open(conv)
			}
		}
	default:
		wait := one(c.r, []time.Duration{time.Second, 31 * time.Second, 3 * time.Minute})
		c.note("time", wait)
		c.pass(wait)
	}
}

func (c *randomCentre) note(what ...any) { c.done = append(c.done, fmt.Sprint(what...)) }

// check compares the data of the pages with newly loaded data.
func (c *randomCentre) check() {
	c.t.Helper()
	c.pass(2 * time.Second)
	for n, p := range c.agents {
		p.take()
		for conv, held := range p.views {
			fresh := done[protocol.RowOK](p.wsClient, "view", protocol.OfConv{Conv: conv}).Row
			self := c.people()[n]
			mine := func(a *protocol.Named) bool { return a != nil && a.ID == self }
			opened := n == len(c.agents)-1 && slices.Contains(c.convs, conv)
			if !opened && (!mine(fresh.Owner) || fresh.EndedAt != 0) && !mine(fresh.OfferedTo) {
				continue // ended, or of another agent: the agent gets no more updates
			}
			for _, r := range []*protocol.Row{&held, &fresh} { // updated by pushes
				r.Delivered, r.Seen, r.MySeen = 0, 0, 0
			}
			c.same(fmt.Sprint("agent ", n), held, fresh)
		}
	}
	for n, p := range c.customers {
		p.take()
		other := openTab[protocol.Conv](c.testCentre, protocol.Hello{Role: "customer", Inbox: p.hello.Inbox, Secret: p.hello.Secret})
		got := other.frames()
		var ok protocol.HelloOK
		c.ok(json.Unmarshal(got[0].OK, &ok))
		for _, fresh := range ok.Conversations {
			held := p.views[fresh.Conv]
			for _, v := range []*protocol.Conv{&held, &fresh} {
				v.Delivered, v.Seen, v.Unread, v.Position = 0, 0, 0, 0
			}
			c.same(fmt.Sprint("customer ", n), held, fresh)
		}
		_ = other.ws.Close()
	}
}

func (c *randomCentre) same(who string, held, fresh any) {
	c.t.Helper()
	if !reflect.DeepEqual(held, fresh) {
		a, _ := json.Marshal(held)
		b, _ := json.Marshal(fresh)
		c.t.Fatalf("%s holds\n%s\nand a fresh load gives\n%s\nafter %q", who, a, b, c.done)
	}
}

// After the event stream, a page has the same data as after loading it again, whatever happened and however often it
// reconnected.
func TestAssignedFieldsAreWhatAFreshLoadGives(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				c := &randomCentre{testCentre: h, r: rand.New(rand.NewPCG(seed, 7))}
				for n := range 3 {
					c.agents = append(c.agents, openTab[protocol.Row](h, protocol.Hello{Role: "agent", Token: h.token(n)}))
				}
				for n := range 2 {
					c.customers = append(c.customers, openTab[protocol.Conv](h, protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(byte(200 + n))}))
					c.start(c.customers[n])
				}
				for n := range 150 {
					c.step()
					if n%5 == 0 {
						c.check()
					}
				}
				c.check()
			})
		})
	}
}
