package replica

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

// ObjectStore has the content of attachments. It is implemented by filestore.Store. All methods may return
// journal.ErrStoreUnavailable; Open and Remove return journal.ErrOtherStore for an object of another store.
type ObjectStore interface {
	// New returns an object with a new name, which is not stored yet.
	New(ctx context.Context, f journal.FileRef, size int64) (journal.Object, error)
	Put(ctx context.Context, o journal.Object, content io.ReadSeeker) error
	// Open returns journal.ErrNoFile if the store has lost the object. ctx bounds the reads too.
	Open(ctx context.Context, o journal.Object) (io.ReadSeekCloser, error)
	Remove(ctx context.Context, o journal.Object) error
}

// An upload to the store ends within putWait. After abandonAfter no request can create its object any more.
const (
	putWait      = 10 * time.Minute
	abandonAfter = putWait + 5*time.Minute
)

// A step of an object is submitted again and again for recordWait, which covers an election.
const (
	recordWait  = 5 * time.Second
	recordAgain = 100 * time.Millisecond
)

// usesStore reports whether this node puts new attachments into an object store.
func (h *Host) usesStore() bool {
	return h.opts.Objects != nil && h.opts.ClusterVersion() >= journal.ObjectsSince
}

// PutFile stores an attachment in the object store if this node has one, and otherwise as PutLocalFile does.
//
// Errors: those of PutLocalFile, and journal.ErrStoreUnavailable.
func (h *Host) PutFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	if !h.usesStore() {
		return h.PutLocalFile(shard, conv, r, limit)
	}
	spool, err := h.Store.SpoolFile(r, limit)
	if err != nil {
		return hash, 0, err
	}
	content, err := spool.Open()
	if err == nil {
		err = errors.Join(h.putObject(h.transfers.ctx, shard, journal.FileRef{Conv: conv, Hash: spool.Hash}, content, spool.Size, journal.ObjectUploaded), content.Close())
	}
	if err = errors.Join(err, spool.Remove()); err != nil {
		return hash, 0, err
	}
	return spool.Hash, spool.Size, nil
}

// putObject records an object before it stores it, so that the store never has one that the log does not know.
func (h *Host) putObject(ctx context.Context, shard uint16, f journal.FileRef, content io.ReadSeeker, size int64, last journal.ObjectOp) error {
	ctx, cancel := context.WithTimeout(ctx, putWait)
	defer cancel()
	o, err := h.opts.Objects.New(ctx, f, size)
	if err != nil {
		return err
	}
	if err := h.recordObject(ctx, shard, journal.ObjectBegun, o); err != nil {
		return err
	}
	if err := h.opts.Objects.Put(ctx, o, content); err != nil {
		return err
	}
	return h.recordObject(ctx, shard, last, o)
}

// recordObject returns when the leader of the shard has applied a step. Errors: ErrNoMajority.
func (h *Host) recordObject(ctx context.Context, shard uint16, op journal.ObjectOp, o journal.Object) (err error) {
	ctx, cancel := context.WithTimeout(ctx, recordWait)
	defer cancel()
	c := &journal.ObjectChange{Op: op, Object: o}
	open := func() (io.ReadSeekCloser, error) { return nopCloser{bytes.NewReader(c.Append(nil))}, nil }
	for {
		if err = h.proposeObject(ctx, shard, c); err == nil {
			return nil
		}
		for _, node := range h.others(shard) {
			if err = h.sendFile(ctx, node, fileHeader{op: fileObject, shard: shard, ref: o.FileRef}, open); err == nil {
				return nil
			}
		}
		if !backoff.Sleep(ctx, recordAgain) {
			return fmt.Errorf("shard %d: %w: %w", shard, ErrNoMajority, err)
		}
	}
}

type nopCloser struct{ io.ReadSeeker }

// Close implements io.Closer.
func (nopCloser) Close() error { return nil }

// receiveObject records a step for another node.
func (h *Host) receiveObject(shard uint16, r io.Reader) error {
	b, err := io.ReadAll(io.LimitReader(r, 1<<10))
	if err != nil {
		return err
	}
	c := journal.ReadObjectChange(b)
	if c == nil {
		return fmt.Errorf("%w: step of an object", errWire)
	}
	ctx, cancel := context.WithTimeout(h.transfers.ctx, recordWait)
	defer cancel()
	return h.proposeObject(ctx, shard, c)
}

func (h *Host) proposeObject(ctx context.Context, shard uint16, c *journal.ObjectChange) error {
	done := make(chan journal.Result, 1)
	b := &journal.Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: h.Term(shard), Object: c}
	if err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { done <- r }}); err != nil {
		return err
	}
	select {
	case r := <-done:
		if r.Outcome != journal.Applied {
			return journal.ErrNotLeader
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// openHeld opens an attachment of a shard that this node holds, from its disk or from the store.
// Errors: journal.ErrNoFile, ErrStoreUnavailable, ErrOtherStore, ErrStopped.
func (h *Host) openHeld(ctx context.Context, shard uint16, ref journal.FileRef) (io.ReadSeekCloser, int64, error) {
	f, size, err := h.Store.OpenFile(shard, ref.Conv, ref.Hash)
	if !errors.Is(err, journal.ErrNoFile) {
		return f, size, err
	}
	o, found, err := h.Store.ObjectOf(shard, ref)
	switch {
	case err != nil:
		return nil, 0, err
	case !found:
		return nil, 0, journal.ErrNoFile
	case h.opts.Objects == nil:
		return nil, 0, journal.ErrOtherStore
	}
	f, err = h.opts.Objects.Open(ctx, o)
	return f, o.Size, err
}

// ExpireUploads releases the objects of a conversation that no event references, so that an erasure
// with journal.UploadsGone waits for their removal.
//
// Errors: ErrNoMajority, journal.ErrNotHeld, ErrStopped.
func (h *Host) ExpireUploads(shard uint16, conv id.ID) error {
	loose, err := h.Store.LooseObjectsOf(shard, conv)
	if err != nil {
		return err
	}
	for _, o := range loose {
		if o.State != journal.ObjectUnsent {
			continue
		}
		if err := h.recordObject(h.transfers.ctx, shard, journal.ObjectExpired, o.Object); err != nil {
			return err
		}
	}
	return nil
}

// SweepObjects starts to remove the objects that are not needed from the store, and does not wait for that. Every replica does so,
// because the leader may have no access to the store. What fails is left for the next call.
func (h *Host) SweepObjects(now time.Time) {
	for shard := range h.Shards() {
		h.startSweep(shard, now)
	}
}

func (h *Host) startSweep(shard uint16, now time.Time) {
	sweeping := &h.shards[shard].sweeping
	if h.opts.Objects == nil || !h.holds(shard) || !sweeping.CompareAndSwap(false, true) {
		return
	}
	h.transfers.run(func(ctx context.Context) {
		defer sweeping.Store(false)
		if err := h.sweepObjects(ctx, shard, now); err != nil { // the store reports its own failures
			h.opts.Logger.Debug("objects are not removed yet", "shard", shard, "err", err)
		}
	})
}

// sweepFailures is the number of failures that end a sweep. The store may refuse one object and remove the others.
const sweepFailures = 8

func (h *Host) sweepObjects(ctx context.Context, shard uint16, now time.Time) error {
	loose, err := h.Store.LooseObjects(shard)
	if err != nil {
		return err
	}
	var failures []error
	for _, o := range loose {
		var err error
		switch age := now.Sub(o.At); {
		case o.State == journal.ObjectWriting && age > abandonAfter:
			err = h.recordObject(ctx, shard, journal.ObjectAbandoned, o.Object)
		case o.State == journal.ObjectUnsent && age > journal.SweepAge:
			err = h.recordObject(ctx, shard, journal.ObjectExpired, o.Object)
		case o.State == journal.ObjectReleased:
			if err = h.opts.Objects.Remove(ctx, o.Object); err == nil {
				err = h.recordObject(ctx, shard, journal.ObjectRemoved, o.Object)
			}
		}
		if err != nil && !errors.Is(err, journal.ErrOtherStore) {
			failures = append(failures, err)
		}
		if len(failures) == sweepFailures {
			break
		}
	}
	return errors.Join(failures...)
}

// objectsRemain returns a function that reports whether a store may still have the content of erased attachments. It reads the shard's objects
// once, when it is first needed. An unsent object is a new upload of the same content.
func (h *Host) objectsRemain(shard uint16) func([]journal.FileRef) bool {
	read := sync.OnceValues(func() (map[journal.FileRef]bool, error) {
		loose, err := h.Store.LooseObjects(shard)
		remain := map[journal.FileRef]bool{}
		for _, o := range loose {
			if o.State != journal.ObjectUnsent {
				remain[o.FileRef] = true
			}
			if o.State == journal.ObjectReleased {
				remain[o.Uploads()] = true
			}
		}
		return remain, err
	})
	return func(files []journal.FileRef) bool {
		return slices.ContainsFunc(files, func(f journal.FileRef) bool {
			remain, err := read()
			return err != nil || remain[f]
		})
	}
}
