package backup

import (
	"context"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// WithContext returns a file system whose reads fail when the context ends, so that the first Ctrl+C ends a long verification.
func WithContext(ctx context.Context, fs vfs.FS) vfs.FS { return cancellableFS{fs, ctx} }

type cancellableFS struct {
	vfs.FS
	ctx context.Context
}

// Open opens a file to be read.
func (u cancellableFS) Open(name string, opts ...vfs.OpenOption) (vfs.File, error) {
	f, err := u.FS.Open(name, opts...)
	if err != nil {
		return nil, err
	}
	return cancellableFile{f, u.ctx}, nil
}

type cancellableFile struct {
	vfs.File
	ctx context.Context
}

// Read reads until the context ends.
func (f cancellableFile) Read(p []byte) (int, error) {
	if err := f.ctx.Err(); err != nil {
		return 0, err
	}
	return f.File.Read(p)
}
