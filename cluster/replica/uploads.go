package replica

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"parley/cluster/journal"
	"parley/engine/id"
)

// ErrNoMajority is returned if an upload did not reach a majority of the shard's replicas, so that no event may reference it. The
// upload can be repeated. errors.Is reports that it is a journal.ErrBusy.
var ErrNoMajority = fmt.Errorf("replica: the attachment did not reach a majority of the shard's replicas: %w", journal.ErrBusy)

// PutLocalFile stores an attachment, and returns when a majority of the shard's replicas have it on disk. The other replicas receive
// it in the background. A node without a replica of the shard forwards it to a node that has one.
//
// Errors: those of the store's PutFile, and ErrNoMajority. An attachment that has reached only some replicas is removed from
// them, like all uploads that no event references.
func (h *Host) PutLocalFile(shard uint16, conv id.ID, r io.Reader, limit int64) (hash [32]byte, size int64, err error) {
	if h.holds(shard) {
		if hash, size, err = h.Store.PutFile(shard, conv, r, limit); err != nil {
			return hash, 0, err
		}
		return hash, size, h.spread(shard, journal.FileRef{Conv: conv, Hash: hash})
	}
	spool, err := h.Store.SpoolFile(r, limit)
	if err != nil {
		return hash, 0, err
	}
	err = h.handOver(fileHeader{op: fileSpread, shard: shard, ref: journal.FileRef{Conv: conv, Hash: spool.Hash}}, spool.Open)
	if err = errors.Join(err, spool.Remove()); err != nil {
		return hash, 0, err
	}
	return spool.Hash, spool.Size, nil
}

// holds reports whether this node has the shard's rows and attachments.
func (h *Host) holds(shard uint16) bool { return h.Store.Group(shard).State == journal.Held }

// spread sends an attachment of this node to all other replicas, and returns when a majority has it.
func (h *Host) spread(shard uint16, ref journal.FileRef) error {
	m, err := h.membersOf(h.Store.Group(shard))
	if err != nil {
		return err
	}
	have := map[uint64]bool{m.replicaOn(h.Store.NodeID()): true}
	type result struct {
		replica uint64
		err     error
	}
	others := slices.DeleteFunc(m.list(), func(o Member) bool { return o.Node == h.Store.NodeID() })
	results := make(chan result, len(others))
	for _, o := range others {
		began := h.transfers.run(func(ctx context.Context) {
			err := within(ctx, h.transfers.sending, func() error {
				return h.sendFile(ctx, o.Node, fileHeader{op: filePut, shard: shard, ref: ref}, func() (io.ReadSeekCloser, error) {
					f, _, err := h.Store.OpenFile(shard, ref.Conv, ref.Hash)
					return f, err
				})
			})
			h.metrics.moved("sent", err)
			results <- result{o.Replica, err}
		})
		if !began {
			return journal.ErrStopped
		}
	}
	var errs []error
	for range others {
		if m.majority(have) {
			return nil
		}
		if r := <-results; r.err != nil {
			errs = append(errs, r.err)
		} else {
			have[r.replica] = true
		}
	}
	if m.majority(have) {
		return nil
	}
	return fmt.Errorf("shard %d: %w: %w", shard, ErrNoMajority, errors.Join(errs...))
}

// majority reports whether these replicas are a majority. During a joint change they must be a majority in both configurations.
func (m members) majority(have map[uint64]bool) bool {
	for _, set := range [...][]uint64{m.voters, m.outgoing} {
		n := 0
		for _, r := range set {
			if have[r] {
				n++
			}
		}
		if len(set) > 0 && n <= len(set)/2 {
			return false
		}
	}
	return true
}

// handOver sends an upload, or a request about one, to the nodes that probably hold the shard, one after the other, until one
// accepts it.
func (h *Host) handOver(f fileHeader, open func() (io.ReadSeekCloser, error)) error {
	ctx, cancel := context.WithTimeout(h.transfers.ctx, moveWait)
	defer cancel()
	var errs []error
	for _, node := range h.others(f.shard) {
		err := within(ctx, h.transfers.asking, func() error { return h.sendFile(ctx, node, f, open) })
		if err == nil || ctx.Err() != nil {
			return err
		}
		errs = append(errs, err)
	}
	return fmt.Errorf("shard %d: %w: %w", f.shard, ErrNoMajority, errors.Join(errs...))
}

// others returns the other nodes that hold the shard as far as this node knows, starting with the leader.
func (h *Host) others(shard uint16) []id.ID {
	var nodes []id.ID
	if lead, _ := h.Leader(shard); !lead.IsZero() {
		nodes = append(nodes, lead)
	}
	members, err := h.Members(shard)
	for _, m := range members {
		nodes = append(nodes, m.Node)
	}
	if err != nil {
		if f := h.opts.Holders; f != nil {
			nodes = append(nodes, f(shard)...)
		} else if want := h.shards[shard].want.Load(); want != nil {
			nodes = append(nodes, *want...)
		}
	}
	var out []id.ID
	for _, n := range nodes {
		if n != h.Store.NodeID() && !slices.Contains(out, n) {
			out = append(out, n)
		}
	}
	return out
}

// sendFile sends one attachment, or only the header if open is nil, and waits for the answer.
func (h *Host) sendFile(ctx context.Context, to id.ID, f fileHeader, open func() (io.ReadSeekCloser, error)) error {
	var content io.ReadSeekCloser
	if open != nil {
		var err error
		if content, err = open(); err != nil {
			return err
		}
		defer content.Close()
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := h.opts.Transport.Open(ctx, to, FileStream, f.encode())
	if err != nil {
		return fmt.Errorf("attachment to %s: %w", to, err)
	}
	if content != nil {
		if _, err := io.Copy(h.paced(ctx, w), content); err != nil {
			cancel() // the receiver's read fails, so it stores nothing
			return errors.Join(fmt.Errorf("attachment to %s: %w", to, err), w.Close())
		}
	}
	if err := w.Close(); err != nil {
		return fmt.Errorf("attachment to %s: %w", to, err)
	}
	return nil
}
