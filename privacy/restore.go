package privacy

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/msg/era"
)

// joinedWithin is how long a list of erasures waits for the logs of customers.
const joinedWithin = 5 * time.Second

// Erasures returns the entries for the list that a restore repeats. An erasure that is redacted has two.
//
// The register learns the records from before a customer's sign-in only when the erasure is redacted, and a backup may be older than that
// sign-in. So they are added to the other entries here. If a customer's shard does not answer, the entry is listed without them, because
// the other erasures must be saved. Errors: those of actornode.Node.History.
func (x *Eraser) Erasures(ctx context.Context) ([]*era.Erasure, error) {
	all, err := x.registered(ctx)
	if err != nil {
		return nil, err
	}
	entries := map[string]int{}
	for _, e := range all {
		entries[erasures.Key(e)]++
	}
	ctx, cancel := context.WithTimeout(ctx, joinedWithin)
	defer cancel()
	var group errgroup.Group
	group.SetLimit(eraseAtOnce)
	for i, e := range all {
		if len(e.Contacts) > 0 && entries[erasures.Key(e)] == 1 {
			all[i] = proto.CloneOf(e)
			group.Go(func() error { return x.addJoined(ctx, all[i]) })
		}
	}
	if err := group.Wait(); err != nil {
		x.opts.Logger.Warn("the list of erasures may lack records from before a sign-in until it is updated again", "err", err)
	}
	return all, nil
}

// registered returns all entries of the register.
func (x *Eraser) registered(ctx context.Context) (all []*era.Erasure, err error) {
	err = x.eachEvent(ctx, erasures.Register, func(e *event.Event) {
		body, _ := e.Body.(*era.Event)
		for _, entry := range [...]*era.Erasure{body.GetRecorded(), body.GetRedacted()} {
			if entry != nil {
				all = append(all, entry)
			}
		}
	})
	return all, err
}

// Repeat repeats those of the listed erasures that the register lacks, because they are newer than the backup from which it was
// restored. It waits until nobody can read their data, and may be called again after an interruption.
//
// Errors: a *entity.Refusal, the sentinels of actors, and those of ctx.
func (x *Eraser) Repeat(ctx context.Context, listed []*era.Erasure) error {
	registered, err := x.registered(ctx)
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for _, e := range registered {
		known[erasures.Key(e)] = true
	}
	for _, e := range listed {
		if known[erasures.Key(e)] {
			continue
		}
		if err := x.node.Do(ctx, erasures.Register, &era.Command{Body: &era.Command_Record{Record: e}}); err != nil {
			return err
		}
	}
	return x.awaitRegister(ctx)
}

// awaitRegister waits until all erasures of the register are redacted.
func (x *Eraser) awaitRegister(ctx context.Context) error {
	look := time.NewTicker(200 * time.Millisecond)
	defer look.Stop()
	for looks := 0; ; looks++ {
		m, err := x.node.View(ctx, erasures.Register)
		if v, _ := m.(*era.View); err == nil && len(v.GetPending()) == 0 {
			return nil
		}
		if looks%50 == 25 {
			why := ""
			if s, _ := x.node.EntityStatus(ctx, erasures.Register); len(s.Effects) > 0 {
				why = s.Effects[0].Why
			}
			x.opts.Logger.Warn("the node serves when the erasures since the backup are repeated", "waits_for", why)
		}
		select {
		case <-look.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
