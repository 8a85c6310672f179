package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"time"

	"parley/cluster/journal"
	"parley/internal/backoff"
)

// An attachment must not hold up all messages, so a segment waits only briefly for it. A later segment has it if it can be read then.
const (
	fileAttempts   = 4 // for one segment, all within fileWithin
	fileWithin     = 2 * time.Second
	retryFileEvery = 5 * time.Second
	retryFileFor   = time.Hour
	maxUnreadFiles = 10_000 // further ones wait for the next full backup
)

// storeFile writes an attachment. One that was erased meanwhile or cannot be read loses its name.
func (w *logWriter) storeFile(ctx context.Context, f *logFile) error {
	data, err := w.awaitFile(ctx, *f)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		if f.name = (chunkID{}); !w.erased(*f) {
			w.opts.Logger.Warn("the continuous backup lacks an attachment until it can be read", "conv", f.ref.Conv.String(), "err", err)
			w.retryLater(*f)
		}
		return nil
	}
	if data, err = w.opts.Recipients.encrypt(data); err != nil {
		return err
	}
	return w.opts.To.Put(ctx, w.log.fileKey(w.seq, f.name), data)
}

// awaitFile reads an attachment for a segment.
func (w *logWriter) awaitFile(ctx context.Context, f logFile) ([]byte, error) {
	if f.unreadSince.IsZero() { // otherwise retryFiles has just read it, and it may be too large for this time
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, fileWithin)
		defer cancel()
	}
	for attempt := 1; ; attempt++ {
		data, err := w.readFile(ctx, f)
		gone := attempt > 1 && errors.Is(err, journal.ErrNoFile) && w.erased(f)
		if err == nil || gone || attempt == fileAttempts || !backoff.Sleep(ctx, retryAfter) {
			return data, err
		}
	}
}

// erased reports whether this node has the shard of an attachment, has applied the entry that references it, and references it no more.
func (w *logWriter) erased(f logFile) bool {
	if w.opts.Host.Positions()[f.shard].Index < f.index {
		return false
	}
	named, err := w.opts.Host.FileNamed(f.shard, f.ref)
	return err == nil && !named
}

func (w *logWriter) retryLater(f logFile) {
	if f.unreadSince.IsZero() {
		f.unreadSince = w.opts.Now()
	}
	if w.opts.Now().Sub(f.unreadSince) < retryFileFor {
		trySend(w.unread, f)
	}
}

// retryFiles passes the attachments that segments lack to the next cut as soon as they can be read, until ctx ends.
func (w *logWriter) retryFiles(ctx context.Context) {
	for backoff.Sleep(ctx, retryFileEvery) {
		for n := len(w.unread); n > 0 && ctx.Err() == nil; n-- {
			f := <-w.unread
			switch _, err := w.readFile(ctx, f); {
			case w.erased(f):
			case err != nil:
				w.retryLater(f)
			default:
				trySend(w.readable, f)
			}
		}
	}
}

// trySend adds an attachment to a queue, unless that is full.
func trySend(queue chan<- logFile, f logFile) {
	select {
	case queue <- f:
	default:
	}
}

func (w *logWriter) readFile(ctx context.Context, f logFile) ([]byte, error) {
	r, size, err := w.opts.Host.OpenFileContext(ctx, f.shard, f.ref.Conv, f.ref.Hash)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	data := make([]byte, size)
	if _, err := io.ReadFull(r, data); err != nil {
		return nil, err
	}
	if sha256.Sum256(data) != f.ref.Hash {
		return nil, journal.ErrBadFile
	}
	return data, nil
}
