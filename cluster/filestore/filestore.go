// Package filestore keeps the content of attachments in an S3-compatible store. The log says which objects exist: see "Attachments
// in an object store" in cluster/journal/DESIGN.md. Below the location, a cluster has these keys:
//
//	CLUSTER/files/CONVERSATION/NAME   the content of an attachment
//	CLUSTER/writers/ID                one for each node and its settings
//
// An object's row has the ID of its writer. A store that lacks this key is another store, for example that of a node with other
// settings, and its answer that an object does not exist proves nothing.
package filestore

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/objectstore"
)

// Options configures a Store. All fields but Failures are required.
type Options struct {
	Bucket        *objectstore.Bucket
	Cluster, Node id.ID
	Now           func() time.Time
	Rand          io.Reader // must be safe for concurrent use
	Logger        *slog.Logger
	Failures      *prometheus.CounterVec // from NewFailures
}

// NewFailures returns the counter of failed requests, which is not registered yet.
func NewFailures() *prometheus.CounterVec {
	c := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_attachment_store_failures_total", Help: "Requests to the store of attachments that have failed.",
	}, []string{"op"})
	for _, op := range []string{"write", "read", "remove", "check"} {
		c.WithLabelValues(op)
	}
	return c
}

// Store implements replica.ObjectStore. It is safe for concurrent use.
type Store struct {
	opts    Options
	writer  id.ID
	writers sync.Map               // the ids of writers that the bucket is known to have
	failure atomic.Pointer[string] // of the last request; nil: it has succeeded
}

// slowest is the speed in bytes per second below which an upload fails. People wait for uploads.
const slowest = 256 << 10

// New returns a Store. It sends no request.
func New(o Options) *Store {
	sum := sha256.Sum256(fmt.Append(nil, o.Node, " ", o.Bucket.Endpoint(), " ", o.Bucket))
	if o.Failures == nil {
		o.Failures = NewFailures()
	}
	return &Store{opts: o, writer: id.FromBytes(sum[:16])}
}

// String returns the location of the cluster's objects.
func (s *Store) String() string { return s.opts.Bucket.String() + "/" + s.opts.Cluster.String() }

// Close closes the connections that are not in use.
func (s *Store) Close() { s.opts.Bucket.Close() }

func (s *Store) key(o journal.Object) string {
	return fmt.Sprintf("%s/files/%s/%s", s.opts.Cluster, o.Conv, o.Name)
}

func (s *Store) writerKey(writer id.ID) string {
	return fmt.Sprintf("%s/writers/%s", s.opts.Cluster, writer)
}

// request makes a request that transfers size bytes, with a deadline.
func (s *Store) request(ctx context.Context, op string, size int64, do func(context.Context) error) error {
	wait := s.opts.Bucket.Timeout() + time.Duration(size/slowest)*time.Second
	within, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	err := do(within)
	if err != nil && within.Err() != nil {
		err = fmt.Errorf("%w: %s has not finished a request within %s. Check the store and the network, or raise s3.timeout", objectstore.ErrSlow, s.opts.Bucket.Endpoint(), wait)
	}
	return s.report(ctx, op, err)
}

// report counts the result of a request, and returns it as an error of the journal. Only the first of successive failures is logged.
func (s *Store) report(ctx context.Context, op string, err error) error {
	switch {
	case err == nil:
		if s.failure.Swap(nil) != nil {
			s.opts.Logger.Info("the store of attachments works again")
		}
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("%w: %w", journal.ErrStoreUnavailable, ctx.Err())
	}
	s.opts.Failures.WithLabelValues(op).Inc()
	text := err.Error()
	if s.failure.Swap(&text) == nil {
		s.opts.Logger.Error("a request to the store of attachments has failed", "err", err)
	}
	switch {
	case errors.Is(err, journal.ErrOtherStore):
		return err
	case errors.Is(err, fs.ErrNotExist):
		return journal.ErrNoFile
	}
	return fmt.Errorf("%w: %w", journal.ErrStoreUnavailable, err)
}

// Failure returns why the last request has failed, or "" if it has not.
func (s *Store) Failure() string {
	if text := s.failure.Load(); text != nil {
		return *text
	}
	return ""
}

// register writes this node's key below writers.
func (s *Store) register(ctx context.Context) error {
	err := s.opts.Bucket.Put(ctx, s.writerKey(s.writer), []byte("parley recognises the store of its attachments by this object.\n"))
	if err == nil {
		s.writers.Store(s.writer, true)
	}
	return err
}

// owns returns journal.ErrOtherStore if an object was written to another store.
func (s *Store) owns(ctx context.Context, o journal.Object) error {
	if _, known := s.writers.Load(o.Store); known {
		return nil
	}
	_, err := s.opts.Bucket.Get(ctx, s.writerKey(o.Store))
	if errors.Is(err, fs.ErrNotExist) {
		return journal.ErrOtherStore
	}
	if err == nil {
		s.writers.Store(o.Store, true)
	}
	return err
}

// Check returns a warning if the bucket may keep what is removed from it, and an error if the store does not answer.
func (s *Store) Check(ctx context.Context) (warning string, err error) {
	const consequence = "erased attachments stay in it as old versions, so erasure cannot be complete"
	err = s.request(ctx, "check", 0, func(ctx context.Context) error {
		_, err := s.opts.Bucket.Get(ctx, s.writerKey(s.writer))
		if errors.Is(err, fs.ErrNotExist) || err == nil && s.Failure() != "" { // a store may refuse only writes
			err = s.register(ctx)
		}
		if err != nil {
			return err
		}
		warning = s.opts.Bucket.RetentionWarning(ctx, consequence)
		return nil
	})
	return warning, err
}

// New implements replica.ObjectStore.
func (s *Store) New(ctx context.Context, f journal.FileRef, size int64) (journal.Object, error) {
	o := journal.Object{FileRef: f, Store: s.writer, Size: size, At: s.opts.Now()}
	if _, err := io.ReadFull(s.opts.Rand, o.Name[:]); err != nil {
		return o, fmt.Errorf("filestore: random bytes: %w", err)
	}
	if _, done := s.writers.Load(s.writer); done {
		return o, nil
	}
	return o, s.request(ctx, "write", 0, s.register)
}

// Put implements replica.ObjectStore.
func (s *Store) Put(ctx context.Context, o journal.Object, content io.ReadSeeker) error {
	return s.request(ctx, "write", o.Size, func(ctx context.Context) error { return s.opts.Bucket.PutFrom(ctx, s.key(o), content, o.Size) })
}

// Remove implements replica.ObjectStore.
func (s *Store) Remove(ctx context.Context, o journal.Object) error {
	return s.request(ctx, "remove", 0, func(ctx context.Context) error {
		if err := s.owns(ctx, o); err != nil {
			return err
		}
		return s.opts.Bucket.Remove(ctx, s.key(o))
	})
}
