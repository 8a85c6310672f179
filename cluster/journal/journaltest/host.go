package journaltest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"sync"
	"sync/atomic"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Host leads all shards of a single node without Raft. It replaces replica.Host in tests of other packages. It has no ticks, so a
// week of virtual time passes immediately in a bubble. Both hosts pass the same tests (cluster/replica, conform_test.go).
type Host struct {
	*journal.Store
	watcher journal.Watcher
	ended   chan struct{}
	wake    chan struct{}
	mu      struct {
		sync.Mutex
		items           []*item // proposed but not processed yet
		led             [id.MaxShards]led
		started, closed bool
	}
}

// led is the state of one shard: the term in which this node leads it, whether an entry of the term was applied, and the size of
// what is in flight.
type led struct {
	term           uint64
	open           bool
	batches, bytes int
}

// Limits of what may be in flight in a shard, as in replica.Host.
const (
	maxBatches = 4096
	maxBytes   = 4 << 20
)

// item is an entry to be written, or a request to truncate the log.
type item struct {
	journal.Committed
	done func(journal.Result)
	cut  uint64
}

// NewHost opens the store and applies the rest of the log, because everything in the log of a single node is committed.
// Nothing may be proposed before Start. The functions of the watcher may be nil.
//
// Errors: those of journal.OpenStore, and damage in the log.
func NewHost(o journal.Options, w journal.Watcher) (*Host, error) {
	o.EnsureDefaults()
	h := &Host{watcher: w, ended: make(chan struct{}), wake: make(chan struct{}, 1)}
	var opened atomic.Bool
	fatal := o.Fatal
	o.Fatal = func(err error) {
		h.stop()
		if opened.Load() { // earlier errors are returned by NewHost
			fatal(err)
		}
	}
	s, err := journal.OpenStore(o)
	if err != nil {
		return nil, err
	}
	h.Store = s
	if err := h.replay(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	opened.Store(true)
	return h, nil
}

func (h *Host) replay() error {
	for shard := range h.Shards() {
		for g := h.Group(shard); g.Applied < g.Last; g = h.Group(shard) {
			entries, err := h.Entries(shard, g.Applied+1, g.Last+1, 4<<20)
			if err != nil {
				return err
			}
			list := make([]journal.Committed, len(entries))
			for n, e := range entries {
				list[n] = journal.Committed{Shard: shard, Entry: e}
			}
			if _, err := h.Apply(list); err != nil {
				return err
			}
		}
	}
	return nil
}

// Start opens all shards in a new term and calls Watcher.Lead for each.
func (h *Host) Start() error {
	writes, first := make([]journal.LogWrite, h.Shards()), make([]*item, h.Shards())
	h.mu.Lock()
	for shard := range writes {
		g := h.Group(uint16(shard))
		hard := g.Hard
		if g.Last >= firstIndex { // otherwise the log is new and keeps its first term
			hard.Term++
		}
		h.mu.led[shard].term = hard.Term
		writes[shard] = journal.LogWrite{Shard: uint16(shard), Hard: &hard}
		first[shard] = &item{Shard: uint16(shard)}
	}
	h.mu.Unlock()
	if err := h.Write(writes, true); err != nil { // the error has stopped the host, which needs the lock
		return fmt.Errorf("journaltest: raise terms: %w", err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.mu.started, h.mu.items = true, first
	h.signal()
	go h.loop()
	return nil
}

// firstIndex is the index at which the log of a new folder starts.
const firstIndex = 11

func (h *Host) signal() {
	select {
	case h.wake <- struct{}{}:
	default:
	}
}

func (h *Host) stop() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.mu.closed = true
	h.signal()
}

// Close completes the accepted proposals and closes the folder.
func (h *Host) Close() error {
	h.stop()
	h.mu.Lock()
	started := h.mu.started
	h.mu.Unlock()
	if started {
		<-h.ended
	}
	return h.Store.Close()
}

// Term returns the term in which this node leads the shard, or 0 before Start.
func (h *Host) Term(shard uint16) uint64 {
	if int(shard) >= id.MaxShards {
		return 0
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.led[shard].term
}

// Propose implements the same method as replica.Host.
func (h *Host) Propose(p journal.Proposal) error {
	b := p.Batch
	if int(b.Shard) >= id.MaxShards {
		return journal.ErrNotLeader
	}
	if !h.HasRoom(b) {
		return journal.ErrDiskFull
	}
	payload, err := journal.EncodeBatch(b)
	if err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	l := &h.mu.led[b.Shard]
	switch {
	case h.mu.closed:
		return journal.ErrStopped
	case !h.mu.started:
		return journal.ErrNotLeader
	case l.batches >= maxBatches, l.bytes+len(payload) > maxBytes:
		return journal.ErrBusy
	}
	l.batches++
	l.bytes += len(payload)
	h.mu.items = append(h.mu.items,
		&item{Shard: b.Shard, Entry: journal.LogEntry{Payload: payload}, Batch: b, done: p.Done})
	h.signal()
	return nil
}

// ReadIndex implements the same method as replica.Host. It calls done before it returns.
func (h *Host) ReadIndex(shard uint16, term uint64, done func(error)) {
	h.mu.Lock()
	closed, open := h.mu.closed, int(shard) < id.MaxShards && h.mu.led[shard].open && h.mu.led[shard].term == term
	h.mu.Unlock()
	switch {
	case closed:
		done(journal.ErrStopped)
	case !open:
		done(journal.ErrNotLeader)
	default:
		done(nil)
	}
}

// Purge truncates the log and then purges the store.
func (h *Host) Purge(ctx context.Context, shard uint16, upTo uint64) error {
	cut := make(chan struct{})
	h.mu.Lock()
	h.mu.items = append(h.mu.items, &item{Shard: shard, cut: upTo, done: func(journal.Result) { close(cut) }})
	h.signal()
	h.mu.Unlock()
	select {
	case <-cut:
		return h.Store.Purge(ctx, shard, upTo)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// loop writes, applies and answers proposals in rounds, until the host is stopped and no proposals are left, or the store has
// failed.
func (h *Host) loop() {
	defer close(h.ended)
	for range h.wake {
		h.mu.Lock()
		items, closed := h.mu.items, h.mu.closed
		h.mu.items = nil
		h.mu.Unlock()
		if h.round(items) != nil || closed {
			return
		}
	}
}

func (h *Host) round(items []*item) error {
	writes, last := make([]journal.LogWrite, len(items)), map[uint16]uint64{}
	for n, i := range items {
		g := h.Group(i.Shard)
		w := &writes[n]
		w.Shard = i.Shard
		if i.cut > 0 {
			w.Cut = min(i.cut, g.Applied)
		} else {
			last[i.Shard] = max(last[i.Shard], g.Last) + 1
			i.Entry.Index, i.Entry.Term = last[i.Shard], g.Hard.Term
			w.Entries = []journal.LogEntry{i.Entry}
			w.Cut = h.CutDue(i.Shard, math.MaxUint64)
		}
		if w.Cut > 0 {
			g.Hard.Commit = max(g.Hard.Commit, w.Cut)
			w.Hard = &g.Hard
		}
	}
	if err := h.Write(writes, true); err != nil {
		return err
	}
	var list []journal.Committed
	for _, i := range items {
		if i.cut == 0 {
			list = append(list, i.Committed)
		}
	}
	outcomes, err := h.Apply(list)
	if err != nil {
		return err
	}
	h.release(list)
	for _, i := range items {
		if i.cut > 0 {
			i.done(journal.Result{})
			continue
		}
		h.tell(i, outcomes[0])
		outcomes = outcomes[1:]
	}
	return nil
}

// release releases the capacity that batches have used, before their proposers are informed.
func (h *Host) release(list []journal.Committed) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range list {
		l := &h.mu.led[c.Shard]
		l.open = true
		if c.Batch != nil {
			l.batches--
			l.bytes -= len(c.Entry.Payload)
		}
	}
}

func (h *Host) tell(i *item, out journal.Outcome) {
	term, index := i.Entry.Term, i.Entry.Index
	if i.Batch == nil {
		if h.watcher.Lead != nil {
			h.watcher.Lead(journal.Leadership{Shard: i.Shard, Term: term, Open: true})
		}
		return
	}
	if i.done != nil {
		i.done(journal.Result{Outcome: out, Term: term, Index: index})
	}
	if out == journal.Applied && h.watcher.Applied != nil {
		h.watcher.Applied(i.Shard, journal.Entry{Term: term, Index: index, Batch: i.Batch})
	}
}

// PutLocalFile is PutFile, because a Host has no object store.
func (h *Host) PutLocalFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	return h.PutFile(shard, conv, r, limit)
}

// ExpireUploads does nothing, because a Host has no object store.
func (h *Host) ExpireUploads(uint16, id.ID) error { return nil }
