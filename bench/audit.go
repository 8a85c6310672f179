package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/client"
)

// ledger stores what every finished conversation must contain.
type ledger struct {
	mu struct {
		sync.Mutex
		all []entry
	}
}

type entry struct {
	conv string
	keys []string // of its messages, in order
}

func (b *ledger) add(conv string, keys []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.all = append(b.mu.all, entry{conv, keys})
}

// audit reads every finished conversation again, from each node in turn. Every acknowledged message must be there once, in
// order, and no other.
func (c Chats) audit(ctx context.Context, b *ledger, all *counters) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	gateways := c.Gateways()
	return forAll("reading conversations again", len(b.mu.all), c.Progress, func(i int) error {
		e := b.mu.all[i]
		got, err := c.keysOf(ctx, gateways[i%len(gateways)], e.conv)
		if err != nil {
			return fmt.Errorf("read %s again: %w", e.conv, err)
		}
		all.audited.Add(1)
		e.check(got, all)
		return nil
	})
}

// check counts the differences between the keys in a history and those that were acknowledged.
func (e entry) check(got []string, all *counters) {
	if slices.Equal(got, e.keys) {
		return
	}
	for _, key := range e.keys {
		switch n := count(got, key); {
		case n == 0:
			all.note(&all.lost, "%s is not in the history of %s", key, e.conv)
		case n > 1:
			all.note(&all.duplicated, "%s is %d times in the history of %s", key, n, e.conv)
		}
	}
	all.note(&all.outOfOrder, "the history of %s holds %d lines and not the %d that were sent, in their order", e.conv, len(got), len(e.keys))
}

// keysOf returns the keys of a conversation's messages, whose numbers must run from 1 without a gap.
func (c Chats) keysOf(ctx context.Context, base, conv string) (keys []string, err error) {
	for last, more := uint64(0), true; more; {
		var page struct {
			Events []client.Frame `json:"events"`
			More   bool           `json:"more"`
		}
		if err := c.patiently(ctx, base, "history", map[string]any{"conv": conv, "after": last, "limit": 200}, &page); err != nil {
			return nil, err
		}
		for _, f := range page.Events {
			if f.Seq != last+1 {
				return nil, fmt.Errorf("number %d after %d", f.Seq, last)
			}
			last = f.Seq
			var body struct {
				Key string `json:"key"`
			}
			if f.Ev == "message" && json.Unmarshal(f.Body, &body) == nil {
				keys = append(keys, body.Key)
			}
		}
		more = page.More
	}
	return keys, nil
}

// leastAgain is the wait after a temporary refusal that does not name one.
const leastAgain = 250 * time.Millisecond

// patiently repeats a REST request until it is answered.
func (c Chats) patiently(ctx context.Context, base, cmd string, body, ok any) error {
	ctx, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	for {
		err := client.REST(ctx, base, c.Token, cmd, body, ok)
		var refusal *client.Error
		if err == nil || !errors.As(err, &refusal) || !refusal.Retry() {
			return err
		}
		if !pause(ctx, max(leastAgain, time.Duration(refusal.RetryAfterMS)*time.Millisecond)) {
			return err
		}
	}
}

func count(all []string, one string) (n int) {
	for _, s := range all {
		if s == one {
			n++
		}
	}
	return n
}
