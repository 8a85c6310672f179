package people

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/jsonscan"
)

// Seat says who sits at a console.
type Seat struct {
	Token      string
	Limit      int // conversations that an agent can hold
	Supervises bool
	Team       string // that a supervisor's wall shows; empty: the whole centre
}

// Console is a simulated agent or supervisor who also sends what the console does. It counts the results of its subscriptions, and does
// not decode them.
type Console struct {
	*agent
	Seat
	viewingEvery time.Duration

	agentBytes               atomic.Int64 // of the pushes of agents
	bytes, helloBytes        atomic.Int64
	losses                   atomic.Int64 // of the connection
	workingSince             atomic.Int64 // when this connection got the agent's work and offers, unix ms; 0 = not yet
	lostAtBytes, returnBytes atomic.Int64 // bytes at the kill, and from then until all was shown

	// page is locked until the requests of a change are answered, so the reader of the connection must not lock it.
	page struct {
		slowLock
		shell, pane []protocol.Subscribe // those of the pane end when another conversation is opened
		cards       map[string]keptCard  // by conversation
		lastSub     uint32
		conv        string // that is shown; empty: none
		opened      bool   // conv has ended, so the page follows it with the command open
		viewing     *time.Timer
		hasEnded    bool // whether one of the agent's conversations has ended
	}
	mu struct {
		sync.Mutex
		awaited map[string]bool      // the views and the numbers of subscriptions that load waits for; nil until load runs on this connection
		values  map[string]heldValue // by the number of the subscription
	}
}

// slowLock is a lock whose holder may wait for the server. The simulated time of a test would stand still while
// another goroutine waits for a sync.Mutex. The channel has room for one value.
type slowLock chan struct{}

func (l slowLock) Lock()   { l <- struct{}{} }
func (l slowLock) Unlock() { <-l }

// heldValue is what a simulated console keeps of the value of a subscription.
type heldValue struct {
	version string
	partial bool
}

func request(cmd string, body any) client.Command { return client.Command{Name: cmd, Body: body} }

// open says hello.
func (c *Console) open(ctx context.Context, d *Group) (err error) {
	c.page.slowLock = make(slowLock, 1)
	c.mu.values, c.page.cards = map[string]heldValue{}, map[string]keptCard{}
	o := d.options(d.agentsAt(), object{"role": "agent", "token": c.Token, "short": true}, nil)
	o.Received = func(f client.Frame, size int) { c.received(f, size, d.Counters) }
	o.Noted = func(n client.Note) {
		d.noted(n)
		switch n.What {
		case client.Lost:
			c.losses.Add(1)
			c.lost()
		case client.Resumed:
			go c.load(ctx) // it ends with the session
		}
	}
	if d.Record != nil {
		o.Sent = func(frame []byte) { fmt.Fprintf(d.Record, "{\"page\":%q,\"frame\":%s}\n", c.kind(), frame) }
	}
	c.page.Lock()
	defer c.page.Unlock()
	if c.agent, err = d.openAgent(ctx, o, c.Limit); err != nil {
		return err
	}
	c.agent.console, c.viewingEvery = c, time.Duration(float64(viewingEvery)/cmp.Or(d.Speed, 1))
	c.page.shell = c.number(shellSubscriptions(c.id)...)
	if c.Supervises {
		c.page.pane = c.number(wallSubscriptions(c.Team)...)
	} else {
		c.page.pane = c.number(homeSubscriptions()...)
	}
	return nil
}

func (c *Console) kind() string {
	switch {
	case c.Team != "":
		return "supervisor"
	case c.Supervises:
		return "wall"
	}
	return "agent"
}

func (c *Console) received(f client.Frame, size int, all *measure.Counters) {
	c.bytes.Add(int64(size))
	c.helloBytes.CompareAndSwap(0, int64(size))
	switch f.Ev {
	case "agents":
		c.agentBytes.Add(int64(size))
		c.arrived(f.Ev)
	case "queues":
		c.arrived(f.Ev)
	case "result":
		c.receivedResult(f.Body, all)
	case "me":
		c.workingSince.CompareAndSwap(0, time.Now().UnixMilli())
	}
}

func (c *Console) receivedResult(body []byte, all *measure.Counters) {
	sub := string(jsonscan.Member(body, "sub"))
	// The fields come in this order, so the value need not be scanned.
	rest, hasVersion := bytes.CutPrefix(body[len(`{"sub":,`)+len(sub):], []byte(`"version":"`))
	var version []byte
	if hasVersion {
		version, rest, _ = bytes.Cut(rest, []byte(`",`))
	}
	var result struct {
		Value, Patch struct{ Partial json.RawMessage }
		Error        *client.Error
	}
	// Few results have these words, and the others need not be decoded.
	if bytes.HasPrefix(rest, []byte(`"error"`)) || bytes.Contains(rest, []byte(`"partial"`)) {
		_ = json.Unmarshal(body, &result) // the client has checked the syntax
	}
	c.mu.Lock()
	value := c.mu.values[sub]
	value.version = string(version)
	if result.Patch.Partial != nil || bytes.HasPrefix(rest, []byte(`"value"`)) {
		value.partial = string(result.Value.Partial) == "true" || string(result.Patch.Partial) == "true"
	}
	c.mu.values[sub] = value
	c.mu.Unlock()
	switch {
	case result.Error == nil && !value.partial:
		c.arrived(sub)
	case result.Error != nil && !result.Error.Retry():
		all.Note(&all.Failed, "subscription %s of the page %q: %v", sub, c.kind(), result.Error)
		c.arrived(sub)
	}
}

// ask sends requests at the same time, as a page does, and waits for their answers. A refusal counts as a failure of the run.
func (c *Console) ask(ctx context.Context, requests ...client.Command) {
	if ctx.Err() != nil {
		return
	}
	due, cancel := context.WithTimeout(ctx, c.group.Patience)
	defer cancel()
	if err := c.conn.DoAll(due, requests...); err != nil && ctx.Err() == nil {
		c.group.Fail("console of %s: %v", c.id, err)
	}
}

// number gives new subscriptions their numbers. The page must be locked.
func (c *Console) number(subs ...protocol.Subscribe) []protocol.Subscribe {
	for i := range subs {
		c.page.lastSub++
		subs[i].Sub = c.page.lastSub
	}
	return subs
}

func subscribe(subs []protocol.Subscribe) (requests []client.Command) {
	for _, s := range subs {
		requests = append(requests, request("subscribe", s))
	}
	return requests
}

// unsubscribe returns the requests that end subscriptions, whose values are no longer awaited.
func (c *Console) unsubscribe(subs []protocol.Subscribe) (requests []client.Command) {
	for _, s := range subs {
		sub := strconv.Itoa(int(s.Sub))
		c.arrived(sub)
		c.mu.Lock()
		delete(c.mu.values, sub)
		c.mu.Unlock()
		requests = append(requests, request("unsubscribe", protocol.Unsubscribe{Sub: s.Sub}))
	}
	return requests
}

// signIn loads the first page, and has an agent accept work.
func (c *Console) signIn(ctx context.Context) error {
	c.load(ctx)
	if c.Supervises {
		return nil
	}
	return c.group.Command(ctx, c.conn, "presence", object{"state": "accepting"})
}

// load sends what follows each hello.
func (c *Console) load(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	var views []string
	if c.Supervises {
		views = append(views, "agents")
	}
	for conv, card := range c.page.cards {
		if conv != c.page.conv && card.losses < c.losses.Load() {
			c.unsubscribe(card.subs) // the connection has ended it, so nothing is sent
			delete(c.page.cards, conv)
		}
	}
	requests := c.renew(c.subscriptions(), views...)
	if c.page.opened {
		requests = append(requests, request("open", object{"conv": c.page.conv}))
	}
	if c.Supervises {
		wall := protocol.Watch{View: "agents", Wall: &protocol.WallQuery{Team: c.Team}}
		requests = append(requests, request("watch", wall))
	}
	c.ask(ctx, requests...)
}

// subscriptions returns all that the page has. It must be locked.
func (c *Console) subscriptions() []protocol.Subscribe {
	all := slices.Concat(c.page.shell, c.page.pane)
	for _, card := range c.page.cards {
		all = append(all, card.subs...)
	}
	return all
}

// renew returns the requests for the queues and for subscriptions, to which it adds their versions. From now on the
// console awaits their values, and those of further views.
func (c *Console) renew(subs []protocol.Subscribe, views ...string) []client.Command {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.awaited = map[string]bool{"queues": true}
	for _, view := range views {
		c.mu.awaited[view] = true
	}
	for i, s := range subs {
		sub := strconv.Itoa(int(s.Sub))
		c.mu.awaited[sub] = true
		subs[i].Version = c.mu.values[sub].version
	}
	return append(subscribe(subs), request("watch", protocol.Watch{View: "queues", WaitingOnly: !c.Supervises}))
}

func (c *Console) lost() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.awaited = nil
	c.workingSince.Store(0)
}

func (c *Console) arrived(what string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.awaited[what] {
		c.returnBytes.Store(c.bytes.Load() - c.lostAtBytes.Load())
	}
	delete(c.mu.awaited, what)
}

// shown reports whether each watch and subscription of load has had a complete value on the present connection.
func (c *Console) shown() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.awaited != nil && len(c.mu.awaited) == 0
}

// works reports whether the agent has the conversations and offers on the present connection.
func (c *Console) works() bool { return c.workingSince.Load() != 0 }
