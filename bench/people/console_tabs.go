package people

import (
	"context"
	"encoding/json"
	"slices"
	"sync"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// Hide hides the tabs.
func (all Consoles) Hide(ctx context.Context, progress measure.Progress) error {
	return measure.ForAll("hiding tabs", len(all), progress, func(i int) error {
		all[i].hide(ctx)
		return nil
	})
}

// Show shows all tabs at the same moment, and waits until they are current.
func (all Consoles) Show(ctx context.Context) error {
	var showing sync.WaitGroup
	for _, c := range all {
		showing.Go(func() { c.unhide(ctx) })
	}
	showing.Wait()
	return all.AwaitShown(ctx, "the lists of a tab that is shown")
}

// hide sends what a tab does that has been hidden for 30 s. It keeps the values.
func (c *Console) hide(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	requests := []client.Command{request("unwatch", protocol.Watch{View: "queues"})}
	for _, s := range c.pausable() {
		requests = append(requests, request("unsubscribe", protocol.Unsubscribe{Sub: s.Sub}))
	}
	c.ask(ctx, requests...)
}

// unhide renews what hide has ended.
func (c *Console) unhide(ctx context.Context) {
	c.page.Lock()
	defer c.page.Unlock()
	c.ask(ctx, c.renew(c.pausable())...)
}

// pausable returns the subscriptions that a hidden tab does not need. The page must be locked.
func (c *Console) pausable() []protocol.Subscribe {
	return slices.DeleteFunc(c.subscriptions(), func(s protocol.Subscribe) bool {
		var list struct{ Parked bool }
		_ = json.Unmarshal(s.Body, &list) // the bodies are objects
		return s.OnlyRemovals || list.Parked
	})
}
