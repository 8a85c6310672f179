package replica

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/cluster/journal"
)

// ErrFrozen is returned if another freeze is active, or if this one has ended.
var ErrFrozen = errors.New("replica: frozen for another backup, or no longer frozen")

// Claim is a shard that this node leads and that has no proposals in flight.
type Claim struct {
	Shard uint16
	Term  uint64
	Index uint64 // applied on this node; all entries that were proposed before the freeze are included
}

// freeze holds back all proposals on this node, so that the states of all shards can be read at one moment.
type freeze struct {
	token uint64
	until time.Time
}

// Freeze holds back the proposals on this node until Thaw is called, or at the latest until the given time. When everything that
// was proposed before is applied, it returns the shards that this node leads. A batch that waits for longer than 500 ms is
// Dropped, and its actor decides again. token identifies the freeze.
//
// The states of the shards are consistent only if all nodes that may lead are frozen: then an effect that one shard has sent and
// another has not received is still pending. Callers that need this must call StillLed after they have pinned the states.
//
// Errors: ErrFrozen (another freeze is active), ErrNotLeader (the leader of a shard has changed in the meantime), ErrStopped, and
// those of ctx. After an error nothing is held back.
func (h *Host) Freeze(ctx context.Context, token uint64, until time.Time) ([]Claim, error) {
	if h.stopped() {
		return nil, journal.ErrStopped
	}
	if !h.freezes(token, until) {
		return nil, ErrFrozen
	}
	claims, err := h.atRest(ctx)
	if err != nil {
		h.Thaw(token)
		return nil, fmt.Errorf("hold proposals back: %w", err)
	}
	return claims, nil
}

func (h *Host) freezes(token uint64, until time.Time) bool {
	now := h.opts.Now()
	old := h.frozen.Load()
	if old != nil && old.token != token && now.Before(old.until) {
		return false
	}
	return h.frozen.CompareAndSwap(old, &freeze{token, until})
}

// atRest waits until the shards that this node leads have no proposals in flight.
func (h *Host) atRest(ctx context.Context) ([]Claim, error) {
	type answer struct {
		Claim
		err error
	}
	answers := make(chan answer, h.Shards())
	for s := range h.Shards() {
		h.worker(s).mailbox.put(event{kind: request, shard: s, do: func(w *worker, g *group) {
			if g == nil || g.leaving || g.led == 0 {
				answers <- answer{}
				return
			}
			w.sendWithheld(g)
			term := g.led
			g.calms = append(g.calms, func(index uint64, err error) { answers <- answer{Claim{s, term, index}, err} })
			w.touch(g)
		}})
	}
	var claims []Claim
	for range h.Shards() {
		select {
		case a := <-answers:
			if a.err != nil {
				return nil, a.err
			}
			if a.Term != 0 {
				claims = append(claims, a.Claim)
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return claims, nil
}

// isFrozen reports whether proposals are held back.
func (h *Host) isFrozen(now time.Time) bool {
	f := h.frozen.Load()
	return f != nil && now.Before(f.until)
}

// Thaw ends the freeze with the given token.
func (h *Host) Thaw(token uint64) {
	old := h.frozen.Load()
	if old == nil || old.token != token || !h.frozen.CompareAndSwap(old, nil) {
		return
	}
	for s := range h.Shards() {
		h.worker(s).mailbox.put(event{kind: request, shard: s, do: func(w *worker, g *group) {
			if g != nil && len(g.queued) > 0 {
				w.touch(g)
			}
		}})
	}
}

// StillLed returns nil if the freeze is still active and a quorum confirms that this node leads each of the shards in the term of
// its claim. In this case nothing was written to them since the freeze.
//
// Errors: ErrFrozen, ErrNotLeader, ErrStopped, and those of ctx.
func (h *Host) StillLed(ctx context.Context, token uint64, claims []Claim) error {
	if f := h.frozen.Load(); f == nil || f.token != token || !h.opts.Now().Before(f.until) {
		return ErrFrozen
	}
	answers := make(chan error, len(claims))
	for _, c := range claims {
		h.ReadIndex(c.Shard, c.Term, func(err error) { answers <- err })
	}
	return gather(ctx, answers, len(claims))
}

// Reached returns when the replicas on this node have applied the entries of the claims.
//
// Errors: ErrNotHeld, ErrNotLeader (this node led the shard but does not any more), ErrStopped, and those of ctx.
func (h *Host) Reached(ctx context.Context, claims []Claim) error {
	answers := make(chan error, len(claims))
	for _, c := range claims {
		h.worker(c.Shard).mailbox.put(event{kind: request, shard: c.Shard, do: func(w *worker, g *group) {
			if g == nil || g.leaving {
				answers <- fmt.Errorf("shard %d: %w", c.Shard, journal.ErrNotHeld)
				return
			}
			g.pending = append(g.pending, pendingRead{c.Index, []read{{done: func(err error) { answers <- err }}}})
			g.releaseReads()
			w.awaitApplier(g)
		}})
	}
	return gather(ctx, answers, len(claims))
}

func gather(ctx context.Context, answers <-chan error, n int) error {
	for range n {
		select {
		case err := <-answers:
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// releaseRestWaiters answers the calls that wait until the group is at rest, which means that everything that was proposed on
// this node is applied, and so is an entry of this term.
func (g *group) releaseRestWaiters() {
	if len(g.calms) == 0 || len(g.stepped) > 0 || len(g.flying) > 0 {
		return
	}
	if g.h.shards[g.shard].open.Load() != g.led || g.applied < g.rn.BasicStatus().GetCommit() {
		return
	}
	for _, c := range g.calms {
		c(g.applied, nil)
	}
	g.calms = nil
}

func (g *group) failRestWaiters(err error) {
	for _, c := range g.calms {
		c(0, err)
	}
	g.calms = nil
}
