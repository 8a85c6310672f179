package shardactor

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// The next leader executes what has not begun, and repeats what has not ended.
func TestEffectsEndWithTheLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var began, ended, answers atomic.Int32
		to := &actors.Handler{Retry: actors.RetryPolicy{Timeout: time.Hour}, Do: func(ctx context.Context, _ id.Ref, _ uint64, _ entity.Send) (event.Message, error) {
			began.Add(1)
			<-ctx.Done()
			ended.Add(1)
			return nil, ctx.Err()
		}}
		h := NewHandlers(nil)
		defer h.Close()
		lease, end := context.WithCancel(h.ctx)
		for range maxHandled + 10 {
			h.do(lease, to, &effect{}, func(actors.Answer) { answers.Add(1) })
		}
		synctest.Wait()
		end()
		synctest.Wait()
		if began.Load() != maxHandled || ended.Load() != maxHandled || answers.Load() != 0 {
			t.Errorf("%d effects began, %d ended, %d answers", began.Load(), ended.Load(), answers.Load())
		}
	})
}
