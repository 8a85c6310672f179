package people

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
)

// ledger stores what every conversation must contain.
type ledger struct {
	mu struct {
		sync.Mutex
		all []entry
	}
}

type entry struct {
	conv       string
	keys       []string // of its messages, in order
	unanswered string   // key of a last message without an acknowledgement, which may be stored or not
	reader     string   // token with which it is read; empty: the administrator's
}

func (b *ledger) add(e entry) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.mu.all = append(b.mu.all, e)
}

// RecordStart adds a conversation of one message to those of the audit.
func (g *Group) RecordStart(conv, key string) {
	g.ledger.add(entry{conv: conv, keys: []string{key}})
}

// AuditAll reads every recorded conversation again, from each node in turn. Every acknowledged message must be there
// once, in order, and no other.
func (g *Group) AuditAll(ctx context.Context, token string, progress measure.Progress) error {
	b := &g.ledger
	b.mu.Lock()
	defer b.mu.Unlock()
	var nodes []*fixture.API
	for i := range g.Gateways {
		nodes = append(nodes, &fixture.API{Gateways: slices.Concat(g.Gateways[i:], g.Gateways[:i]), Patience: g.Patience})
	}
	return measure.ForAll("reading conversations again", len(b.mu.all), progress, func(i int) error {
		e := b.mu.all[i]
		got, err := keysOf(ctx, nodes[i%len(nodes)], cmp.Or(e.reader, token), e.conv)
		if err != nil {
			return fmt.Errorf("read %s again: %w", e.conv, err)
		}
		g.Counters.Audited.Add(1)
		e.check(got, g.Counters)
		return nil
	})
}

// check counts the differences between the keys in a history and those that were acknowledged.
func (e entry) check(got []string, all *measure.Counters) {
	if slices.Equal(got, e.keys) || e.unanswered != "" && slices.Equal(got, append(slices.Clip(e.keys), e.unanswered)) {
		return
	}
	for _, key := range e.keys {
		switch n := count(got, key); {
		case n == 0:
			all.Note(&all.Lost, "%s is not in the history of %s", key, e.conv)
		case n > 1:
			all.Note(&all.Duplicated, "%s is %d times in the history of %s", key, n, e.conv)
		}
	}
	all.Note(&all.OutOfOrder, "the history of %s holds %d lines and not the %d that were sent, in their order", e.conv, len(got), len(e.keys))
}

// keysOf returns the keys of a conversation's messages, whose numbers must run from 1 without a gap.
func keysOf(ctx context.Context, api *fixture.API, token, conv string) (keys []string, err error) {
	for last, more := uint64(0), true; more; {
		var page struct {
			Events []client.Frame `json:"events"`
			More   bool           `json:"more"`
		}
		if err := api.DoAs(ctx, token, "history", map[string]any{"conv": conv, "after": last, "limit": 200}, &page); err != nil {
			return nil, err
		}
		for _, f := range page.Events {
			if f.Seq != last+1 {
				return nil, fmt.Errorf("number %d after %d", f.Seq, last)
			}
			last = f.Seq
			if key := StringField(f.Body, "key"); f.Ev == "message" && key != "" {
				keys = append(keys, key)
			}
		}
		more = page.More
	}
	return keys, nil
}

func count(all []string, one string) (n int) {
	for _, s := range all {
		if s == one {
			n++
		}
	}
	return n
}
