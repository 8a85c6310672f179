// Package panics keeps a panic within the request that caused it.
package panics

import (
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// Reporter logs and counts recovered panics.
type Reporter struct {
	Logger *slog.Logger
	Count  func()
}

// Report records a result of recover. The deferred function must call it, because the stack is gone afterwards. request names a command
// or a route. A nil Reporter panics again, so that no panic is lost.
func (r *Reporter) Report(request string, cause any) {
	if r == nil {
		panic(cause)
	}
	p := withStack(cause)
	r.Count()
	r.Logger.Error("a request has panicked", "request", request, "err", fmt.Sprint(p.cause), "stack", p.stack)
}

// recovered is a panic with the stack of the goroutine in which it began.
type recovered struct {
	cause any
	stack string
}

func (p *recovered) Error() string { return fmt.Sprintf("%v\n\n%s", p.cause, p.stack) }

func withStack(cause any) *recovered {
	if p, ok := cause.(*recovered); ok {
		return p
	}
	return &recovered{cause, string(debug.Stack())}
}

// Group is a sync.WaitGroup for the goroutines of a request. It passes their panics to the goroutine that waits, which can recover.
type Group struct {
	running sync.WaitGroup
	first   atomic.Pointer[recovered]
}

// Go calls f in a new goroutine.
func (g *Group) Go(f func()) {
	g.running.Go(func() {
		defer func() {
			if cause := recover(); cause != nil {
				g.first.CompareAndSwap(nil, withStack(cause))
			}
		}()
		f()
	})
}

// Wait waits for all goroutines, and then panics if one of them has panicked.
func (g *Group) Wait() {
	g.running.Wait()
	if p := g.first.Load(); p != nil {
		panic(p)
	}
}
