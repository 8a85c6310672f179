package filestore

import (
	"context"
	"errors"
	"io"

	"parley/cluster/journal"
)

// headLen is how much of an object Open reads. It covers the detection of type and dimensions, and most e-mails.
const headLen = 128 << 10

// Open implements replica.ObjectStore. It reads the beginning of the object, so that a failure is known before an answer begins.
func (s *Store) Open(ctx context.Context, o journal.Object) (io.ReadSeekCloser, error) {
	c := &content{ctx: ctx, store: s, object: o, head: make([]byte, min(o.Size, headLen))}
	var err error
	if o.Size > 0 {
		err = s.request(ctx, "read", 0, c.readHead)
	}
	if err != nil {
		return nil, err
	}
	return struct {
		io.ReadSeeker
		io.Closer
	}{io.NewSectionReader(c, 0, o.Size), c}, nil
}

// content reads an object. Reads that follow each other share one request. It is not safe for concurrent use.
type content struct {
	ctx    context.Context
	store  *Store
	object journal.Object
	head   []byte
	body   io.ReadCloser // of the open request; nil: there is none
	next   int64         // offset of the next byte of body
}

func (c *content) readHead(ctx context.Context) error {
	if err := c.store.owns(ctx, c.object); err != nil {
		return err
	}
	body, err := c.store.opts.Bucket.GetRange(ctx, c.store.key(c.object), 0, int64(len(c.head)))
	if err != nil {
		return err
	}
	_, err = io.ReadFull(body, c.head)
	return errors.Join(err, body.Close())
}

// ReadAt implements io.ReaderAt for ranges within the object.
func (c *content) ReadAt(p []byte, offset int64) (n int, err error) {
	if offset < int64(len(c.head)) {
		n = copy(p, c.head[offset:])
	}
	for n < len(p) {
		at := offset + int64(n)
		reused := c.body != nil && c.next == at
		if !reused {
			_ = c.Close()
			if c.body, err = c.store.opts.Bucket.GetRange(c.ctx, c.store.key(c.object), at, c.object.Size); err != nil {
				return n, c.store.report(c.ctx, "read", err)
			}
		}
		got, err := io.ReadFull(c.body, p[n:])
		if n, c.next = n+got, at+int64(got); err != nil {
			if _ = c.Close(); !reused { // otherwise the store may have ended a request whose reader is slow
				return n, c.store.report(c.ctx, "read", err)
			}
		}
	}
	return n, nil
}

// Close implements io.Closer.
func (c *content) Close() error {
	body := c.body
	if c.body = nil; body == nil {
		return nil
	}
	return body.Close()
}
