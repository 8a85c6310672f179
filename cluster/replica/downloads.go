package replica

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"parley/cluster/journal"
	"parley/engine/id"
)

// waiter is a request to another node for an attachment.
type waiter struct {
	node id.ID
	take func(io.Reader) error
	err  error
}

var (
	errNotAsked = errors.New("replica: this attachment was not requested")
	errNotFresh = errors.New("replica: messages may not refer to this attachment")
	errNotSent  = errors.New("replica: the attachment was not sent")
	errLacks    = errors.New("replica: the node does not have the attachment")

	// errLost reports that the shard's leader does not have an attachment either, or has different content under its name.
	errLost = errors.New("replica: the attachment is lost")
)

// OpenFile opens an attachment for reading. If this node has neither the file nor access to its object, it is fetched from another
// node. Errors: ErrNoFile, ErrStoreUnavailable, ErrStopped.
func (h *Host) OpenFile(shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error) {
	return h.OpenFileContext(h.transfers.ctx, shard, conv, hash)
}

// OpenFileContext is OpenFile for a caller that ends ctx before the Host stops. ctx also bounds the reads of the result.
func (h *Host) OpenFileContext(ctx context.Context, shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error) {
	failure := journal.ErrNoFile
	if h.holds(shard) {
		f, size, err := h.openHeld(ctx, shard, journal.FileRef{Conv: conv, Hash: hash})
		if errors.Is(err, journal.ErrOtherStore) {
			failure = err
		} else if !errors.Is(err, journal.ErrNoFile) {
			return f, size, err
		}
	}
	if h.stopped() {
		return nil, 0, journal.ErrStopped
	}
	ctx, cancel := context.WithTimeout(ctx, moveWait)
	defer cancel()
	var p spooledFile
	err := h.fetch(ctx, shard, journal.FileRef{Conv: conv, Hash: hash}, func(r io.Reader) error {
		spool, err := h.Store.SpoolFile(r, 0)
		if err == nil && spool.Hash != hash {
			err = errors.Join(journal.ErrBadFile, spool.Remove())
		}
		if err != nil {
			return err
		}
		return p.put(spool)
	})
	spool := p.take()
	if err != nil || spool == nil {
		h.opts.Logger.Debug("attachment not found", "shard", shard, "err", err)
		if errors.Is(err, journal.ErrStoreUnavailable) {
			failure = journal.ErrStoreUnavailable
		}
		return nil, 0, failure
	}
	f, err := spool.Open()
	if err != nil {
		return nil, 0, errors.Join(err, spool.Remove())
	}
	return spooled{f, spool}, spool.Size, nil
}

// spooledFile receives one spooled file. A second file, or one that arrives too late, is removed.
type spooledFile struct {
	mu struct {
		sync.Mutex
		spool  *journal.SpooledFile
		closed bool
	}
}

func (p *spooledFile) put(s *journal.SpooledFile) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.mu.closed || p.mu.spool != nil {
		return s.Remove()
	}
	p.mu.spool = s
	return nil
}

func (p *spooledFile) take() *journal.SpooledFile {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.closed = true
	return p.mu.spool
}

// spooled is a file that is removed when it is closed.
type spooled struct {
	io.ReadSeekCloser
	from *journal.SpooledFile
}

// Close implements io.Closer.
func (s spooled) Close() error { return errors.Join(s.ReadSeekCloser.Close(), s.from.Remove()) }

// FileFresh reports whether an event may reference an attachment: it must be less than an hour old or already referenced. A node
// that does not have the attachment asks another one.
func (h *Host) FileFresh(shard uint16, conv id.ID, hash [32]byte) bool {
	ref := journal.FileRef{Conv: conv, Hash: hash}
	if h.holds(shard) {
		if h.Store.FileFresh(shard, conv, hash) {
			return true
		}
		if here, err := h.Store.HasFile(shard, ref); here || err != nil {
			return false
		}
	}
	return h.handOver(fileHeader{op: fileFresh, shard: shard, ref: ref}, nil) == nil
}

// fetch asks the nodes that may have an attachment, one after the other, until one of them has sent it. Errors: errLost, and
// those of the nodes.
func (h *Host) fetch(ctx context.Context, shard uint16, ref journal.FileRef, take func(io.Reader) error) error {
	errs := []error{journal.ErrNoFile}
	lead, _ := h.Leader(shard)
	if lead == h.Store.NodeID() {
		errs = append(errs, errLost)
	}
	for _, node := range h.others(shard) {
		err := within(ctx, h.transfers.asking, func() error { return h.want(ctx, node, shard, ref, take) })
		h.metrics.moved("fetched", err)
		if err == nil {
			return nil
		}
		errs = append(errs, err)
		if node == lead && (errors.Is(err, errLacks) || errors.Is(err, journal.ErrBadFile)) {
			errs = append(errs, errLost)
		}
		if ctx.Err() != nil {
			break
		}
	}
	return errors.Join(errs...)
}

// want requests an attachment from one node. The node sends the attachment while the stream of the request is open, so the end of
// that stream shows whether it was sent.
func (h *Host) want(ctx context.Context, node id.ID, shard uint16, ref journal.FileRef, take func(io.Reader) error) error {
	m := &h.transfers
	w := &waiter{node: node, take: take, err: errNotSent}
	m.mu.Lock()
	m.mu.last++
	number := m.mu.last
	m.mu.waits[number] = w
	m.mu.Unlock()
	err := h.sendFile(ctx, node, fileHeader{op: fileWant, shard: shard, ref: ref, want: number}, nil)
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.mu.waits, number)
	if w.err == errNotSent && err != nil { // otherwise the error on this side is more precise
		return err
	}
	return w.err
}

// ReceiveFile handles a stream about an attachment: an upload to be stored or distributed, a request, or a requested attachment.
// If a stream is interrupted or its content has the wrong hash, no file is stored.
func (h *Host) ReceiveFile(from id.ID, header []byte, r io.Reader) error {
	f, err := readFileHeader(header)
	if err != nil {
		return err
	}
	if h.stopped() {
		return journal.ErrStopped
	}
	if f.op != fileHave && f.op != fileLack && f.op != fileUnavailable && !h.holds(f.shard) {
		return fmt.Errorf("shard %d: %w", f.shard, journal.ErrNotHeld)
	}
	switch f.op {
	case filePut:
		err = h.Store.TakeFile(f.shard, f.ref, r)
		h.metrics.moved("received", err)
		return err
	case fileSpread:
		if err := h.Store.TakeFile(f.shard, f.ref, r); err != nil {
			return err
		}
		return h.spread(f.shard, f.ref)
	case fileWant:
		return h.answerRequest(from, f)
	case fileObject:
		return h.receiveObject(f.shard, r)
	case fileHave, fileLack, fileUnavailable:
		return h.receiveFileOnce(from, f, r)
	default:
		if !h.Store.FileFresh(f.shard, f.ref.Conv, f.ref.Hash) {
			return errNotFresh
		}
		return nil
	}
}

// answerRequest sends a requested attachment, or reports that this node does not have it.
func (h *Host) answerRequest(to id.ID, f fileHeader) error {
	ctx, cancel := context.WithTimeout(h.transfers.ctx, moveWait)
	defer cancel()
	answer := fileHeader{op: fileHave, shard: f.shard, ref: f.ref, want: f.want}
	var open func() (io.ReadSeekCloser, error)
	switch file, _, err := h.openHeld(h.transfers.ctx, f.shard, f.ref); { // a slow object store must not take a place of the senders
	case errors.Is(err, journal.ErrNoFile):
		answer.op = fileLack
	case errors.Is(err, journal.ErrStoreUnavailable):
		answer.op = fileUnavailable
	case err != nil:
		return err
	default:
		defer file.Close()
		open = func() (io.ReadSeekCloser, error) { return nopCloser{file}, nil }
	}
	return within(ctx, h.transfers.sending, func() error { return h.sendFile(ctx, to, answer, open) })
}

// receiveFileOnce accepts a requested attachment. Each request accepts only one.
func (h *Host) receiveFileOnce(from id.ID, f fileHeader, r io.Reader) error {
	m := &h.transfers
	m.mu.Lock()
	w := m.mu.waits[f.want]
	if w != nil && w.node == from {
		delete(m.mu.waits, f.want)
	}
	m.mu.Unlock()
	if w == nil || w.node != from {
		return errNotAsked
	}
	var err error
	if f.op == fileHave {
		err = w.take(r)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	switch w.err = err; f.op {
	case fileLack:
		w.err = errLacks
	case fileUnavailable:
		w.err = journal.ErrStoreUnavailable
	}
	return err
}
