package backup

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"time"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/cluster/replica"
	"parley/engine/id"
)

// Host is what a coordinator needs of the replicas: replica.Host.
type Host interface {
	NodeID() id.ID
	Shards() uint16
	Group(shard uint16) journal.Group
	Freeze(ctx context.Context, token uint64, until time.Time) ([]replica.Claim, error)
	Thaw(token uint64)
	StillLed(ctx context.Context, token uint64, claims []replica.Claim) error
	Reached(ctx context.Context, claims []replica.Claim) error
	Snapshot(shard uint16) (*journal.Snapshot, error)
}

// PeerRequests sends requests to other nodes: member.PeerRequests.
type PeerRequests interface {
	Ask(ctx context.Context, to id.ID, question string, body []byte) ([]byte, error)
	Answer(question string, f member.Answer)
}

// Options configures a Coordinator. Host and Now have no default.
type Options struct {
	Host     Host
	Requests PeerRequests   // nil: this node is alone
	Others   func() []id.ID // the other nodes that are alive; nil: none
	Now      func() time.Time
	Logger   *slog.Logger // nil: discarded
}

// idleLife is how long a backup that is not read keeps its pins.
const idleLife = 10 * time.Minute

// maxPinned bounds the backups for which a node holds pins at the same time, because each keeps old tables from being
// deleted.
const maxPinned = 2

// Errors of a coordinator.
var (
	ErrBusy     = errors.New("backup: two backups are already running: wait until one ends. An interrupted one ends after 10 minutes")
	ErrUnpinned = errors.New("backup: this backup is not running here, or was not read for 10 minutes")
)

// Coordinator is a node's part in backups. It freezes the cluster at a moment at which the states of all shards are
// consistent, pins them, and streams them. Methods are safe for concurrent use.
type Coordinator struct {
	opts Options
	mu   struct {
		sync.Mutex
		closed bool
		pinned map[uint64]*pinned
	}
}

// pinned is what one backup holds on this node.
type pinned struct {
	shards map[uint16]*pin
	away   map[uint16]id.ID // shards that are pinned on other nodes
	idle   *time.Timer      // ends the backup
	keep   *time.Timer      // renews the pins of the other nodes
}

// New returns a coordinator and starts to answer the requests of others.
func New(opts Options) *Coordinator {
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.DiscardHandler)
	}
	if opts.Others == nil {
		opts.Others = func() []id.ID { return nil }
	}
	d := &Coordinator{opts: opts}
	d.mu.pinned = map[uint64]*pinned{}
	if opts.Requests != nil {
		d.answer()
	}
	return d
}

// WriteTo streams a shard of a backup from this or another node, in the format of journal.CheckSnapshot.
//
// Errors: ErrUnpinned, those of the node that has pinned it, and those of w.
func (d *Coordinator) WriteTo(ctx context.Context, token uint64, shard uint16, w io.Writer) error {
	p, away, err := d.find(token, shard)
	if err != nil {
		return err
	}
	if p == nil {
		return d.fetch(ctx, away, token, shard, shardReader{d, token, w})
	}
	s, err := p.open()
	if err != nil {
		return err
	}
	_, err = io.Copy(shardReader{d, token, w}, s)
	return errors.Join(err, s.Close())
}

// find returns the pin of a shard, or the node that has it, and keeps the backup alive.
func (d *Coordinator) find(token uint64, shard uint16) (*pin, id.ID, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	b := d.mu.pinned[token]
	if b == nil {
		return nil, id.ID{}, ErrUnpinned
	}
	b.idle.Reset(idleLife)
	if p := b.shards[shard]; p != nil {
		return p, id.ID{}, nil
	}
	if node, ok := b.away[shard]; ok {
		return nil, node, nil
	}
	return nil, id.ID{}, ErrUnpinned
}

// KeepAlive reports whether a backup has pins here, and keeps it alive. It is called while attachments are read, which the
// coordinator does not see.
func (d *Coordinator) KeepAlive(token uint64) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	b := d.mu.pinned[token]
	if b != nil {
		b.idle.Reset(idleLife)
	}
	return b != nil
}

// pin pins the present states of shards for a backup, and returns their positions. Errors: ErrBusy, journal.ErrStopped, and
// those of a snapshot.
func (d *Coordinator) pin(token uint64, shards []uint16) ([]replica.Claim, error) {
	var at []replica.Claim
	pins := map[uint16]*pin{}
	for _, s := range shards {
		if pins[s] != nil {
			continue
		}
		state, err := d.opts.Host.Snapshot(s)
		if err != nil {
			letGo(pins)
			return nil, err
		}
		pins[s] = newPin(state)
		at = append(at, replica.Claim{Shard: s, Term: state.Term, Index: state.Index})
	}
	unused, err := d.hold(token, pins)
	letGo(unused)
	if err != nil {
		return nil, err
	}
	return at, nil
}

// hold adds pins to a backup, and returns those that are not needed: all of them on error, and those of an earlier attempt
// that has ended.
func (d *Coordinator) hold(token uint64, pins map[uint16]*pin) (unused map[uint16]*pin, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	b := d.mu.pinned[token]
	switch {
	case d.mu.closed:
		return pins, journal.ErrStopped
	case b == nil && len(d.mu.pinned) >= maxPinned:
		return pins, ErrBusy
	case b == nil:
		b = &pinned{shards: map[uint16]*pin{}, away: map[uint16]id.ID{}}
		b.idle = time.AfterFunc(idleLife, func() { d.lapse(token) })
		b.keep = time.AfterFunc(keepEvery, func() { d.keepPeersAlive(token) })
		d.mu.pinned[token] = b
	}
	unused = map[uint16]*pin{}
	for s, p := range pins {
		if old := b.shards[s]; old != nil {
			unused[s] = old
		}
		b.shards[s] = p
	}
	return unused, nil
}

// drop releases what a backup holds on this node, and returns it, nil for nothing.
func (d *Coordinator) drop(token uint64) *pinned {
	d.mu.Lock()
	b := d.mu.pinned[token]
	delete(d.mu.pinned, token)
	d.mu.Unlock()
	if b != nil {
		b.idle.Stop()
		b.keep.Stop()
		letGo(b.shards)
	}
	return b
}

func letGo(pins map[uint16]*pin) {
	for _, p := range pins {
		p.close()
	}
}

// Close releases all pins. Open streams end.
func (d *Coordinator) Close() {
	d.mu.Lock()
	d.mu.closed = true
	var all []uint64
	for token := range d.mu.pinned {
		all = append(all, token)
	}
	d.mu.Unlock()
	for _, token := range all {
		d.drop(token)
	}
}

// note records which shards other nodes have pinned.
func (d *Coordinator) note(token uint64, places []ShardLocation) error {
	if _, err := d.pin(token, nil); err != nil { // a node without any of them reads all from others
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	b := d.mu.pinned[token]
	if b == nil {
		return ErrUnpinned
	}
	for _, p := range places {
		if p.Node != d.opts.Host.NodeID() {
			b.away[p.Shard] = p.Node
		}
	}
	return nil
}
