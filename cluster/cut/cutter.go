// Package cut finds consistent states of a running cluster without holding anything back, and reads the entries between two of them. A cut is a
// position in the log of each shard. See "Cuts" in cluster/backup/DESIGN.md.
package cut

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/cluster/replica"
	"parley/engine/id"
)

// Since is the cluster version from which all nodes understand marked messages.
const Since = 5

// The two rounds of a cut are bounded. Both limits are twice what a round takes at round trips of 500 ms.
const (
	// recordWithin is for one round trip. It must stay below the markLife of all releases in the cluster.
	recordWithin = time.Second
	// confirmWithin is for two: to the leader, and from there to a quorum.
	confirmWithin = 2 * time.Second
)

// Errors of a Cutter.
var (
	ErrNoLeader   = errors.New("cut: a shard has no leader that answers")
	ErrGap        = errors.New("cut: the nodes do not have the entries since the last cut")
	ErrRolledBack = errors.New("cut: the nodes lack entries that the last cut has")
)

// Host is what a Cutter needs of the replicas: replica.Host.
type Host interface {
	NodeID() id.ID
	Shards() uint16
	Term(shard uint16) uint64
	Positions() []journal.Position
	ReadIndex(shard uint16, term uint64, done func(error))
	Reached(ctx context.Context, claims []replica.Claim) error
	ReadRun(shard uint16, after journal.Position, upTo, maxBytes uint64) (journal.Run, error)
	ReleaseEntries(shard uint16, upTo uint64)
}

// PeerRequests sends requests to other nodes: member.PeerRequests.
type PeerRequests interface {
	Ask(ctx context.Context, to id.ID, question string, body []byte) ([]byte, error)
	Answer(question string, f member.Answer)
}

// Options configures a Cutter. Host and Marker have no default.
type Options struct {
	Host     Host
	Marker   *Marker        // through which all messages between this node and the others pass
	Requests PeerRequests   // nil: this node is alone
	Others   func() []id.ID // the other nodes that are alive; nil: none
	Noted    func(Note)     // called on each node with the note of a cut; may be nil

	// Relayed returns the nodes to which this one has no link, each with the node that passes requests on. nil: there are none.
	Relayed func() map[id.ID]id.ID
}

// Note is what the node that takes cuts tells all nodes, so that each of them can continue its work.
type Note struct {
	Stored  []journal.Position `json:"stored,omitempty"` // the nodes release their entries up to these positions
	Current time.Time          `json:"current,omitzero"` // until this time, nothing was acknowledged that Stored lacks
	Age     time.Duration      `json:"age,omitempty"`    // of the newest moment that can be restored; 0: unknown
}

// Cut is a consistent state of all shards. It contains everything that was acknowledged before Take was called, and the cause of
// everything that it contains.
type Cut struct {
	At      []journal.Position // by shard
	leaders []id.ID
}

// Cutter takes cuts on the node that leads shard 0, and answers its requests on the others. Its methods are safe for concurrent use.
type Cutter struct {
	opts   Options
	number atomic.Uint64
	asking sync.WaitGroup
}

// New returns a Cutter, and starts to answer the requests of other nodes.
func New(o Options) *Cutter {
	if o.Others == nil {
		o.Others = func() []id.ID { return nil }
	}
	if o.Relayed == nil {
		o.Relayed = func() map[id.ID]id.ID { return nil }
	}
	c := &Cutter{opts: o}
	o.Marker.bind(o.Host.Positions)
	if o.Requests != nil {
		for _, question := range []string{askRecord, askConfirm, askEntries} {
			o.Requests.Answer(question, func(_ id.ID, body []byte) ([]byte, error) { return c.answer(question, body) })
		}
	}
	return c
}

// Close waits for the requests to nodes that have not answered, for two seconds at most.
func (c *Cutter) Close() { c.asking.Wait() }

// Take returns a cut of the present state. prev is the last one, or nil. If nothing has changed, no quorum is asked, so that quiet groups stay
// quiet. A leader that was deposed within the last two seconds may then hide a change until the next cut.
//
// Errors: ErrNoLeader, ErrRolledBack (the state does not follow from prev), and those of ctx.
func (c *Cutter) Take(ctx context.Context, prev []journal.Position, note Note) (Cut, error) {
	name := cutID{c.opts.Host.Term(0), c.number.Add(1)}
	if name.Term == 0 {
		return Cut{}, fmt.Errorf("%w: this node does not lead shard 0", ErrNoLeader)
	}
	nodes := append(c.opts.Others(), c.opts.Host.NodeID())
	cut, err := c.collect(ctx, nodes, request{Cut: name, Note: note})
	if err != nil || slices.Equal(cut.At, prev) {
		return cut, err
	}
	if err := c.confirm(ctx, nodes, name, cut); err != nil {
		return Cut{}, err
	}
	for shard, p := range prev {
		if at := cut.At[shard]; at.Index <= p.Index && at != p {
			return Cut{}, fmt.Errorf("%w: shard %d is at entry %d of term %d, and was at entry %d of term %d", ErrRolledBack, shard, at.Index, at.Term, p.Index, p.Term)
		}
	}
	return cut, nil
}

// collect is the first round: each node records its positions, and returns those of the shards that it leads. The round ends when all shards
// have a leader, so a silent node that leads nothing does not delay it.
func (c *Cutter) collect(ctx context.Context, nodes []id.ID, r request) (Cut, error) {
	shards := c.opts.Host.Shards()
	cut := Cut{At: make([]journal.Position, shards), leaders: make([]id.ID, shards)}
	replies := c.askAll(ctx, nodes, askRecord, recordWithin, func(id.ID) request { return r })
	var failed error
	for range nodes {
		got := <-replies
		failed = errors.Join(failed, got.err)
		for _, claim := range got.Claims {
			if claim.Shard < shards && claim.Term > cut.At[claim.Shard].Term {
				cut.At[claim.Shard], cut.leaders[claim.Shard] = journal.Position{Index: claim.Index, Term: claim.Term}, got.node
			}
		}
		if !slices.Contains(cut.leaders, id.ID{}) {
			return cut, nil
		}
	}
	return Cut{}, errors.Join(fmt.Errorf("%w: shard %d", ErrNoLeader, slices.Index(cut.leaders, id.ID{})), failed)
}

// confirm is the second round: a quorum confirms each leader, so no later leader had written anything when the positions were recorded.
func (c *Cutter) confirm(ctx context.Context, nodes []id.ID, name cutID, cut Cut) error {
	claims := map[id.ID][]replica.Claim{}
	for shard, node := range cut.leaders {
		claims[node] = append(claims[node], cut.claim(shard))
	}
	replies := c.askAll(ctx, nodes, askConfirm, confirmWithin, func(node id.ID) request {
		return request{Cut: name, Claims: claims[node]}
	})
	for open := len(claims); open > 0; {
		switch got := <-replies; {
		case claims[got.node] == nil:
		case got.err != nil:
			return fmt.Errorf("%w: %w", ErrNoLeader, got.err)
		default:
			open--
		}
	}
	return nil
}

func (c Cut) claim(shard int) replica.Claim {
	return replica.Claim{Shard: uint16(shard), Term: c.At[shard].Term, Index: c.At[shard].Index}
}

// askAll sends a request to the nodes at the same time. Each has a reply within the limit.
func (c *Cutter) askAll(ctx context.Context, nodes []id.ID, question string, limit time.Duration, r func(id.ID) request) <-chan reply {
	replies := make(chan reply, len(nodes))
	for _, node := range nodes {
		ctx, cancel := context.WithTimeout(ctx, limit)
		c.asking.Go(func() {
			defer cancel()
			replies <- c.ask(ctx, node, question, r(node))
		})
	}
	return replies
}

// record answers the first round. A leader claims a shard only if it had applied an entry of its own term, and with it all earlier ones.
func (c *Cutter) record(r request) (claims []replica.Claim) {
	for shard, p := range c.opts.Marker.record(r.Cut) {
		if p.Term != 0 && p.Term == c.opts.Host.Term(uint16(shard)) {
			claims = append(claims, replica.Claim{Shard: uint16(shard), Term: p.Term, Index: p.Index})
		}
	}
	for shard, p := range r.Note.Stored {
		c.opts.Host.ReleaseEntries(uint16(shard), p.Index)
	}
	if c.opts.Noted != nil {
		c.opts.Noted(r.Note)
	}
	return claims
}

// stillLeads answers the second round.
func (c *Cutter) stillLeads(ctx context.Context, r request) error {
	c.opts.Marker.end(r.Cut)
	results := make(chan error, len(r.Claims))
	for _, claim := range r.Claims {
		c.opts.Host.ReadIndex(claim.Shard, claim.Term, func(err error) { results <- err })
	}
	for range r.Claims {
		select {
		case err := <-results:
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
