package bench

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"parley/client"
	"parley/gateway/protocol"
)

// hiddenFor is how long tabs stay paused, before the time is compressed.
const hiddenFor = 10 * time.Second

// showTabs pauses the tabs of all agents, and measures how they are shown again. t has the figures of all customers.
func (r *centreRun) showTabs(ctx context.Context, t *customer) error {
	err := forAll("hiding tabs", len(r.agents), r.Progress, func(i int) error {
		r.agents[i].hide(ctx)
		return nil
	})
	if err != nil {
		return err
	}
	rest(ctx, time.Duration(float64(hiddenFor)/r.Speed), "working", r.Progress)
	r.Progress("showing tabs", 0, 0)
	t.discardFigures()
	began := time.Now()
	var all sync.WaitGroup
	for _, c := range r.agents {
		all.Go(func() { c.unhide(ctx) })
	}
	all.Wait()
	if err := r.agents.await(ctx, "the lists of a tab that is shown", (*console).shown); err != nil {
		return err
	}
	r.report.ShowSeconds, r.report.ShowAck = time.Since(began).Seconds(), t.ack.quantiles()
	return nil
}

// hide sends what a tab does that has been hidden for 30 s. It keeps the values.
func (c *console) hide(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	requests := []client.Command{request("unwatch", protocol.Watch{View: "queues"})}
	for _, s := range c.pausable() {
		requests = append(requests, request("unsubscribe", protocol.Unsubscribe{Sub: s.Sub}))
	}
	c.ask(ctx, requests...)
}

// unhide renews what hide has ended.
func (c *console) unhide(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	c.ask(ctx, c.renew(c.pausable())...)
}

// pausable returns the subscriptions that a hidden tab does not need. The page must be locked.
func (c *console) pausable() []protocol.Subscribe {
	return slices.DeleteFunc(slices.Concat(c.page.shell, c.page.pane), func(s protocol.Subscribe) bool {
		var list struct{ Parked bool }
		_ = json.Unmarshal(s.Body, &list) // the bodies are objects
		return s.OnlyRemovals || list.Parked
	})
}
