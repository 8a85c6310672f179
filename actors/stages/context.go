package stages

import "context"

type contextKey struct{}

// NewContext returns a context whose blocking calls to entities are measured by t.
func NewContext(ctx context.Context, t *Timer) context.Context {
	return context.WithValue(ctx, contextKey{}, t)
}

// BeginCall returns the timer of a context for one blocking call, and the stage to enter after it. The timer is nil while another
// call has it, so that calls in parallel do not end each other's stages.
func BeginCall(ctx context.Context) (_ *Timer, after Stage) {
	t, _ := ctx.Value(contextKey{}).(*Timer)
	if !t.lock() {
		return nil, 0
	}
	defer t.mu.Unlock()
	if after = t.mu.stage; after.inCall() {
		return nil, 0
	}
	t.advance(Mailbox)
	t.mu.route = Route{}
	return t, after
}
