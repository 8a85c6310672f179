package actors

import "context"

// ViewRead has the option and the further result of one read of a view. It travels in the context, so that it passes
// the wrappers of a backend.
type ViewRead struct {
	// Unconfirmed saves the ReadIndex. A deposed leader may then answer, so the reader must read again when the
	// shard has a new leader.
	Unconfirmed bool
	Seq         uint64 // of the last event that the view has; set by the read
}

type viewReadKey struct{}

// WithViewRead returns the context for that read.
func WithViewRead(ctx context.Context, r *ViewRead) context.Context {
	return context.WithValue(ctx, viewReadKey{}, r)
}

// ViewReadOf returns the ViewRead of a context, or nil.
func ViewReadOf(ctx context.Context) *ViewRead {
	r, _ := ctx.Value(viewReadKey{}).(*ViewRead)
	return r
}
