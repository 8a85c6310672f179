package mailbox_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors/mailbox"
	"parley/internal/dispatch"
)

// blockedActor counts its messages, and finishes none before release is closed.
type blockedActor struct {
	actor.MessageInvoker
	begun   atomic.Int32
	release chan struct{}
}

func (a *blockedActor) InvokeUserMessage(any) {
	a.begun.Add(1)
	<-a.release
}

// The pool begins every run that it gets, so only this bounds its queue and its goroutines.
func TestAMailboxIsInThePoolAtMostOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pool dispatch.Pool
		m, a := mailbox.New(&pool, 8), &blockedActor{release: make(chan struct{})}
		m.RegisterHandlers(a, nil)
		for n := range 1000 {
			m.PostUserMessage(n)
		}
		if synctest.Wait(); a.begun.Load() != 1 {
			t.Errorf("%d runs have begun", a.begun.Load())
		}
		close(a.release)
		if pool.Close(); a.begun.Load() != 1000 {
			t.Errorf("%d messages were handled", a.begun.Load())
		}
	})
}
