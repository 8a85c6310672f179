package cut

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

const (
	// pageBytes is about the payload of one answer. It is small enough for the open connection, on which a request takes one round trip.
	pageBytes = 256 << 10
	// followWithin is how long the replicas of this node may take to apply a cut. The leaders are asked for what they lack then.
	followWithin = 150 * time.Millisecond
	// pageWithin bounds one request for entries. One large entry needs a connection of its own, and so up to 13 round trips.
	pageWithin = 8 * time.Second
)

// span is the entries of a shard that follow a position, up to an index.
type span struct {
	Shard uint16           `json:"shard"`
	After journal.Position `json:"after"`
	UpTo  uint64           `json:"up_to"`
}

// reading is one call of Read.
type reading struct {
	*Cutter
	cut Cut

	mu   sync.Mutex         // guards the other fields while the leaders are asked
	at   []journal.Position // how far each shard was read
	runs []journal.Run
	room int    // bytes that may still be read
	gone []bool // by shard: its leader does not have the next entry

	rolledBack error // a leader has another entry at the position of the earlier cut
}

// Read returns the entries that lead from an earlier cut to this one. A shard may have several runs, which are in order. They are read from the
// replicas of this node, then from the leaders, and then from any node, because a leader may have just started.
//
// Errors: ErrGap (also if there are more than maxBytes), ErrRolledBack, ErrNoLeader, and those of ctx.
func (c *Cutter) Read(ctx context.Context, from []journal.Position, cut Cut, maxBytes int) ([]journal.Run, error) {
	r := reading{Cutter: c, cut: cut, at: slices.Clone(from), room: maxBytes, gone: make([]bool, len(from))}
	r.awaitReplicas(ctx)
	failed := r.from(ctx, c.opts.Host.NodeID(), func(int) bool { return true })
	others := c.opts.Others()
	failed = errors.Join(failed, r.fromLeaders(ctx, others))
	for _, node := range others {
		failed = errors.Join(failed, r.from(ctx, node, func(shard int) bool { return r.gone[shard] && cut.leaders[shard] != node }))
	}
	for _, node := range append(others, c.opts.Host.NodeID()) { // a follower may not have applied the last entries yet
		failed = errors.Join(failed, r.from(ctx, node, func(shard int) bool { return r.gone[shard] && cut.leaders[shard] == node }))
	}
	if r.rolledBack != nil {
		return nil, r.rolledBack
	}
	if r.room < 0 {
		return nil, fmt.Errorf("%w: they have more than %d MB", ErrGap, maxBytes>>20)
	}
	for shard, p := range r.at {
		switch {
		case p.Index >= cut.At[shard].Index:
		case r.gone[shard] && ctx.Err() == nil:
			return nil, fmt.Errorf("%w: entry %d of shard %d", ErrGap, p.Index+1, shard)
		default:
			return nil, errors.Join(fmt.Errorf("%w: shard %d", ErrNoLeader, shard), failed)
		}
	}
	return r.runs, nil
}

func (r *reading) awaitReplicas(ctx context.Context) {
	var behind []replica.Claim
	for shard, p := range r.opts.Host.Positions() {
		if p.Index > 0 && p.Index < r.cut.At[shard].Index {
			behind = append(behind, r.cut.claim(shard))
		}
	}
	ctx, cancel := context.WithTimeout(ctx, followWithin)
	defer cancel()
	_ = r.opts.Host.Reached(ctx, behind) // otherwise the leaders are asked
}

// fromLeaders asks all leaders at the same time, so that their round trips do not add up.
func (r *reading) fromLeaders(ctx context.Context, nodes []id.ID) error {
	errs := make([]error, len(nodes))
	var asking sync.WaitGroup
	for i, node := range nodes {
		asking.Go(func() { errs[i] = r.from(ctx, node, func(shard int) bool { return r.cut.leaders[shard] == node }) })
	}
	asking.Wait()
	return errors.Join(errs...)
}

// from reads what a node has of the wanted shards. Concurrent calls must want different shards.
func (r *reading) from(ctx context.Context, node id.ID, wanted func(shard int) bool) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.room >= 0 {
		var spans []span
		for shard, p := range r.at {
			if upTo := r.cut.At[shard].Index; p.Index < upTo && wanted(shard) {
				spans = append(spans, span{uint16(shard), p, upTo})
			}
		}
		if len(spans) == 0 {
			break
		}
		r.mu.Unlock()
		page, cancel := context.WithTimeout(ctx, pageWithin)
		got := r.ask(page, node, askEntries, request{Spans: spans})
		cancel()
		r.mu.Lock()
		for _, shard := range got.Gone {
			r.gone[shard] = r.gone[shard] || r.cut.leaders[shard] == node
		}
		for _, shard := range got.Diverged {
			if r.cut.leaders[shard] == node {
				r.rolledBack = fmt.Errorf("%w: shard %d has another entry %d", ErrRolledBack, shard, r.at[shard].Index)
			}
		}
		if len(got.Runs) == 0 {
			return got.err
		}
		for _, run := range got.Runs {
			r.at[run.Shard], r.runs, r.room = run.End(), append(r.runs, run), r.room-run.Size()
		}
	}
	return nil
}

// entries answers with the first entries of the spans that this node has.
func (c *Cutter) entries(spans []span) (a answer, err error) {
	room := pageBytes
	for _, s := range spans {
		if room <= 0 {
			break
		}
		switch run, err := c.opts.Host.ReadRun(s.Shard, s.After, s.UpTo, uint64(room)); {
		case err == nil:
			a.Runs, room = append(a.Runs, run), room-run.Size()
		case errors.Is(err, journal.ErrCompacted):
			a.Gone = append(a.Gone, s.Shard)
		case errors.Is(err, journal.ErrDiverged):
			a.Gone, a.Diverged = append(a.Gone, s.Shard), append(a.Diverged, s.Shard)
		case !errors.Is(err, journal.ErrUnavailable) && !errors.Is(err, journal.ErrNotHeld):
			return answer{}, err
		}
	}
	return a, nil
}
